#include "kafka/shares/partition_state.h"

#include "kafka/wire/prefixed.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

namespace shares {

using kafka::ErrorCode;

namespace {

struct DeliveryRun {
    std::int64_t last = 0;
    std::int16_t deliveries = 0;
    std::int8_t state = 0;
};
using Runs = std::map<std::int64_t, DeliveryRun>; ///< By first offset.

/// Splits the run that spans `offset`, and returns the first run at or after it.
Runs::iterator split(Runs& runs, std::int64_t offset) {
    const auto next = runs.lower_bound(offset);
    if (next == runs.begin()) return next;
    const auto before = std::prev(next);
    if (before->second.last < offset) return next;
    DeliveryRun rest = before->second;
    before->second.last = offset - 1;
    return runs.emplace_hint(next, offset, rest);
}

void overwrite_run(Runs& runs, std::int64_t first, const DeliveryRun& run) {
    split(runs, first);
    const auto stop = split(runs, run.last + 1);
    runs.erase(runs.lower_bound(first), stop);
    runs.emplace(first, run);
}

template <class Key>
std::vector<base::Byte> key_of(const ShareKey& key) {
    Key written;
    written.group_id = key.group;
    written.topic_id = key.topic;
    written.partition = key.partition;
    return wire::with_prefix(Key::api.key, written, 0);
}

/// Parses a record. A missing value is a tombstone.
template <class Key, class Value>
base::Result<std::optional<StateRecord>> parse(base::Bytes fields, std::optional<base::Bytes> value) {
    Key key;
    if (const auto read = wire::decode(base::Buffer::copy_of(fields), 0, key); !read)
        return base::Error(ErrorCode::corrupt_message, read.error().detail);

    StateRecord record{{std::move(key.group_id), key.topic_id, key.partition}, {}};
    if (!value) return std::optional(std::move(record));

    auto read = wire::read_value<Value>(*value);
    if (!read) return read.error();
    if (!well_formed(read->state_batches))
        return base::Error(ErrorCode::corrupt_message, "the state batches have invalid offset ranges");

    record.value = std::move(*read);
    return std::optional(std::move(record));
}

} // namespace

bool well_formed(const StateBatches& batches) {
    return std::ranges::all_of(batches, [](const wire::ShareStateBatch& batch) {
        return batch.first_offset >= 0 && batch.first_offset <= batch.last_offset &&
               batch.last_offset < std::numeric_limits<std::int64_t>::max();
    });
}

StateBatches combine(const StateBatches& before, const StateBatches& after, std::int64_t start) {
    StateBatches all = before;
    all.insert(all.end(), after.begin(), after.end());
    std::ranges::stable_sort(all, {}, [](const wire::ShareStateBatch& batch) {
        return std::tuple(batch.delivery_count, batch.delivery_state);
    });

    Runs runs;
    for (const wire::ShareStateBatch& batch : all) {
        if (batch.last_offset >= start) {
            overwrite_run(runs, std::max(batch.first_offset, start),
                          {batch.last_offset, batch.delivery_count, batch.delivery_state});
        }
    }

    StateBatches combined;
    for (const auto& [first, run] : runs) {
        wire::ShareStateBatch* last = combined.empty() ? nullptr : &combined.back();
        if (last && last->last_offset + 1 == first && last->delivery_count == run.deliveries &&
            last->delivery_state == run.state) {
            last->last_offset = run.last;
            continue;
        }

        auto& batch = combined.emplace_back();
        batch.first_offset = first;
        batch.last_offset = run.last;
        batch.delivery_count = run.deliveries;
        batch.delivery_state = run.state;
    }

    return combined;
}

void apply(PartitionState& state, const StateChange& change) {
    if (change.start_offset != -1) state.start_offset = change.start_offset;
    if (change.leader_epoch != -1) state.leader_epoch = change.leader_epoch;
    if (change.writer_epoch != -1) state.writer_epoch = change.writer_epoch;
    state.delivery_complete_count = change.delivery_complete_count;
    state.state_batches = combine(state.state_batches, change.state_batches, state.start_offset);
}

records::KeyValue to_log(const StateRecord& record) {
    if (const auto* change = std::get_if<StateChange>(&record.value)) {
        StateChange value = *change;
        return {key_of<wire::ShareUpdateKey>(record.key), wire::with_prefix(0, value, 0)};
    }
    records::KeyValue written{key_of<wire::ShareSnapshotKey>(record.key), std::nullopt};
    if (const auto* state = std::get_if<PartitionState>(&record.value))
        written.value = wire::with_prefix(0, *state, 0);
    return written;
}

base::Result<std::optional<StateRecord>> parse_state_record(base::Bytes key,
                                                            std::optional<base::Bytes> value) {
    if (key.size() < wire::prefix_size)
        return base::Error(ErrorCode::corrupt_message, "the record key has no type");

    const auto type = base::load_be<std::int16_t>(key.data());
    const base::Bytes fields = key.subspan(wire::prefix_size);
    if (type == wire::ShareSnapshotKey::api.key)
        return parse<wire::ShareSnapshotKey, PartitionState>(fields, value);
    if (type == wire::ShareUpdateKey::api.key) return parse<wire::ShareUpdateKey, StateChange>(fields, value);
    return std::optional<StateRecord>();
}

} // namespace shares
