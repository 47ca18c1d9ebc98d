#include "kafka/controller/mutation_quotas.h"
#include "support/test_program.h"

using base::Instant;
using std::chrono::seconds;

class MutationQuotasTest : public QObject {
    Q_OBJECT
public:
    MutationQuotasTest() {
        metadata::ClientQuotaRecord record;
        auto& client = record.entity.emplace_back();
        client.entity_type = "client-id";
        client.entity_name = "app";
        record.key = "controller_mutation_rate";
        record.value = 2;
        metadata::ImageDelta delta;
        (void)image_.apply(record, base::Offset(0), base::LeaderEpoch(1), delta);
    }

private slots:
    void an_idle_client_may_burst_and_is_then_throttled() {
        controller::MutationQuotas quotas(image_, settings_);
        const Instant now{seconds(1000)};
        // The burst allowance is 22 (eleven seconds of quota). All 30 are accepted, leaving a debt of 8.
        QCOMPARE(quotas.take("alice", "app", 30, true, now), base::Duration::zero());
        QCOMPARE(quotas.take("alice", "app", 1, true, now), base::Duration(seconds(4)));
        QCOMPARE(quotas.take("alice", "app", 1, true, now + seconds(1)), base::Duration(seconds(3)));
        QCOMPARE(quotas.take("alice", "app", 1, true, now + seconds(4)), base::Duration::zero());
        QCOMPARE_GT(quotas.take("alice", "app", 1, true, now + seconds(4)), base::Duration::zero());
    }
    void older_clients_are_throttled_instead_of_rejected() {
        controller::MutationQuotas quotas(image_, settings_);
        const Instant now{seconds(1000)};
        QCOMPARE(quotas.take("alice", "app", 24, false, now), base::Duration(seconds(1)));
        QCOMPARE(quotas.take("alice", "app", 2, false, now), base::Duration(seconds(2)));
    }
    void clients_without_a_quota_are_not_limited() {
        controller::MutationQuotas quotas(image_, settings_);
        QCOMPARE(quotas.take("alice", "other", 10'000, true, Instant{seconds(1)}), base::Duration::zero());
        QCOMPARE(quotas.take("alice", "other", 10'000, true, Instant{seconds(1)}), base::Duration::zero());
    }
    void a_user_quota_applies_to_that_user_only() {
        metadata::ClientQuotaRecord record;
        auto& user = record.entity.emplace_back();
        user.entity_type = "user";
        user.entity_name = "bob";
        record.key = "controller_mutation_rate";
        record.value = 1;

        metadata::ClusterImage image;
        metadata::ImageDelta delta;
        QVERIFY(image.apply(record, base::Offset(0), base::LeaderEpoch(1), delta));

        controller::MutationQuotas quotas(image, settings_);
        const Instant now{seconds(1000)};
        QCOMPARE(quotas.take("bob", "app", 13, false, now), base::Duration(seconds(2)));
        QCOMPARE(quotas.take("alice", "app", 13, false, now), base::Duration::zero());
    }

private:
    metadata::ClusterImage image_;
    metadata::StaticConfig settings_;
};

RIPARIUM_TEST(MutationQuotasTest)
#include "mutation_quotas_test.moc"
