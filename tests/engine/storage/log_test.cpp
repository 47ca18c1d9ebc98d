#include "log_rig.h"
#include "support/test_program.h"

using namespace test;

class LogTest : public QObject {
    Q_OBJECT
private slots:
    void init() { fixture_.emplace(); }

    void batches_get_offsets_and_epoch_in_place() {
        auto log = fixture_->open();
        const auto first = stage(*log, batch_of(3, "a", 1000), 7);
        const auto second = stage(*log, batch_of(2, "b", 1000), 7);
        QCOMPARE(first.base_offset, Offset(0));
        QCOMPARE(first.last_offset, Offset(2));
        QCOMPARE(second.base_offset, Offset(3));

        QVERIFY(log->write_staged());
        const auto all = batches(*log, Offset(0));
        QCOMPARE(all.size(), std::size_t{2});

        const auto header = records::parse_header(all[1]);
        QCOMPARE(header->base_offset, 3);
        QCOMPARE(header->partition_leader_epoch, 7);
        QVERIFY(records::crc_matches(all[1]));
    }

    void staged_batches_are_invisible_until_written() {
        auto log = fixture_->open();
        stage(*log, batch_of(3, "a", 1000));
        QCOMPARE(log->next_offset(), Offset(3));
        QCOMPARE(log->log_end_offset(), Offset(0));
        VERIFY_EMPTY(log->read(Offset(0), 1000, Offset(100), true)->data);
    }

    void all_staged_batches_are_written_in_one_call() {
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(1, "first", 1000)));
        const auto before = fixture_->disk.writes();
        for (int i = 0; i < 50; ++i) stage(*log, batch_of(3, "a", 1000));
        QVERIFY(log->write_staged());
        QCOMPARE(fixture_->disk.writes(), before + 1);
        QCOMPARE(log->log_end_offset(), Offset(151));
    }

    void an_empty_log_creates_no_folder() {
        auto log = fixture_->open({.topic_id = base::Uuid::metadata_topic()});
        VERIFY_EMPTY(fixture_->disk.files());
        QVERIFY(log->close());
        VERIFY_EMPTY(fixture_->disk.files());

        log = fixture_->open({.topic_id = base::Uuid::metadata_topic()});
        QVERIFY(append(*log, batch_of(1, "a", 1)));
        const auto text = fixture_->disk.content(fixture_->folder / "partition.metadata");
        QCOMPARE(std::string(base::as_text(text)),
                 std::string("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ\n"));
    }

    void closing_a_log_before_its_folder_exists_keeps_staged_batches() {
        auto log = fixture_->open({.topic_id = base::Uuid::metadata_topic()});
        stage(*log, batch_of(3, "a", 1000), 7);
        QVERIFY(log->wants_folder());
        QVERIFY(log->close());
        log = fixture_->open({.topic_id = base::Uuid::metadata_topic(), .clean = true});
        QVERIFY(!log->wants_folder());
        QCOMPARE(log->log_end_offset(), Offset(3));
        QCOMPARE(log->latest_epoch(), LeaderEpoch(7));
    }

    void a_read_starts_at_the_batch_that_holds_the_offset_and_ends_at_the_limit() {
        auto log = fixture_->open();
        for (int i = 0; i < 10; ++i) QVERIFY(append(*log, batch_of(3, "a", 1000)));

        auto got = log->read(Offset(4), 1U << 20U, Offset(30), true);
        QCOMPARE(records::parse_header(got->data.front().bytes())->base_offset, 3);
        QCOMPARE(got->next_offset, Offset(30));

        got = log->read(Offset(4), 1U << 20U, Offset(11), true);
        QCOMPARE(got->next_offset, Offset(9)); // The batch 9..11 ends beyond the limit.

        got = log->read(Offset(9), 1U << 20U, Offset(11), true);
        VERIFY_EMPTY(got->data);
    }

    void an_oversized_first_batch_is_returned_only_on_request() {
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(1, std::string(5000, 'x'), 1000)));
        QVERIFY(append(*log, batch_of(1, std::string(5000, 'y'), 1000)));
        VERIFY_EMPTY(log->read(Offset(0), 100, Offset(2), false)->data);
        const auto got = log->read(Offset(0), 100, Offset(2), true);
        QCOMPARE(got->next_offset, Offset(1));
        QCOMPARE(log->read(Offset(0), 6000, Offset(2), true)->next_offset, Offset(1));
    }

    void reads_outside_the_log_are_refused() {
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(5, "a", 1000)));
        log->set_log_start_offset(Offset(2));
        QCOMPARE(log->read(Offset(1), 100, Offset(5), true).error().code,
                 kafka::ErrorCode::offset_out_of_range);
        QCOMPARE(log->read(Offset(6), 100, Offset(5), true).error().code,
                 kafka::ErrorCode::offset_out_of_range);
        VERIFY_EMPTY(log->read(Offset(5), 100, Offset(5), true)->data);
    }

    void the_tail_cache_serves_reads_without_disk_access() {
        auto log = fixture_->open({.cache = std::make_shared<TailCache>()});
        for (int i = 0; i < 10; ++i) QVERIFY(append(*log, batch_of(3, "a", 1000)));
        const auto before = fixture_->disk.reads();
        const auto got = log->read(Offset(0), 1U << 20U, Offset(30), true);
        QCOMPARE(got->next_offset, Offset(30));
        QCOMPARE(fixture_->disk.reads(), before);
        QCOMPARE(batches(*log, Offset(0)).size(), std::size_t{10});
    }

    void a_read_continues_from_the_disk_into_the_tail_cache() {
        auto cache = std::make_shared<TailCache>(2000, 2000);
        auto log = fixture_->open({.cache = cache});
        for (int i = 0; i < 50; ++i) QVERIFY(append(*log, batch_of(3, "a", 1000)));
        QCOMPARE_LE(cache->bytes(), 2000);
        QCOMPARE(log->read(Offset(0), 1U << 20U, Offset(150), true)->next_offset, Offset(150));
        QCOMPARE(batches(*log, Offset(0)).size(), std::size_t{50});
    }

    void segments_roll_by_size_and_reads_cross_them() {
        fixture_->config.segment_bytes = 300;
        auto log = fixture_->open();
        for (int i = 0; i < 20; ++i) stage(*log, batch_of(3, "abc", 1000));
        QVERIFY(log->write_staged());

        QCOMPARE_GT(log->segment_count(), 5);
        QCOMPARE(log->read(Offset(0), 1U << 20U, Offset(60), true)->next_offset, Offset(60));
        for (int offset = 0; offset < 60; ++offset) {
            const auto got = log->read(Offset(offset), 1, Offset(60), true);
            QCOMPARE(records::parse_header(got->data.front().bytes())->base_offset, offset / 3 * 3);
        }
    }

    void segments_roll_by_record_time() {
        fixture_->config.segment_ms = 1000;
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(1, "a", 10'000)));
        QVERIFY(append(*log, batch_of(1, "a", 11'000)));
        QCOMPARE(log->segment_count(), std::size_t{1});
        QVERIFY(append(*log, batch_of(1, "a", 11'001)));
        QCOMPARE(log->segment_count(), std::size_t{2});
    }

    void a_full_disk_rejects_the_batch_and_the_log_recovers_when_space_returns() {
        auto log = fixture_->open({.cache = std::make_shared<TailCache>()});
        QVERIFY(append(*log, batch_of(3, "a", 1000)));

        stage(*log, batch_of(3, "b", 1000));
        fixture_->disk.fail_operation(1);
        const auto refused = log->write_staged();
        QCOMPARE(refused.error().code, kafka::ErrorCode::kafka_storage_error);
        QCOMPARE(log->next_offset(), Offset(3));
        QVERIFY(!log->failure());
        QCOMPARE(batches(*log, Offset(0)).size(), std::size_t{1});

        QVERIFY(append(*log, batch_of(3, "c", 1000)));
        QCOMPARE(batches(*log, Offset(0)).size(), std::size_t{2});

        log = fixture_->open();
        QCOMPARE(log->log_end_offset(), Offset(6));
        QCOMPARE(log->recovery().truncated_bytes, std::uint64_t{0});
    }

    void a_failed_write_rolls_back_producer_state_and_epochs() {
        auto log = fixture_->open();
        records::BatchOptions options{.producer_id = 9, .producer_epoch = 0, .base_sequence = 0};
        QVERIFY(append(*log, batch_of(2, "a", 1000, options)));

        options.base_sequence = 2;
        auto second = batch_of(2, "b", 1000, options);
        const auto header = *records::parse_header(second.bytes());
        stage(*log, second, 5);
        QVERIFY(std::holds_alternative<ProducerState::Duplicate>(log->check_producer(header)));

        fixture_->disk.fail_operation(1);
        QVERIFY(!log->write_staged().has_value());
        QVERIFY(std::holds_alternative<ProducerState::Accepted>(log->check_producer(header)));
        QCOMPARE(log->latest_epoch(), LeaderEpoch(0));
    }

    void epochs_end_where_the_next_begins() {
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(3, "a", 1000), 1));
        QVERIFY(append(*log, batch_of(3, "a", 1000), 4));

        QCOMPARE(log->epoch_end_offset(LeaderEpoch(1)).end, Offset(3));
        QCOMPARE(log->epoch_end_offset(LeaderEpoch(3)).epoch, LeaderEpoch(1));
        QCOMPARE(log->epoch_end_offset(LeaderEpoch(4)).end, Offset(6));
        QCOMPARE(log->epoch_end_offset(LeaderEpoch(5)).end, Offset(-1));

        const auto text = fixture_->disk.content(fixture_->folder / "leader-epoch-checkpoint");
        QCOMPARE(std::string(base::as_text(text)), std::string("0\n2\n1 0\n4 3\n"));

        log = fixture_->open();
        QCOMPARE(log->epoch_end_offset(LeaderEpoch(1)).end, Offset(3));
    }

    void a_follower_keeps_the_leaders_offsets_and_epochs() {
        auto leader = fixture_->open();
        QVERIFY(append(*leader, batch_of(3, "a", 1000), 2));
        QVERIFY(append(*leader, batch_of(3, "b", 1000), 3));
        const auto all = batches(*leader, Offset(0));

        LogFixture other;
        auto follower = other.open();
        for (const auto& bytes : all) {
            QVERIFY(
                follower->append_as_follower(base::Buffer::copy_of(bytes), *records::parse_header(bytes)));
        }

        const auto again = base::Buffer::copy_of(all[1]);
        QVERIFY(!follower->append_as_follower(again, *records::parse_header(all[1])).has_value());

        QVERIFY(follower->write_staged());
        QCOMPARE(batches(*follower, Offset(0)), all);
        QCOMPARE(follower->latest_epoch(), LeaderEpoch(3));
    }

    void truncation_goes_back_to_the_batch_that_holds_the_offset() {
        fixture_->config.segment_bytes = 300;
        auto log = fixture_->open({.cache = std::make_shared<TailCache>()});
        records::BatchOptions options{.producer_id = 9, .producer_epoch = 0, .base_sequence = 0};
        for (int i = 0; i < 20; ++i) {
            options.base_sequence = i * 3;
            QVERIFY(append(*log, batch_of(3, "abc", 1000, options), i));
        }
        const auto all = batches(*log, Offset(0));

        QVERIFY(log->truncate_to(Offset(31)));
        QCOMPARE(log->log_end_offset(), Offset(30));
        QCOMPARE(log->latest_epoch(), LeaderEpoch(9));

        options.base_sequence = 30;
        auto next = batch_of(3, "new", 1000, options);
        QVERIFY(std::holds_alternative<ProducerState::Accepted>(
            log->check_producer(*records::parse_header(next.bytes()))));
        QVERIFY(append(*log, next, 30));
        auto now = batches(*log, Offset(0));
        QCOMPARE(now.size(), std::size_t{11});
        QVERIFY(std::equal(now.begin(), now.begin() + 10, all.begin()));

        log = fixture_->open();
        QCOMPARE(batches(*log, Offset(0)), now);

        QVERIFY(log->truncate_fully_and_start_at(Offset(500)));
        QVERIFY(append(*log, batch_of(1, "x", 1000), 31));
        log = fixture_->open();
        QCOMPARE(log->log_start_offset(), Offset(500));
        QCOMPARE(log->log_end_offset(), Offset(501));
    }

private:
    std::optional<LogFixture> fixture_;
};

RIPARIUM_TEST(LogTest)
#include "log_test.moc"
