#include "kafka/tiering/metadata_records.h"

#include "base/hash.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/visitor.h"

#include <algorithm>
#include <array>

namespace tiering {

namespace {

/// The frame version, the record type and the record version. Each is a varint of one byte.
constexpr std::size_t frame_bytes = 3;
constexpr base::Byte frame_version = 1;
constexpr std::size_t max_value_bytes = std::size_t{1} << 20;
constexpr std::size_t max_topic_bytes = 249;
constexpr base::Offset max_offset{INT64_MAX / 2}; ///< Leaves room for arithmetic.

struct PartitionFields : wire::Struct {
    explicit PartitionFields(TopicIdPartition& target) : partition(target) {}
    void fields(wire::Visitor& v) override {
        v.field("Name", partition.topic);
        v.field("Id", partition.topic_id);
        v.field("Partition", partition.partition);
    }
    TopicIdPartition& partition;
};

struct SegmentIdFields : wire::Struct {
    SegmentIdFields(TopicIdPartition& target, base::Uuid& target_id) : partition(target), id(target_id) {}
    void fields(wire::Visitor& v) override {
        v.field("TopicIdPartition", partition);
        v.field("Id", id);
    }
    PartitionFields partition;
    base::Uuid& id;
};

struct EpochFields : wire::Struct {
    void fields(wire::Visitor& v) override {
        v.field("LeaderEpoch", entry.epoch.value);
        v.field("Offset", entry.start.value);
    }
    EpochEntry entry;
};

template <class State>
void state_field(wire::Visitor& v, State& state) {
    auto code = static_cast<std::int8_t>(state);
    v.field("State", code);
    state = static_cast<State>(code);
}

/// The wire format of all three record types.
struct RecordFields : wire::MessageOf<RecordFields> {
    static constexpr wire::Api api{.key = wire::Api::no_key, .versions = {0, 0}, .flexible_since = 0};

    void fields(wire::Visitor& v) override {
        std::visit([&](auto& alternative) { fields_of(v, alternative); }, record);
    }
    void fields_of(wire::Visitor& v, SegmentMetadata& segment) {
        SegmentIdFields id(segment.partition, segment.id);
        v.field("RemoteLogSegmentId", id);
        v.field("StartOffset", segment.start_offset.value);
        v.field("EndOffset", segment.end_offset.value);
        v.field("BrokerId", segment.broker_id);
        v.field("MaxTimestampMs", segment.max_timestamp_ms);
        v.field("EventTimestampMs", segment.event_timestamp_ms);
        v.field("SegmentLeaderEpochs", epochs);
        v.field("SegmentSizeInBytes", segment.size);
        v.field("CustomMetadata", segment.custom_metadata);
        state_field(v, segment.state);
        v.field("TxnIndexEmpty", segment.txn_index_empty, {.tag = 0});
    }
    static void fields_of(wire::Visitor& v, SegmentUpdate& update) {
        SegmentIdFields id(update.partition, update.id);
        v.field("RemoteLogSegmentId", id);
        v.field("BrokerId", update.broker_id);
        v.field("EventTimestampMs", update.event_timestamp_ms);
        v.field("CustomMetadata", update.custom_metadata);
        state_field(v, update.state);
    }
    static void fields_of(wire::Visitor& v, PartitionDelete& deletion) {
        PartitionFields partition(deletion.partition);
        v.field("TopicIdPartition", partition);
        v.field("BrokerId", deletion.broker_id);
        v.field("EventTimestampMs", deletion.event_timestamp_ms);
        state_field(v, deletion.state);
    }

    MetadataRecord record;
    std::vector<EpochFields> epochs; ///< Stands for SegmentMetadata::leader_epochs.
};

bool is_valid(const TopicIdPartition& partition) {
    const std::string& name = partition.topic;
    const char* legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    return partition.partition >= 0 && !name.empty() && name.size() <= max_topic_bytes && name != "." &&
           name != ".." && name.find_first_not_of(legal) == std::string::npos;
}

bool is_valid(SegmentState state, const CustomMetadata& custom) {
    return state >= SegmentState::copy_started && state <= SegmentState::delete_finished &&
           (!custom || custom->size() <= max_custom_metadata_bytes);
}

bool is_valid(const SegmentMetadata& segment) {
    const std::vector<EpochEntry>& epochs = segment.leader_epochs;
    const auto descends = [](EpochEntry a, EpochEntry b) { return b.epoch <= a.epoch || b.start < a.start; };
    if (epochs.empty() || std::ranges::adjacent_find(epochs, descends) != epochs.end()) return false;
    return is_valid(segment.state, segment.custom_metadata) && segment.size >= 0 &&
           epochs.front().epoch.value >= 0 && segment.start_offset.value >= 0 &&
           segment.start_offset <= epochs.front().start && epochs.back().start <= segment.end_offset &&
           segment.end_offset <= max_offset;
}

bool is_valid(const SegmentUpdate& update) {
    return is_valid(update.state, update.custom_metadata);
}

bool is_valid(const PartitionDelete& deletion) {
    return deletion.state >= PartitionDeleteState::marked && deletion.state <= PartitionDeleteState::finished;
}

base::Error invalid_metadata(const std::string& cause) {
    return {kafka::ErrorCode::invalid_record, "Invalid remote log metadata: " + cause};
}

/// Java's Long.hashCode of eight big-endian bytes.
std::uint32_t java_long_hash(const base::Byte* bytes) {
    return base::load_be<std::uint32_t>(bytes) ^ base::load_be<std::uint32_t>(bytes + 4);
}

} // namespace

const TopicIdPartition& partition_of(const MetadataRecord& record) {
    return std::visit([](const auto& any) -> const TopicIdPartition& { return any.partition; }, record);
}

std::vector<base::Byte> encode(const MetadataRecord& record) {
    RecordFields message;
    message.record = record;
    if (const auto* segment = std::get_if<SegmentMetadata>(&record))
        for (const EpochEntry& entry : segment->leader_epochs) message.epochs.emplace_back().entry = entry;
    std::vector<base::Byte> value{frame_version, static_cast<base::Byte>(record.index()), 0};
    for (const base::Buffer& part : wire::encode(message, 0))
        value.insert(value.end(), part.bytes().begin(), part.bytes().end());
    return value;
}

base::Result<MetadataRecord> decode(base::Bytes value) {
    if (value.size() <= frame_bytes || value.size() > max_value_bytes)
        return invalid_metadata("the value is too short or too long.");

    const base::Byte type = value[1];
    if (value[0] != frame_version || type >= std::variant_size_v<MetadataRecord> || value[2] != 0)
        return invalid_metadata("the record type or version is unknown.");

    RecordFields message;
    if (type == 1) message.record.emplace<SegmentUpdate>();
    if (type == 2) message.record.emplace<PartitionDelete>();

    const auto decoded = wire::decode(base::Buffer::copy_of(value.subspan(frame_bytes)), 0, message);
    if (!decoded) return invalid_metadata(decoded.error().detail);
    if (auto* segment = std::get_if<SegmentMetadata>(&message.record))
        for (const EpochFields& epoch : message.epochs) segment->leader_epochs.push_back(epoch.entry);

    if (!is_valid(partition_of(message.record)))
        return invalid_metadata("the topic name or the partition is illegal.");
    if (!std::visit([](const auto& any) { return is_valid(any); }, message.record))
        return invalid_metadata("a state, offset, epoch or size is out of range.");
    return std::move(message.record);
}

std::int32_t metadata_partition(const TopicIdPartition& partition, std::int32_t partition_count) {
    // Java's Objects.hash of the id's low half, its high half and the partition.
    const base::Byte* id = partition.topic_id.bytes.data();
    std::uint32_t hash = 1;
    for (const std::uint32_t part :
         {java_long_hash(id + 8), java_long_hash(id), static_cast<std::uint32_t>(partition.partition)})
        hash = hash * 31 + part;

    std::array<base::Byte, sizeof hash> key{};
    base::store_be(key.data(), hash);
    return base::partition_of_key(key, partition_count);
}

} // namespace tiering
