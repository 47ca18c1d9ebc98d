// The `.snapshot` file of ProducerState, in the format of Apache Kafka's ProducerStateManager:
//
//   int16 version (1) | uint32 CRC-32C of the rest | int32 count | per entry, 46 bytes:
//   int64 id | int16 epoch | int32 last sequence | int64 last offset | int32 offset delta | int64 timestamp
//   | int32 coordinator epoch | int64 first offset of the open transaction (-1 none)
//
// Kafka writes one entry per producer, for its last batch. We write one for each batch that may be retried,
// oldest first, because a tiered log may have no local copy of them. Kafka loads a producer's last entry.

#include "base/crc32c.h"
#include "kafka/storage/producer_state.h"

#include <algorithm>

namespace storage {
namespace {

constexpr std::int16_t snapshot_version = 1;
constexpr std::size_t crc_at = 2;
constexpr std::size_t crc_from = 6;
constexpr std::size_t head_size = 10;
constexpr std::size_t entry_size = 46;

void append_entry(std::vector<base::Byte>& out, base::ProducerId id, const ProducerEntry& entry,
                  const ProducerBatch& batch, base::TimestampMs timestamp) {
    out.resize(out.size() + entry_size);
    base::Byte* p = out.data() + out.size() - entry_size;

    base::store_be(p, id.value);
    base::store_be(p + 8, entry.epoch);
    base::store_be(p + 10, batch.last_sequence);
    base::store_be(p + 14, batch.last_offset);
    base::store_be(p + 22, batch.offset_delta);
    base::store_be(p + 26, timestamp);
    base::store_be(p + 34, entry.coordinator_epoch);
    base::store_be(p + 38, entry.transaction_start.value_or(base::Offset(-1)).value);
}

void decode_entry(const base::Byte* p, base::TimestampMs now, ProducerEntry& entry) {
    entry.last_seen = now;
    entry.epoch = base::load_be<std::int16_t>(p + 8);

    ProducerBatch last;
    last.last_sequence = base::load_be<std::int32_t>(p + 10);
    last.last_offset = base::load_be<std::int64_t>(p + 14);
    last.offset_delta = base::load_be<std::int32_t>(p + 22);
    last.timestamp = base::load_be<std::int64_t>(p + 26);

    entry.last_timestamp = last.timestamp;
    entry.coordinator_epoch = base::load_be<std::int32_t>(p + 34);
    const auto start = base::load_be<std::int64_t>(p + 38);
    if (start >= 0) entry.transaction_start = base::Offset(start);

    if (last.last_sequence < 0 || last.last_offset < 0) return; // The producer has only a marker.
    // Sequences wrap from 2147483647 to 0.
    last.first_sequence = (last.last_sequence - static_cast<std::int64_t>(last.offset_delta)) & 0x7fffffff;
    entry.push(last);
}

} // namespace

std::vector<base::Byte> ProducerState::encode_snapshot() const {
    std::vector<base::Byte> out(head_size);
    base::store_be(out.data(), snapshot_version);

    for (const auto& [id, entry] : sorted()) {
        // Kafka skips expired entries, so an earlier one must not outlive the last one.
        for (const ProducerBatch& batch : entry) {
            if (&batch != &entry.last())
                append_entry(out, id, entry, batch, std::min(batch.timestamp, entry.last_timestamp));
        }
        append_entry(out, id, entry, entry.empty() ? ProducerBatch{} : entry.last(), entry.last_timestamp);
    }

    base::store_be(out.data() + crc_from, static_cast<std::int32_t>((out.size() - head_size) / entry_size));
    base::store_be(out.data() + crc_at, base::crc32c(base::Bytes(out).subspan(crc_from)));
    return out;
}

std::optional<ProducerState> ProducerState::decode_snapshot(base::Bytes bytes, base::TimestampMs now) {
    if (bytes.size() < head_size || base::load_be<std::int16_t>(bytes.data()) != snapshot_version)
        return std::nullopt;
    if (base::load_be<std::uint32_t>(bytes.data() + crc_at) != base::crc32c(bytes.subspan(crc_from)))
        return std::nullopt;

    const auto count = base::load_be<std::int32_t>(bytes.data() + crc_from);
    if (count < 0 || bytes.size() != head_size + entry_size * static_cast<std::size_t>(count))
        return std::nullopt;

    ProducerState state;
    for (const base::Byte* p = bytes.data() + head_size; p != bytes.data() + bytes.size(); p += entry_size) {
        const base::ProducerId id(base::load_be<std::int64_t>(p));
        decode_entry(p, now, state.entries_[id]);
    }

    for (const auto& [id, entry] : state.entries_)
        if (entry.transaction_start) state.open_transactions_.emplace(*entry.transaction_start, id);
    return state;
}

} // namespace storage
