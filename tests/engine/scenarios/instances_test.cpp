// Instances and listing commands, with real processes and no cluster.

#include "features/scenarios/run/command_runner.h"
#include "features/scenarios/run/instances.h"
#include "platform/late_clock.h"
#include "support/test_program.h"

#include <ctime>
#include <fstream>

class InstancesTest : public QObject {
    Q_OBJECT

    static platform::CommandLine shell(const std::string& script) {
        return {{"sh", "-c", script}, platform::current_environment(), {}};
    }

    static bool isAlive(int pid) {
        std::error_code ignored;
        return std::filesystem::exists("/proc/" + std::to_string(pid) + "/exe", ignored);
    }

    static bool isSleeping(int pid) {
        std::string status;
        std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/stat"), status);
        return status.find(") S ") != std::string::npos;
    }

    struct Listing {
        int count = 0;
        std::string last, error;
    };

    static Listing list(const std::string& command, base::Duration limit = std::chrono::minutes(2)) {
        Listing listing;
        const auto take = [&](std::string_view line) -> base::Result<void, api::Text> {
            if (line == "y") return api::Text::verbatim("That is no ID.");
            ++listing.count;
            listing.last = line;
            return {};
        };

        scenarios::CommandRunner runner("/absent", {}, {}, [] { return true; });
        listing.error = runner.list(command, take, limit).error().english();
        return listing;
    }

private slots:
    void anEndlessListingOfValidIdsIsStopped() {
        VERIFY_CONTAINS(list("yes 1").error, "more than 5 million lines");
    }

    void aKillEndsOnlyThatInstanceWithItsDaemons() {
        scenarios::Instances instances(
            shell("setsid sh -c 'echo $$ of $RIPARIUM_INSTANCE; exec sleep 600' & wait"), true);
        QVERIFY(instances.start(0));
        QVERIFY(instances.start(1));
        TRY_VERIFY_CONTAINS(instances.output(1), " of 2");
        const int daemon = std::stoi(instances.output(1));

        instances.freeze(1, true);
        instances.kill(1);

        QVERIFY(!isAlive(daemon));
        QCOMPARE(instances.instance_of(daemon).value_or(-1), 1);
        QVERIFY(!instances.instance_of(1));
        QVERIFY(instances.is_running(0));
        QCOMPARE(instances.poll().exits.size(), 0);
    }

    void sigtermWaitsForTheProgramsOfAShell() {
        scenarios::Instances instances(
            shell(
                "(trap 'sleep 0.2; echo closed; exit' TERM; echo ready; while :; do sleep 0.1; done) & wait"),
            false);
        QVERIFY(instances.start(0));
        TRY_VERIFY_CONTAINS(instances.output(0), "ready");

        instances.freeze(0, true);
        instances.stop_all(std::chrono::minutes(1));

        VERIFY_CONTAINS(instances.output(0), "closed");
        QCOMPARE(instances.poll().exits.size(), 0);
    }

    void anExitIsReportedAndRestartedUnlessThatIsSuspended() {
        scenarios::Instances instances(shell("echo broken; exit 3"), true);
        instances.suspend_restarts(0, true);
        QVERIFY(instances.start(0));
        QVERIFY(instances.start(1));
        QTRY_VERIFY(!instances.is_running(0) && !instances.is_running(1));

        const auto exits = instances.poll().exits;
        QCOMPARE(exits.size(), 2);
        QCOMPARE(exits[0].exit.code, 3);
        QCOMPARE(exits[0].exit.last_output, "broken");

        const auto polledLog = [&] {
            instances.poll();
            return instances.log();
        };
        TRY_VERIFY_CONTAINS(polledLog(), "Instance 2, start 2");
        VERIFY_NOT_CONTAINS(instances.log(), "Instance 1, start 2");
    }

    void aLateClockIsBehindUntilItIsCorrected() {
        platform::LateClock clock(std::chrono::hours(2));
        scenarios::Instances instances(shell("while sleep 0.05; do date +%s; done"), false);
        QVERIFY(instances.start(0, clock.variables()));
        TRY_VERIFY_CONTAINS(instances.output(0), "\n");

        const auto hoursBehind = [&] {
            const QString last = QString::fromStdString(instances.output(0)).section(u'\n', -2, -2);
            return (std::time(nullptr) + 1 - last.toLongLong()) / 3600;
        };
        QCOMPARE(hoursBehind(), 2);
        clock.correct();
        QTRY_COMPARE(hoursBehind(), 0);
    }

    void advancingTheTimersEndsAWaitThatHasBegun() {
        platform::LateClock clock(std::chrono::hours(2));
        scenarios::Instances instances(shell(R"(python3 -uc '
import os, threading, time
due = time.monotonic() + 3600
print(os.getpid(), "waiting")
threading.Event().wait(due - time.monotonic())
print("due:", time.monotonic() > due)')"),
                                       false);
        QVERIFY(instances.start(0, clock.variables()));
        TRY_VERIFY_CONTAINS(instances.output(0), "waiting");

        // Python reads the clock again for the deadline. A jump before that would add another hour.
        const int pid = std::stoi(instances.output(0));
        QVERIFY(QTest::qWaitFor([pid] { return isSleeping(pid); }, RIPARIUM_WAIT_MS));

        clock.advance_timers();
        TRY_VERIFY_CONTAINS(instances.output(0), "due: True");
    }

    void advancingTheTimersEndsARelativeSleep() {
        for (const std::string call : {"ctypes.CDLL(None).sleep(3600)", "select.select([], [], [], 3600)",
                                       "subprocess.run([\"sleep\", \"3600\"])"}) {
            platform::LateClock clock(std::chrono::hours(2));
            const std::string script = "import ctypes, select, subprocess, threading\n"
                                       "threading.Timer(0.5, print, [\"waiting\"]).start()\n" +
                                       call + "\nprint(\"woken\")";
            scenarios::Instances instances(shell("python3 -uc '" + script + "'"), false);
            QVERIFY(instances.start(0, clock.variables()));
            TRY_VERIFY_CONTAINS(instances.output(0), "waiting");

            clock.advance_timers();
            TRY_VERIFY_CONTAINS(instances.output(0), "woken");
        }
    }

    void aListingGivesEachLineOnce() {
        const Listing listing = list(R"(seq 200000; echo notice >&2; printf '\r\n last ')");
        QCOMPARE(listing.error, "");
        QCOMPARE(listing.count, 200'001);
        QCOMPARE(listing.last, "last");
    }

    void aListingThatFailsHangsOrPrintsNonsenseIsAnError() {
        VERIFY_ENDS_WITH(list("echo 1; echo locked >&2; exit 5").error, "code 5.\n1\nlocked");
        VERIFY_CONTAINS(list("sleep 600", std::chrono::milliseconds(50)).error, "did not end");
        VERIFY_CONTAINS(list("yes").error, "That is no ID.");
        VERIFY_CONTAINS(list("cat /dev/zero").error, "a line of more than");
    }
};

RIPARIUM_TEST(InstancesTest)
#include "instances_test.moc"
