#include "kafka/broker/coordinators/marker_sender.h"

#include "base/log.h"
#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"

#include <algorithm>
#include <map>
#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

constexpr std::int16_t markers_version = 2;
constexpr auto marker_retry_backoff = std::chrono::milliseconds(50);

/// Returns the partition's error code. A partition missing from the response counts as a network error.
ErrorCode marker_error_code(const wire::WriteTxnMarkersResponse& response,
                            const MarkerSender::Marker& marker) {
    for (const auto& producer : response.markers) {
        if (producer.producer_id != marker.end.producer.value) continue;
        for (const auto& topic : producer.topics) {
            if (topic.name != marker.topic) continue;
            for (const auto& partition : topic.partitions) {
                if (partition.partition_index == marker.partition)
                    return static_cast<ErrorCode>(partition.error_code);
            }
        }
    }

    return ErrorCode::network_exception;
}

/// Adds the marker to the request, grouped by producer and topic.
void add_marker_to_request(wire::WriteTxnMarkersRequest& request, const MarkerSender::Marker& marker) {
    auto entry = std::ranges::find(request.markers, marker.end.producer.value,
                                   &wire::WriteTxnMarkersRequest::WritableTxnMarker::producer_id);
    if (entry == request.markers.end()) {
        auto& fresh = request.markers.emplace_back();
        fresh.producer_id = marker.end.producer.value;
        fresh.producer_epoch = marker.end.producer_epoch;
        fresh.transaction_result = marker.end.marker.committed;
        fresh.coordinator_epoch = marker.end.marker.coordinator_epoch;
        fresh.transaction_version = static_cast<std::int8_t>(marker.end.marker.version);
        entry = std::prev(request.markers.end());
    }

    if (entry->topics.empty() || entry->topics.back().name != marker.topic)
        entry->topics.emplace_back().name = marker.topic;
    entry->topics.back().partition_indexes.push_back(marker.partition);
}

} // namespace

MarkerSender::MarkerSender(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

void MarkerSender::send(Marker marker) {
    if (queued_markers_.empty()) {
        broker_.loop().at_turn_end(net::TurnEnd::publish, [this, alive = std::weak_ptr(alive_)] {
            if (!alive.expired()) flush();
        });
    }
    queued_markers_.push_back(std::move(marker));
}

void MarkerSender::metadata_changed() {
    for (Marker& marker : std::exchange(failed_markers_, {})) send(std::move(marker));
}

void MarkerSender::retry_later(Marker marker) {
    failed_markers_.push_back(std::move(marker));
    if (!timer_.armed()) timer_.set_after(marker_retry_backoff, [this] { metadata_changed(); });
}

void MarkerSender::flush() {
    std::map<base::BrokerId, Markers> by_leader;
    for (Marker& marker : std::exchange(queued_markers_, {})) {
        if (marker.owner.expired()) continue;

        const metadata::TopicInfo* topic = broker_.image().topic(std::string_view(marker.topic));
        const auto index = static_cast<std::size_t>(marker.partition);
        if (!topic || index >= topic->partitions.size()) {
            marker.on_written(); // The topic was deleted, along with the transaction's records.
            continue;
        }

        const base::BrokerId leader = topic->partitions[index].leader;
        if (leader == base::no_broker)
            retry_later(std::move(marker));
        else
            by_leader[leader].push_back(std::move(marker));
    }

    for (auto& [leader, markers] : by_leader) send_to(leader, std::move(markers));
}

void MarkerSender::send_to(base::BrokerId leader, Markers markers) {
    const auto request = std::make_shared<wire::WriteTxnMarkersRequest>();
    for (const Marker& marker : markers) add_marker_to_request(*request, marker);

    const auto response = std::make_shared<wire::WriteTxnMarkersResponse>();
    const auto sent = std::make_shared<Markers>(std::move(markers));
    broker_.coordinators().calls().call(
        leader, request, response, markers_version,
        [this, sent, response, alive = std::weak_ptr(alive_)](const base::Result<>& called) {
            if (!alive.expired()) on_response(std::move(*sent), called, *response);
        });
}

void MarkerSender::on_response(Markers markers, const base::Result<>& called,
                               const wire::WriteTxnMarkersResponse& response) {
    for (Marker& marker : markers) {
        if (marker.owner.expired()) continue;
        const ErrorCode code = called ? marker_error_code(response, marker) : called.error().code;

        switch (code) {
        case ErrorCode::none:
        case ErrorCode::invalid_producer_epoch: // The producer has a newer epoch, so the transaction has
                                                // ended there.
            marker.on_written();
            break;
        case ErrorCode::transaction_coordinator_fenced:
            base::log::info("broker", "a newer coordinator took over the transaction of producer {}",
                            marker.end.producer.value);
            break;
        default:
            retry_later(std::move(marker));
        }
    }
}

} // namespace broker
