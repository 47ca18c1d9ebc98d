#include "analysis/send_back_plan.h"

#include "analysis/dead_letter.h"
#include "api/rows/internal.h"

#include <algorithm>

namespace api {
namespace {

SendBackRoute route_back(std::string_view topic, const Record& record, const PartitionsByTopic& topics,
                         TransactionOutcomes outcomes) {
    using Refusal = SendBackRoute::Refusal;

    const auto letter = parse_dead_letter(record.headers);
    if (!letter || letter->origin.topic.empty()) return {Refusal::no_origin};

    const DeadLetterOrigin& origin = letter->origin;
    if (origin.topic == topic) return {Refusal::same_topic, origin.topic};
    if (is_internal_topic(origin.topic)) return {Refusal::internal_topic, origin.topic};
    if (!topics.contains(origin.topic)) return {Refusal::missing_topic, origin.topic};
    if (const Refusal refusal = transaction_refusal(record, outcomes); refusal != Refusal::none)
        return {refusal, origin.topic};

    SendBackRoute route{Refusal::none, origin.topic};
    if (origin.partition < topics.at(origin.topic)) route.partition = origin.partition;
    return route;
}

} // namespace

SendBackRoute::Refusal transaction_refusal(const Record& record, TransactionOutcomes outcomes) {
    using Refusal = SendBackRoute::Refusal;

    if (record.transaction_status != TransactionStatus::settled) return Refusal::uncommitted;
    if (record.transactional && outcomes == TransactionOutcomes::unknown) return Refusal::unknown_outcome;
    return Refusal::none;
}

SendBackPlan::SendBackPlan(std::string_view topic, std::vector<Record> records,
                           const PartitionsByTopic& topics, TransactionOutcomes outcomes) {
    std::ranges::sort(records, {},
                      [](const Record& record) { return std::pair(record.partition, record.offset); });

    for (Record& record : records) {
        const SendBackRoute route = route_back(topic, record, topics, outcomes);
        remove_dead_letter_headers(record.headers);
        routes_[route].push_back(std::move(record));
    }
}

Impact SendBackPlan::impact() const {
    Impact all = destructive(Risk::write_records, 0, {});
    for (const auto& [route, records] : routes_) {
        if (route.is_refused()) continue;
        all.count += records.size();
        if (all.names.empty() || all.names.back() != route.topic) all.names.push_back(route.topic);
    }
    if (all.count == 1) all.effect = write_impact(all.names.front(), 1, tombstones() > 0).effect;
    return all;
}

std::int64_t SendBackPlan::tombstones() const {
    std::int64_t count = 0;
    for (const auto& [route, records] : routes_) {
        if (!route.is_refused()) {
            count += std::ranges::count_if(records, [](const Record& it) { return !it.value; });
        }
    }
    return count;
}

ProduceRecords SendBackPlan::next_command() const {
    constexpr std::int64_t max_command_bytes = 1 << 20;
    const auto& [route, records] = *routes_.begin();

    ProduceRecords command;
    std::int64_t bytes = 0;
    for (const Record& record : records) {
        ProduceRecord& copy = command.records.emplace_back();
        copy.topic = route.topic;
        copy.partition = route.partition;
        if (record.key) copy.key.emplace(record.key->bytes().begin(), record.key->bytes().end());
        if (record.value) copy.value.emplace(record.value->bytes().begin(), record.value->bytes().end());
        copy.headers = record.headers;
        copy.compression = record.compression;

        // Only within one partition does the count of a failed command say which records were written.
        bytes += record.size;
        if (!route.partition || bytes >= max_command_bytes) break;
    }
    return command;
}

void SendBackPlan::advance(const ProduceResponse& response) {
    std::deque<Record>& records = routes_.begin()->second;
    const auto written = std::clamp<std::int64_t>(response.done, 0, std::ssize(records));

    sent_ += written;
    records.erase(records.begin(), records.begin() + written);
    if (records.empty()) routes_.erase(routes_.begin());
}

} // namespace api
