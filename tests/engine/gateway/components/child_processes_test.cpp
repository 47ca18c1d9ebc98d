#include "services/components/supervisor.h"

#include "support/test_program.h"

#include <QTemporaryDir>
#include <csignal>
#include <fstream>
#include <future>
#include <sys/wait.h>
#include <unistd.h>

#ifndef Q_MOC_RUN
namespace {

using namespace std::chrono_literals;

/// A shell script in a temporary folder.
struct ShellScript {
    explicit ShellScript(const std::string& script)
        : command{{"sh", "-c", script}, {{"PATH", "/usr/bin:/bin"}}, temporary.path().toStdString()} {}

    /// Returns the first line of a file in the folder.
    std::string read(const char* name) const {
        std::string line;
        std::getline(std::ifstream(command.folder / name), line);
        return line;
    }
    /// Whether the process whose id is in the file runs. A zombie does not.
    bool is_alive(const char* name) const {
        return ::access(("/proc/" + read(name) + "/exe").c_str(), F_OK) == 0;
    }
    bool has_descendants() const { return is_alive("child") || is_alive("daemon"); }

    base::Result<components::ProcessResult> run(std::string_view input = {}, base::Duration timeout = 60s,
                                                const std::stop_token& stop = {}) const {
        return components::run_process(command, input, timeout, 4 << 20, stop);
    }
    /// It is ready when it has written the file `ready`.
    components::SupervisedProgram supervised() const {
        return {"script", command, [this] { return !read("ready").empty(); }};
    }

    QTemporaryDir temporary;
    platform::CommandLine command;
};

/// Starts a child that ignores SIGTERM, and one that also leaves the process group.
const std::string start_descendants = R"(
    sh -c 'trap "" TERM; echo $$ > child; exec sleep 600' &
    setsid sh -c 'trap "" TERM; echo $$ > daemon; exec sleep 600' &
    until [ -s child ] && [ -s daemon ]; do sleep 0.01; done
)";

/// Takes time to save, and prints while it does.
const std::string saves_on_sigterm = start_descendants + R"(
    trap 'sleep 0.2; echo saving; echo yes > saved; exit' TERM
    echo $$ > ready
    wait
)";

/// Runs `work` in a copy of this process, and kills that copy on destruction.
class DoomedParent {
public:
    explicit DoomedParent(const std::function<void()>& work) : pid_(::fork()) {
        if (pid_ != 0) return;
        work();
        ::_exit(1);
    }
    ~DoomedParent() {
        if (pid_ < 0) return;
        ::kill(pid_, SIGKILL);
        ::waitpid(pid_, nullptr, 0);
    }

private:
    pid_t pid_;
};

} // namespace
#endif

class ChildProcessesTest : public QObject {
    Q_OBJECT
private slots:
    void a_program_gets_its_input_and_returns_its_output() {
        const std::string input(3 << 20, 'x');
        const auto result = ShellScript("cat; echo \"problem$HOME\" >&2; exit 3").run(input).value();
        QCOMPARE(result.output, input);
        QCOMPARE(result.error_output, "problem\n");
        QCOMPARE(result.exit_code, 3);
        QVERIFY(!result.timed_out);
        QVERIFY(!result.output_truncated);
        QCOMPARE(ShellScript("kill -SEGV $$").run(input)->exit_code, 128 + SIGSEGV);
    }

    void output_is_limited() {
        const auto result =
            ShellScript("head -c 5000000 /dev/zero; head -c 99999 /dev/zero >&2; echo end >&2").run().value();
        QVERIFY(result.output_truncated);
        QCOMPARE(result.output.size(), 4U << 20);
        QCOMPARE(result.error_output.size(), 64U << 10);
        VERIFY_ENDS_WITH(result.error_output, "end\n");
    }

    void a_missing_program_is_an_error() {
        const auto result = components::run_process({{"no-such-program"}, {}, {}}, {}, 60s, 0, {});
        QCOMPARE(result.error().detail, "Cannot start no-such-program: No such file or directory.");
    }

    void an_empty_program_is_an_error() {
        ShellScript script(": > empty; chmod +x empty");
        QCOMPARE(script.run()->exit_code, 0);
        script.command.arguments = {"./empty"};
        QCOMPARE(script.run().error().detail, "Cannot start ./empty: Exec format error.");
    }

    void a_program_that_hangs_times_out() {
        QVERIFY(ShellScript("trap '' TERM; sleep 600 | cat").run({}, 50ms)->timed_out);
    }

    void descendants_end_with_the_program() {
        const ShellScript script(start_descendants);
        QCOMPARE(script.run()->exit_code, 0);
        QTRY_VERIFY(!script.has_descendants());
    }

    void a_daemon_ends_with_the_program_data() {
        QTest::addColumn<QString>("daemon");
        QTest::newRow("without an environment") << "exec env -i sh -c 'touch ready; exec sleep 100'";
        QTest::newRow("during exec") << ": > ready; exec sh daemon.sh";
        QTest::newRow("during fork") << "for i in $(seq 300); do sleep 100 & : > ready; done";
    }
    void a_daemon_ends_with_the_program() {
        QFETCH(QString, daemon);
        // Every descendant inherits the lock.
        const ShellScript script(R"(
            cat > daemon.sh
            setsid flock lock sh daemon.sh &
            until [ -e ready ]; do sleep 0.01; done
        )");

        QCOMPARE(script.run(daemon.toStdString())->exit_code, 0);
        const std::string lock = script.command.folder / "lock";
        QCOMPARE(ShellScript("flock --wait 30 '" + lock + "' true").run()->exit_code, 0);
    }

    void a_stop_request_ends_the_program_and_its_descendants() {
        const ShellScript script(saves_on_sigterm);
        std::stop_source stop;
        auto result = std::async(std::launch::async, [&] { return script.run({}, 60s, stop.get_token()); });
        QTRY_VERIFY_WITH_TIMEOUT(script.is_alive("ready"), 30000);
        stop.request_stop();
        QVERIFY(result.get().has_error());
        QTRY_VERIFY(!script.is_alive("ready") && !script.has_descendants());
    }

    void nothing_outlives_a_killed_parent_data() {
        QTest::addColumn<bool>("supervised");
        QTest::newRow("run_process") << false;
#ifndef __SANITIZE_THREAD__ // It cannot start a thread in the forked child of a threaded process.
        QTest::newRow("Supervisor") << true;
#endif
    }
    void nothing_outlives_a_killed_parent() {
        QFETCH(bool, supervised);
        const ShellScript script(saves_on_sigterm);

        {
            const DoomedParent parent([&] {
                if (!supervised) return (void)script.run();
                const components::Supervisor supervisor(script.supervised());
                for (;;) ::pause();
            });
            QTRY_VERIFY_WITH_TIMEOUT(script.is_alive("ready"), 30000);
            QVERIFY(script.is_alive("child"));
            QVERIFY(script.is_alive("daemon"));
        }

        QTRY_VERIFY_WITH_TIMEOUT(!script.is_alive("ready") && !script.has_descendants(), 30000);
        if (supervised) QCOMPARE(script.read("saved"), "yes");
    }

    void a_supervised_program_may_save_before_it_ends() {
        const ShellScript script(saves_on_sigterm);
        {
            const components::Supervisor supervisor(script.supervised());
            QVERIFY(supervisor.wait_until_ready(60s, {}));
            QCOMPARE(std::to_string(supervisor.status().pid), script.read("ready"));
            QCOMPARE_GT(supervisor.status().memory_bytes, 0);
        }

        QCOMPARE(script.read("saved"), "yes");
        QTRY_VERIFY(!script.has_descendants());
    }

    void a_program_that_ignores_sigterm_is_killed() {
        const ShellScript script("trap '' TERM; echo $$ > ready; exec sleep 600");
        components::SupervisedProgram program = script.supervised();
        program.stop_timeout = 50ms;
        QVERIFY(components::Supervisor(program).wait_until_ready(60s, {}));
        QVERIFY(!script.is_alive("ready"));
    }

    void a_killed_program_is_restarted() {
        const ShellScript script("echo $$ > ready; exec sleep 600");
        const components::Supervisor supervisor(script.supervised());
        QVERIFY(supervisor.wait_until_ready(60s, {}));
        ::kill(supervisor.status().pid, SIGKILL);
        QTRY_COMPARE_WITH_TIMEOUT(supervisor.status().restarts, 1, 30000);
        QVERIFY(supervisor.wait_until_ready(60s, {}));
        QCOMPARE(supervisor.status().last_error, "script was killed by signal 9.");
    }

    void restarts_back_off_and_report_the_last_output() {
        const ShellScript script("echo first; printf 'no luck' >&2; exit 4");
        const auto started = std::chrono::steady_clock::now();
        const components::Supervisor supervisor(script.supervised());

        QTRY_COMPARE_GE_WITH_TIMEOUT(supervisor.status().restarts, 2, 30000);
        QCOMPARE_GE(std::chrono::steady_clock::now() - started, 750ms);
        QCOMPARE(supervisor.wait_until_ready(0s, {}).error().detail,
                 "script exited with code 4. Its last output was \"no luck\".");
        QCOMPARE(supervisor.recent_output().at(0), "first");
        QCOMPARE(supervisor.recent_output().at(1), "no luck");
    }

    void a_program_that_never_gets_ready_is_restarted() {
        const ShellScript script("exec sleep 600");
        components::SupervisedProgram program = script.supervised();
        program.start_timeout = 50ms;
        const components::Supervisor supervisor(program);
        QTRY_COMPARE_WITH_TIMEOUT(supervisor.status().last_error, "script was not ready after 0.05 s.",
                                  30000);
    }
};

RIPARIUM_TEST(ChildProcessesTest)
#include "child_processes_test.moc"
