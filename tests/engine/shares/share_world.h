#pragma once
// A test fixture for one share partition: its log, its share coordinator, and shorthands for member requests.

#include "base/assert.h"
#include "kafka/shares/coordinator.h"
#include "kafka/shares/share_partition.h"

#include <fmt/format.h>

#include <optional>

namespace test_support {

using base::Offset;
using shares::AcknowledgeType;
using shares::Acquired;
using shares::SharePartition;

/// A share coordinator for one partition. Each read() rebuilds it from its log, as after a failover.
class StoredShares {
public:
    StoredShares() {
        replay();
        core_->initialize(now_, ++token_, key_, 1, 0);
        (void)settle();
    }
    void write(const SharePartition::Write& write) {
        shares::Coordinator::Change change;
        change.state_epoch = 1;
        change.leader_epoch = leader_epoch_;
        change.start_offset = write.start.value;
        change.delivery_complete_count = static_cast<std::int32_t>(write.final_records);

        for (const auto& batch : write.batches) {
            auto& row = change.state_batches.emplace_back();
            row.first_offset = batch.first.value;
            row.last_offset = batch.last.value;
            row.delivery_state = static_cast<std::int8_t>(batch.state);
            row.delivery_count = batch.deliveries;
        }

        core_->write(now_, ++token_, key_, change);
        (void)settle();
    }
    shares::Stored read() {
        replay();
        core_->read(now_, ++token_, key_, ++leader_epoch_);
        const shares::Coordinator::Result result = settle();

        shares::Stored stored{Offset(result.start_offset), {}};
        for (const auto& batch : result.state_batches) {
            stored.batches.push_back({Offset(batch.first_offset), Offset(batch.last_offset),
                                      static_cast<shares::RecordState>(batch.delivery_state),
                                      batch.delivery_count});
        }
        return stored;
    }

private:
    void replay() {
        core_.emplace(shares::Coordinator::Settings(),
                      [](const base::TopicId&, std::int32_t) { return true; });
        for (const records::KeyValue& record : log_) {
            std::optional<base::Bytes> value;
            if (record.value) value = base::Bytes(*record.value);
            RIPARIUM_ASSERT(core_->replay(base::Bytes(record.key), value),
                            "the coordinator must be able to replay its own records");
        }

        core_->loaded(now_);
    }
    shares::Coordinator::Result settle() {
        shares::Coordinator::Result last;
        last.error_code = -1;

        for (auto ready = core_->take_ready(); !ready.append.empty() || !ready.responses.empty();
             ready = core_->take_ready()) {
            for (const auto& entry : ready.append) {
                log_.insert(log_.end(), entry.records.begin(), entry.records.end());
                core_->stored(now_, entry.id, kafka::ErrorCode::none);
            }
            for (const auto& entry : ready.responses)
                if (entry.token == token_) last = entry.result;
        }

        RIPARIUM_ASSERT(last.error_code == 0, "the share coordinator must accept the request");
        return last;
    }

    const shares::ShareKey key_{"workers", base::Uuid::metadata_topic(), 0};
    const shares::Coordinator::Now now_{base::Instant(std::chrono::hours(1)), 1'700'000'000'000};
    std::optional<shares::Coordinator> core_;
    std::vector<records::KeyValue> log_; ///< Only grows: mark_end and delete_marked are ignored.
    std::int32_t leader_epoch_ = 0;
    shares::Coordinator::Token token_ = 0;
};

struct SharePartitionFixture {
    explicit SharePartitionFixture(shares::Settings with = {}) : settings(with), shared(with, {}) {}

    /// Appends one batch per entry of `sizes`, with that many records.
    void produce(std::initializer_list<int> sizes, bool deliver = true) {
        for (const int size : sizes) {
            const Offset first = log.empty() ? Offset(0) : log.back().last + 1;
            log.push_back({first, first + (size - 1), deliver});
        }
    }
    /// Reads whole batches from the next fetch offset, as the broker does, and acquires records from them.
    std::vector<Acquired> fetch(const std::string& member, std::int64_t max_records = 500,
                                bool strict = false) {
        std::vector<shares::FetchedBatch> read;
        for (const auto& batch : log)
            if (batch.last >= shared.next_fetch()) read.push_back(batch);
        return shared.acquire({member, max_records, batch_size, strict}, read, now);
    }
    SharePartition::Outcome acknowledge(const std::string& member, std::int64_t first, std::int64_t last,
                                        std::vector<std::int8_t> types) {
        const std::vector<shares::Acknowledgement> all{{Offset(first), Offset(last), std::move(types)}};
        return shared.acknowledge(member, all, now);
    }
    SharePartition::Outcome acknowledge(const std::string& member, std::int64_t first, std::int64_t last,
                                        AcknowledgeType type) {
        return acknowledge(member, first, last, std::vector{static_cast<std::int8_t>(type)});
    }
    /// Persists all pending state writes.
    void store() {
        while (const auto write = shared.take_write()) {
            coordinator.write(*write);
            shared.stored(kafka::ErrorCode::none, now);
            shared.check_invariants();
        }
    }
    void advance(base::Duration time) {
        now += time;
        shared.expire(now);
        shared.check_invariants();
    }
    /// Moves leadership to another broker, which loads the persisted state.
    void move() { shared = SharePartition(settings, coordinator.read()); }

    shares::Settings settings;
    SharePartition shared;
    StoredShares coordinator;
    std::vector<shares::FetchedBatch> log;
    std::int64_t batch_size = 500;
    base::Instant now{std::chrono::hours(1)};
};

/// Formats records as "0-4, 7 (2)". The delivery count is shown when it is not 1.
inline std::string text_of(const std::vector<Acquired>& records) {
    std::string text;
    for (const Acquired& entry : records) {
        if (!text.empty()) text += ", ";
        text += fmt::format("{}", entry.first.value);
        if (entry.last != entry.first) text += fmt::format("-{}", entry.last.value);
        if (entry.deliveries != 1) text += fmt::format(" ({})", entry.deliveries);
    }
    return text;
}

} // namespace test_support
