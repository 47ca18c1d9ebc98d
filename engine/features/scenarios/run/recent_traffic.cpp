#include "features/scenarios/run/recent_traffic.h"

#include <algorithm>

namespace scenarios {

const RecentTraffic::Totals& RecentTraffic::totals() {
    for (; next_request_ < history_.requests.size(); ++next_request_) {
        const History::Request& request = history_.requests[next_request_];
        if (request.handled_at < since_ || request.outcome != api::activity::Outcome::completed) continue;

        for (const api::activity::Action& action : request.actions) {
            if (action.error != kafka::ErrorCode::none) continue;
            if (const auto* fetch = std::get_if<api::activity::Fetch>(&action.body)) add(request, *fetch);
            if (const auto* write = std::get_if<api::activity::Produce>(&action.body)) add(*write);
        }
    }
    return totals_;
}

void RecentTraffic::add(const History::Request& request, const api::activity::Fetch& fetch) {
    if (fetch.topic != history_.application.input_topic) return;
    totals_.reader_ids.insert(request.client.id);

    Reading& reading = totals_.input.try_emplace(fetch.partition, Reading{fetch.first_offset}).first->second;
    if (fetch.first_offset < reading.next_offset && fetch.first_offset != reading.rewound_to) {
        reading.rewound_to = fetch.first_offset;
        reading.rewinds = 0;
        reading.rewinding_since = request.handled_at;
    }
    if (fetch.first_offset == reading.rewound_to) {
        ++reading.rewinds;
        reading.rewound_at = request.handled_at;
    }

    reading.first_offset = std::min(reading.first_offset, fetch.first_offset);
    reading.next_offset = fetch.next_offset;
    reading.instance = request.instance;
}

void RecentTraffic::add(const api::activity::Produce& write) {
    const std::vector<std::string>& outputs = history_.application.output_topics;
    if (!outputs.empty() && std::ranges::count(outputs, write.topic) == 0) return;

    totals_.written_partitions.emplace(write.topic, write.partition);
    totals_.written_records += write.records;
    totals_.has_plain_writes |= write.producer_id < 0;
}

bool RecentTraffic::has_fetched(const PartitionOffsets& ends) {
    const auto& input = totals().input;
    return std::ranges::all_of(ends, [&](const auto& end) {
        const auto reading = input.find(end.first);
        return end.second <= (reading == input.end() ? 0 : reading->second.next_offset);
    });
}

bool RecentTraffic::is_stuck() {
    // Spring's DefaultErrorHandler goes back nine times before it skips a record.
    constexpr int max_rewinds = 12, max_exits = 5;
    constexpr double max_rewinding_seconds = 45;

    std::map<int, int> exits;
    for (const History::InstanceEvent& event : history_.instances) {
        const bool is_new_exit = event.kind == History::InstanceEvent::Kind::exited && event.time >= since_;
        if (is_new_exit && ++exits[event.instance] > max_exits) return true;
    }

    return std::ranges::any_of(totals().input, [](const auto& it) {
        const Reading& reading = it.second;
        return reading.rewinds > max_rewinds &&
               reading.rewound_at - reading.rewinding_since > max_rewinding_seconds;
    });
}

PartitionOffsets starting_offsets(const History& history) {
    namespace activity = api::activity;
    const auto is_input = [&](const auto* it) { return it && it->topic == history.application.input_topic; };

    PartitionOffsets starts;
    std::map<std::int32_t, double> assigned_at;
    std::map<std::int32_t, bool> needs_reset; // Otherwise a client asks for the end only to know its lag.
    for (const History::Request& request : history.requests) {
        for (const activity::Action& action : request.actions) {
            if (action.error != kafka::ErrorCode::none) continue;

            if (const auto* committed = std::get_if<activity::OffsetFetch>(&action.body);
                is_input(committed)) {
                needs_reset[committed->partition] = committed->offset < 0;
                assigned_at[committed->partition] = request.handled_at;
            }

            const auto* listed = std::get_if<activity::ListOffsets>(&action.body);
            if (is_input(listed) && listed->timestamp == activity::ListOffsets::latest &&
                needs_reset[listed->partition])
                starts[listed->partition] = listed->offset;

            // A fetch of the previous owner can end after the new assignment.
            const auto* fetch = std::get_if<activity::Fetch>(&action.body);
            if (!is_input(fetch) || request.received_at < assigned_at[fetch->partition]) continue;

            std::int64_t& start = starts.try_emplace(fetch->partition, fetch->first_offset).first->second;
            start = std::min(start, fetch->first_offset);
            needs_reset[fetch->partition] = false;
        }
    }
    return starts;
}

} // namespace scenarios
