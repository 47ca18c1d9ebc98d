#include "io/net/close_log.h"

#include "base/log.h"
#include "support/test_program.h"

#include <string>
#include <vector>

class CloseLogTest : public QObject {
    Q_OBJECT
private slots:
    void reasons_are_logged_at_info_level_up_to_a_rate_limit() {
        std::vector<std::string> lines;
        base::log::set_sink(base::log::Level::info,
                            [&](const base::log::Line& line) { lines.push_back(line.text); });
        net::CloseLog log;
        const net::Endpoint client{"127.0.0.1", 4711};
        const base::Instant start = base::Instant() + std::chrono::hours(1);
        for (std::size_t i = 0; i < net::CloseLog::max_lines_per_window + 5; ++i)
            log.write("PLAINTEXT", client, "it was idle", start);
        log.write("PLAINTEXT", client, "its login failed", start + net::CloseLog::window);
        base::log::set_sink(base::log::Level::off, {});

        QCOMPARE(lines.size(), net::CloseLog::max_lines_per_window + 1);
        QCOMPARE(lines.front(),
                 std::string("PLAINTEXT: closing the connection from 127.0.0.1:4711: it was idle"));
        VERIFY_CONTAINS(lines.back(), "its login failed (5 earlier closes");
    }
};

RIPARIUM_TEST(CloseLogTest)
#include "close_log_test.moc"
