#include "kafka/broker/coordinators/producer_ids.h"
#include "support/test_program.h"

using broker::ProducerIdBlock;
using broker::ProducerIds;

class ProducerIdsTest : public QObject {
    Q_OBJECT
private slots:
    void ids_come_from_blocks_and_are_unique() {
        std::int64_t next_block = 1000;
        ProducerIds ids([&](ProducerIds::OnBlock done) {
            done(ProducerIdBlock{next_block, 3});
            next_block += 1000;
        });

        std::vector<std::int64_t> allocated;
        for (int i = 0; i < 7; ++i)
            ids.next([&](base::Result<std::int64_t> id) { allocated.push_back(*id); });
        QCOMPARE(allocated, (std::vector<std::int64_t>{1000, 1001, 1002, 2000, 2001, 2002, 3000}));
    }
    void concurrent_requests_share_one_block_allocation() {
        std::vector<ProducerIds::OnBlock> requests;
        ProducerIds ids([&](ProducerIds::OnBlock done) { requests.push_back(std::move(done)); });

        std::vector<std::int64_t> allocated;
        for (int i = 0; i < 3; ++i)
            ids.next([&](base::Result<std::int64_t> id) { allocated.push_back(*id); });
        QCOMPARE(requests.size(), std::size_t{1});

        requests[0](ProducerIdBlock{10, 2});
        QCOMPARE(allocated, (std::vector<std::int64_t>{10, 11}));
        QCOMPARE(requests.size(), std::size_t{2});

        requests[1](ProducerIdBlock{20, 2});
        QCOMPARE(allocated.back(), 20);
    }
    void an_unreachable_controller_fails_the_request_and_the_next_one_retries() {
        int requests = 0;
        ProducerIds ids([&](ProducerIds::OnBlock done) {
            ++requests;
            done(base::Error(kafka::ErrorCode::coordinator_load_in_progress));
        });

        int failed = 0;
        const auto count = [&](const base::Result<std::int64_t>& id) { failed += id ? 0 : 1; };

        ids.next(count);
        ids.next(count);
        QCOMPARE(failed, 2);
        QCOMPARE(requests, 2);
    }
};

RIPARIUM_TEST(ProducerIdsTest)
#include "producer_ids_test.moc"
