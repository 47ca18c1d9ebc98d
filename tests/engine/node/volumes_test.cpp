#include "kafka/node/volumes.h"

#include "support/test_program.h"

#include <array>

class VolumesTest : public QObject {
    Q_OBJECT
private slots:
    void a_full_volume_blocks_its_partitions_until_it_grows_or_space_is_freed() {
        const base::BrokerId leader(1), follower(2);
        const std::array isr{leader, follower};
        node::Volumes volumes;
        volumes.set_size(follower, 100);

        QVERIFY(!volumes.set_used(leader, 100));
        QVERIFY(volumes.set_used(follower, 100));
        QVERIFY(!volumes.first_full(isr));

        volumes.set_enforced(true);
        QCOMPARE(volumes.first_full(isr), follower);
        QVERIFY(!volumes.first_full(std::array{leader}));

        volumes.set_size(follower, 101);
        QVERIFY(!volumes.first_full(isr));

        QVERIFY(volumes.set_used(follower, 101));
        QVERIFY(!volumes.set_used(follower, 100));
        QVERIFY(!volumes.first_full(isr));
    }
};

RIPARIUM_TEST(VolumesTest)
#include "volumes_test.moc"
