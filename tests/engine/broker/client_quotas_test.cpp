#include "kafka/broker/quotas/client_quotas.h"
#include "support/test_program.h"

using base::Instant;
using std::chrono::seconds;

class ClientQuotasTest : public QObject {
    Q_OBJECT
private slots:
    void a_client_over_its_quota_is_throttled_until_back_within_it() {
        broker::QuotaWindow window;
        const Instant now{seconds(1000)};
        QCOMPARE(window.use(1000, 100, now), base::Duration::zero()); // Ten seconds of quota.
        const auto wait = window.use(500, 100, now);
        QCOMPARE(std::chrono::round<seconds>(wait), seconds(5));
        QCOMPARE(window.use(0, 100, now + seconds(12)), base::Duration::zero());
    }

    void the_long_term_rate_converges_to_the_quota() {
        broker::QuotaWindow window;
        Instant now{seconds(1000)};
        const Instant begun = now;
        double sent = 0;

        while (now < begun + seconds(600)) {
            sent += 700;
            now += window.use(700, 1000, now) + std::chrono::milliseconds(10);
        }

        const double rate = sent / std::chrono::duration<double>(now - begun).count();
        QCOMPARE_GT(rate, 900);
        QCOMPARE_LT(rate, 1100);
    }
};

RIPARIUM_TEST(ClientQuotasTest)
#include "client_quotas_test.moc"
