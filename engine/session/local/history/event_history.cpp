#include "session/local/history/event_history.h"

#include "base/crc32c.h"
#include "session/ipc/codec.h"

#include <algorithm>
#include <boost/pfr/core.hpp>
#include <cstring>
#include <fmt/format.h>
#include <tuple>

namespace local {

namespace {

/// In the machine's byte order, like the encoded event.
struct HistoryEntryHeader {
    std::uint32_t size = 0;
    std::uint32_t crc = 0;
};

/// The fingerprint changes with the members of the events, so a file is never decoded with the wrong types.
std::string history_signature() {
    return fmt::format("riparium events {:08x}\n", ipc::event_fingerprint());
}

std::size_t history_queue_of(const api::EventBody& event) {
    if (std::holds_alternative<api::AccessRefused>(event)) return 0;
    const bool of_group = std::holds_alternative<api::GroupRebalanced>(event) ||
                          std::holds_alternative<api::GroupCoordinatorLoaded>(event);
    return of_group ? 1 : 2;
}

/// The first and the last enumerator of each enum in an event. A missing enum is a compile error.
constexpr std::tuple event_enum_ranges{
    std::pair{api::ClusterState::stopped, api::ClusterState::failed},
    std::pair{api::NodeState::offline, api::NodeState::stopping},
    std::pair{api::NodeKind::broker, api::NodeKind::controller},
    std::pair{api::StateReason::unknown, api::StateReason::disk_full},
    std::pair{api::LeaderChangeReason::unknown, api::LeaderChangeReason::reassignment},
    std::pair{api::IsrChangeReason::unknown, api::IsrChangeReason::reassignment},
    std::pair{api::FaultKind::node_killed, api::FaultKind::volume_lost},
    std::pair{api::RecoveryStep::detected, api::RecoveryStep::failed},
    std::pair{api::FaultRule::When::every, api::FaultRule::When::percent},
    std::pair{api::FaultRule::Close::never, api::FaultRule::Close::after_handling},
    std::pair{api::ReassignmentStep::started, api::ReassignmentStep::cancelled},
    std::pair{api::MaintenanceStep::started, api::MaintenanceStep::stopped},
    std::pair{api::FindingKind::broker_kept, api::FindingKind::range_taken},
    std::pair{api::LoadGeneratorState::starting, api::LoadGeneratorState::failed},
    std::pair{api::GroupCause::none, api::GroupCause::rejoined},
    std::pair{api::RefusalCause::address_blocked, api::RefusalCause::security_group},
    std::pair{api::ListenerKind::plaintext, api::ListenerKind::iam},
    std::pair{api::Operation::all, api::Operation::describe_tokens},
    std::pair{api::ResourceKind::topic, api::ResourceKind::user},
    std::pair{api::PatternKind::literal, api::PatternKind::prefixed},
    std::pair{api::AlarmState::insufficient_data, api::AlarmState::alarm},
};

/// Checks every enum in `value`, at any depth, because readers use enums as table indexes.
template <class T>
bool has_valid_enums(const T& value) {
    if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string> ||
                  std::is_same_v<T, kafka::ErrorCode>) { // Readers accept unknown error codes.
        return true;
    } else if constexpr (std::is_enum_v<T>) {
        const auto range = std::get<std::pair<T, T>>(event_enum_ranges);
        return value >= range.first && value <= range.second;
    } else if constexpr (requires { value.has_value(); }) {
        return !value || has_valid_enums(*value);
    } else if constexpr (requires { value.begin(); }) {
        return std::ranges::all_of(value, [](const auto& element) { return has_valid_enums(element); });
    } else if constexpr (requires { value.second; }) {
        return has_valid_enums(value.first) && has_valid_enums(value.second);
    } else {
        bool valid = true;
        boost::pfr::for_each_field(value, [&](const auto& field) { valid &= has_valid_enums(field); });
        return valid;
    }
}

/// Rejects extreme values, because the file is untrusted and readers do arithmetic on these numbers.
bool is_plausible_event(const api::Event& event, std::int64_t now_ms) {
    constexpr std::int64_t max_clock_skew_ms = 24 * 3'600'000, max_amount = std::int64_t{1} << 40;

    if (event.time_ms < now_ms - EventHistory::max_age_ms || event.time_ms > now_ms + max_clock_skew_ms)
        return false;
    if (!std::visit([](const auto& body) { return has_valid_enums(body); }, event.body)) return false;

    const auto in_range = [](std::int64_t value) { return value > -max_amount && value < max_amount; };
    if (const auto* rebalance = std::get_if<api::GroupRebalanced>(&event.body))
        return in_range(rebalance->pause_ms);
    if (const auto* lost = std::get_if<api::RecordsLost>(&event.body)) return in_range(lost->records);
    if (const auto* cut = std::get_if<api::ReplicaTruncated>(&event.body))
        return in_range(cut->from) && in_range(cut->to);
    return true;
}

} // namespace

EventHistory EventHistory::parse(std::string_view bytes, std::int64_t now_ms) {
    EventHistory history;
    const std::string signature = history_signature();
    if (!bytes.starts_with(signature)) return history;
    bytes.remove_prefix(signature.size());

    for (HistoryEntryHeader header; bytes.size() >= sizeof header; bytes.remove_prefix(header.size)) {
        std::memcpy(&header, bytes.data(), sizeof header);
        bytes.remove_prefix(sizeof header);
        if (header.size > std::min(bytes.size(), max_bytes)) break;

        const std::string_view encoded = bytes.substr(0, header.size);
        api::Event event;
        if (base::crc32c(base::as_bytes(encoded)) != header.crc || !ipc::decode(encoded, event)) break;
        if (is_plausible_event(event, now_ms)) history.add(event);
    }

    return history;
}

std::string EventHistory::add(const api::Event& event) {
    const std::string encoded = ipc::encode(event);
    if (sizeof(HistoryEntryHeader) + encoded.size() > max_bytes) return {};
    const HistoryEntryHeader header{static_cast<std::uint32_t>(encoded.size()),
                                    base::crc32c(base::as_bytes(encoded))};
    std::string bytes(sizeof header, '\0');
    std::memcpy(bytes.data(), &header, sizeof header);
    bytes += encoded;

    Queue& queue = queues_[history_queue_of(event.body)];
    queue.entries.push_back({next_sequence_++, bytes});
    queue.bytes += bytes.size();
    while (queue.entries.size() > max_events || queue.bytes > max_bytes) {
        queue.bytes -= queue.entries.front().bytes.size();
        queue.entries.pop_front();
    }
    return bytes;
}

std::vector<const EventHistory::Entry*> EventHistory::sorted_entries() const {
    std::vector<const Entry*> all;
    for (const Queue& queue : queues_)
        for (const Entry& entry : queue.entries) all.push_back(&entry);
    std::ranges::sort(all, {}, &Entry::sequence);
    return all;
}

std::vector<api::Event> EventHistory::events() const {
    std::vector<api::Event> all;
    for (const Entry* entry : sorted_entries()) {
        if (api::Event event;
            ipc::decode(std::string_view(entry->bytes).substr(sizeof(HistoryEntryHeader)), event))
            all.push_back(std::move(event));
    }
    return all;
}

std::string EventHistory::serialize() const {
    std::string bytes = history_signature();
    for (const Entry* entry : sorted_entries()) bytes += entry->bytes;
    return bytes;
}

} // namespace local
