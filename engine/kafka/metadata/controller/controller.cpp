// Controller activation, log replay and producer id allocation.
#include "kafka/metadata/controller/controller.h"

#include "kafka/metadata/record_versions.h"

#include <algorithm>

namespace metadata {

ControllerCore::ControllerCore(ControllerSettings settings, base::Rng rng)
    : settings_(std::move(settings)),
      session_timeout_(settings_.session_timeout.value_or(std::chrono::milliseconds(
          broker_integer("broker.session.timeout.ms", {.static_broker = &settings_.static_config})))),
      rng_(rng) {
    image_.enable_lookup();
}

base::Result<> ControllerCore::apply(const MetadataRecord& record, Offset offset, LeaderEpoch epoch,
                                     ImageDelta& delta) {
    const auto done = image_.apply(record, offset, epoch, delta);
    if (!done) return done;

    if (const auto* registered = std::get_if<RegisterBrokerRecord>(&record)) {
        sessions_[BrokerId(registered->broker_id)].registration_offset = offset.value;
    } else if (const auto* unregistered = std::get_if<UnregisterBrokerRecord>(&record)) {
        sessions_.erase(BrokerId(unregistered->broker_id));
    }
    return {};
}

namespace {

RecordToWrite to_feature_record(std::string_view name, std::int16_t level) {
    FeatureLevelRecord record;
    record.name = name;
    record.feature_level = level;
    return versioned(std::move(record));
}

} // namespace

Decision<NoResponse> ControllerCore::activate(base::Instant now) {
    for (const auto& [id, broker] : image_.brokers()) {
        Session& session = sessions_[id];
        session.deadline = now + session_timeout_;
        session.contacted = session.lost = false;
        session.shutdown_offset.reset();
        session.logs.clear();
    }

    activated_at_ = now;
    next_balance_ = now + balance_interval();

    Decision<NoResponse> decision;
    if (image_.in_transaction()) {
        AbortTransactionRecord abort;
        abort.reason = "failover";
        decision.records.push_back(versioned(std::move(abort)));
    }

    // The previous controller may have committed only the first batches of a large decision that unfenced a
    // broker. One pass with any active broker elects all the leaders that are still missing.
    const auto& brokers = image_.brokers();
    const auto any = std::ranges::find_if(brokers, [](const auto& entry) { return entry.second.active(); });
    if (any != brokers.end()) change_partitions({.arriving = any->first}, decision.records);
    return decision;
}

std::vector<RecordToWrite> ControllerCore::bootstrap_records(const Bootstrap& bootstrap) {
    std::vector<RecordToWrite> records;
    BeginTransactionRecord begin;
    begin.name = "Bootstrap records";
    records.push_back(versioned(std::move(begin)));

    records.push_back(to_feature_record(metadata_version_feature, metadata_version));
    records.push_back(to_feature_record(elr_feature, 1));
    records.push_back(to_feature_record(group_feature, 1));
    records.push_back(to_feature_record(share_feature, 1));
    records.push_back(to_feature_record(streams_feature, 1));
    records.push_back(to_feature_record(transaction_feature, 2));

    ConfigRecord minimum;
    minimum.resource_type = static_cast<std::int8_t>(ConfigResourceType::broker);
    minimum.name = "min.insync.replicas";
    minimum.value = std::to_string(bootstrap.min_insync_replicas);
    records.push_back(versioned(std::move(minimum)));

    records.push_back(versioned(EndTransactionRecord{}));
    return records;
}

Decision<wire::AllocateProducerIdsResponse>
ControllerCore::allocate_producer_ids(const wire::AllocateProducerIdsRequest& request) {
    Decision<wire::AllocateProducerIdsResponse> decision;
    if (const auto ok = check_broker_epoch(request.broker_id, request.broker_epoch); !ok) {
        decision.response.error_code = static_cast<std::int16_t>(ok.error().code);
        decision.reason = ok.error().detail;
        return decision;
    }

    const std::int64_t first = image_.next_producer_id();
    if (first > INT64_MAX - producer_id_block_size) {
        decision.response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::unknown_server_error);
        decision.reason = "all producer ids are used up";
        return decision;
    }

    ProducerIdsRecord record;
    record.broker_id = request.broker_id;
    record.broker_epoch = request.broker_epoch;
    record.next_producer_id = first + producer_id_block_size;
    decision.records.push_back(versioned(std::move(record)));

    decision.response.producer_id_start = first;
    decision.response.producer_id_len = producer_id_block_size;
    return decision;
}

} // namespace metadata
