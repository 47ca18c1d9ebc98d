// Broker registration, heartbeats, fencing and controlled shutdown (KIP-631).
//
// Invariant: only an active broker (unfenced and not shutting down) leads partitions. The decision that makes
// a broker inactive also moves its leaderships.
//
// - A new incarnation starts fenced. Its broker epoch is the offset of its registration record, so it is
//   higher than all earlier ones, and the previous incarnation's requests fail with STALE_BROKER_EPOCH.
// - fenced to unfenced: the broker has replayed its own registration. It has then seen the records that took
//   away the previous incarnation's leaderships, and cannot act on those.
// - unfenced to fenced: its session has ended, or it asks for it. It may still believe that it leads, but it
//   cannot commit records once the new leader stops fetching from it, and cannot shrink the ISR with its old
//   epoch.
// - unfenced to controlled_shutdown: it gives up its leaderships but keeps running until all active brokers
//   know the new leaders, so that none directs clients to a stopped broker.
//
// Sessions are not in the log. A new controller gives every broker a full session timeout.

#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/controller/leadership.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>
#include <fmt/format.h>

namespace metadata {
namespace {

using kafka::ErrorCode;

/// How long a disconnected broker has to reconnect before it is fenced.
constexpr base::Duration broker_reconnect_grace = std::chrono::milliseconds(50);

/// Kafka reserves the first 100 directory ids.
bool is_reserved_directory_id(const base::Uuid& id) {
    return std::all_of(id.bytes.begin(), id.bytes.end() - 1, [](base::Byte b) { return b == 0; }) &&
           id.bytes[15] < 100;
}

base::Result<> check_directories(const ClusterImage& image, const wire::BrokerRegistrationRequest& request) {
    const auto invalid = [](std::string why) {
        return base::Error{ErrorCode::invalid_registration, std::move(why)};
    };

    if (request.log_dirs.empty()) return invalid("No directories specified in request");
    if (std::any_of(request.log_dirs.begin(), request.log_dirs.end(), is_reserved_directory_id))
        return invalid("Reserved directory ID in request");

    const std::set<base::Uuid> directories(request.log_dirs.begin(), request.log_dirs.end());
    if (directories.size() != request.log_dirs.size()) return invalid("Duplicate directory ID in request");

    for (const auto& [id, broker] : image.brokers()) {
        if (id.value == request.broker_id) continue;
        for (const base::Uuid& directory : broker.directories) {
            if (directories.contains(directory)) {
                return invalid(fmt::format("Broker {} is already registered with directory {}", id.value,
                                           directory.text()));
            }
        }
    }
    return {};
}

base::Result<> check_features(const ClusterImage& image, const wire::BrokerRegistrationRequest& request) {
    for (const auto& [name, level] : image.features()) {
        FeatureRange range; // A feature that is not listed is unsupported.
        for (const auto& feature : request.features)
            if (feature.name == name) range = {feature.min_supported_version, feature.max_supported_version};

        if (level < range.min || level > range.max) {
            return base::Error{
                ErrorCode::unsupported_version,
                fmt::format("Unable to register because the broker does not support finalized version "
                            "{} of {}. The broker wants a version between {} and {}, inclusive.",
                            level, name, range.min, range.max)};
        }
    }
    return {};
}

/// Copies the fields that broker and controller registrations share.
template <class Record, class Request>
Record record_of(const Request& request) {
    Record r;
    r.incarnation_id = request.incarnation_id;

    for (const auto& listener : request.listeners) {
        auto& endpoint = r.end_points.emplace_back();
        endpoint.name = listener.name;
        endpoint.host = listener.host;
        endpoint.port = listener.port;
        endpoint.security_protocol = listener.security_protocol;
    }

    for (const auto& requested : request.features) {
        auto& feature = r.features.emplace_back();
        feature.name = requested.name;
        feature.min_supported_version = requested.min_supported_version;
        feature.max_supported_version = requested.max_supported_version;
    }

    return r;
}

BrokerRegistrationChangeRecord change_of(const BrokerRegistration& broker) {
    BrokerRegistrationChangeRecord r;
    r.broker_id = broker.id.value;
    r.broker_epoch = broker.epoch;
    return r;
}

/// Appends a record if the broker's cordoned directories changed. Unknown directories are ignored.
void append_cordoned(const BrokerRegistration& broker, const std::vector<base::Uuid>& reported,
                     std::vector<RecordToWrite>& records) {
    std::vector<base::Uuid> cordoned;
    for (const base::Uuid& directory : broker.directories)
        if (std::ranges::find(reported, directory) != reported.end()) cordoned.push_back(directory);
    if (cordoned == broker.cordoned_directories.value_or(std::vector<base::Uuid>())) return;
    BrokerRegistrationChangeRecord r = change_of(broker);
    r.cordoned_log_dirs = std::move(cordoned);
    records.push_back(versioned(std::move(r)));
}

/// Notes whose configs an unregistered broker leaves behind. Its directory ID survives any crash.
void append_config_owner(const ClusterImage& image, const BrokerRegistration& broker,
                         std::vector<VersionedRecord>& records) {
    const std::string name = std::to_string(broker.id.value);
    if (broker.directories.empty() || image.configs_of(ConfigResourceType::broker, name).empty()) return;

    ConfigRecord owner;
    owner.resource_type = static_cast<std::int8_t>(ConfigResourceType::broker);
    owner.resource_name = name;
    owner.name = config_owner_key;
    owner.value = broker.directories.front().text();
    records.push_back(versioned(std::move(owner)));
}

/// A new broker with the ID of a removed one must not inherit its configs. One that returns keeps them.
std::vector<ConfigRecord> broker_config_deletions(const ClusterImage& image,
                                                  const wire::BrokerRegistrationRequest& request) {
    const std::string name = std::to_string(request.broker_id);
    const auto& configs = image.configs_of(ConfigResourceType::broker, name);
    const auto owner = configs.find(config_owner_key);
    const auto is_owner = [&](const base::Uuid& directory) { return directory.text() == owner->second; };
    const bool has_returned = owner != configs.end() && std::ranges::any_of(request.log_dirs, is_owner);

    std::vector<ConfigRecord> deletions;
    for (const auto& [key, value] : configs) {
        if (has_returned && key != config_owner_key) continue;
        ConfigRecord& deletion = deletions.emplace_back();
        deletion.resource_type = static_cast<std::int8_t>(ConfigResourceType::broker);
        deletion.resource_name = name;
        deletion.name = key;
        deletion.value = std::nullopt;
    }
    return deletions;
}

} // namespace

base::Result<> ControllerCore::check_broker_epoch(std::int32_t broker, std::int64_t epoch) const {
    const BrokerRegistration* registered = image_.broker(BrokerId(broker));
    if (registered == nullptr) {
        return base::Error{ErrorCode::stale_broker_epoch,
                           fmt::format("No broker registration found for broker id {}", broker)};
    }

    if (registered->epoch != epoch) {
        return base::Error{
            ErrorCode::stale_broker_epoch,
            fmt::format("Expected broker epoch {}, but got broker epoch {}", registered->epoch, epoch)};
    }
    return {};
}

bool ControllerCore::session_valid(BrokerId id, base::Instant now) const {
    const auto found = sessions_.find(id);
    return found != sessions_.end() && found->second.contacted && now < found->second.deadline;
}

void ControllerCore::extend_session(Session& session, base::Instant now) const {
    session.deadline = now + session_timeout_;
    session.contacted = true;
    session.lost = false;
}

void ControllerCore::connection_lost(BrokerId id, base::Instant now) {
    const BrokerRegistration* broker = image_.broker(id);
    const auto found = sessions_.find(id);
    if (broker == nullptr || !broker->active() || found == sessions_.end()) return;
    found->second.deadline = std::min(found->second.deadline, now + broker_reconnect_grace);
    found->second.contacted = false;
    found->second.lost = true;
}

base::Result<> ControllerCore::check_registration(const wire::BrokerRegistrationRequest& request,
                                                  base::Instant now) const {
    if (request.cluster_id != settings_.cluster_id) {
        return base::Error{ErrorCode::inconsistent_cluster_id,
                           fmt::format("Expected cluster ID {}, but got cluster ID {}", settings_.cluster_id,
                                       request.cluster_id)};
    }

    const BrokerRegistration* existing = image_.broker(BrokerId(request.broker_id));
    if (existing != nullptr && existing->incarnation_id != request.incarnation_id && !existing->fenced &&
        session_valid(existing->id, now)) {
        return base::Error{ErrorCode::duplicate_broker_registration,
                           "Another broker is registered with that broker id."};
    }
    if (request.is_migrating_zk_broker) {
        return base::Error{ErrorCode::broker_id_not_registered,
                           "Controller does not support registering ZK brokers."};
    }

    if (const auto ok = check_directories(image_, request); !ok) return ok;
    return check_features(image_, request);
}

Decision<wire::BrokerRegistrationResponse>
ControllerCore::register_broker(const wire::BrokerRegistrationRequest& request, Offset next_offset,
                                base::Instant now) {
    Decision<wire::BrokerRegistrationResponse> decision;
    if (const auto ok = check_registration(request, now); !ok) {
        decision.response.error_code = static_cast<std::int16_t>(ok.error().code);
        decision.reason = ok.error().detail;
        return decision;
    }

    const BrokerId id(request.broker_id);
    const BrokerRegistration* existing = image_.broker(id);
    auto record = record_of<RegisterBrokerRecord>(request);
    record.broker_id = request.broker_id;
    record.rack = request.rack;
    record.log_dirs = request.log_dirs;

    Session& session = sessions_[id];
    if (existing != nullptr && existing->incarnation_id == request.incarnation_id) {
        record.fenced = existing->fenced;
        record.in_controlled_shutdown = existing->in_controlled_shutdown;
        record.broker_epoch = existing->epoch;
        record.cordoned_log_dirs = existing->cordoned_directories;
    } else {
        // The previous incarnation is gone, so its partitions need new leaders. A broker that does not know
        // its previous epoch shut down uncleanly and may have lost unsynced data (KIP-966).
        const bool eligible_replicas = image_.feature_level(elr_feature) > 0;
        if (existing != nullptr && eligible_replicas && request.previous_broker_epoch != existing->epoch)
            change_partitions({.unclean_shutdown = id}, decision.records);
        else if (existing != nullptr)
            change_partitions({.leaving = id}, decision.records);

        if (existing == nullptr) {
            for (ConfigRecord& deletion : broker_config_deletions(image_, request))
                decision.records.push_back(versioned(std::move(deletion)));
        }
        // The decision may span several batches, and a broker that has applied its epoch must have seen all.
        record.broker_epoch = next_offset.value + std::ssize(decision.records);
        session = Session{};
    }

    extend_session(session, now);
    decision.response.broker_epoch = record.broker_epoch;
    decision.records.push_back(versioned(std::move(record)));
    return decision;
}

Decision<wire::ControllerRegistrationResponse>
ControllerCore::register_controller(const wire::ControllerRegistrationRequest& request) {
    auto r = record_of<RegisterControllerRecord>(request);
    r.controller_id = request.controller_id;
    Decision<wire::ControllerRegistrationResponse> decision;
    decision.records.push_back(versioned(std::move(r)));
    return decision;
}

void ControllerCore::change_partitions(const BrokerChange& change, Records& records) const {
    append_partition_changes(
        image_, change, [this](const TopicInfo& topic) { return rules_of(topic); }, records);
}

void ControllerCore::fence(const BrokerRegistration& broker, Records& records) const {
    change_partitions({.leaving = broker.id}, records);
    BrokerRegistrationChangeRecord r = change_of(broker);
    r.fenced = 1;
    records.push_back(versioned(std::move(r)));
}

std::int64_t ControllerCore::lowest_active_offset() const {
    std::int64_t lowest = INT64_MAX;
    for (const auto& [id, session] : sessions_)
        if (active(id)) lowest = std::min(lowest, session.metadata_offset);
    return lowest;
}

bool ControllerCore::is_last_active_broker(BrokerId id) const {
    return std::ranges::none_of(
        image_.brokers(), [&](const auto& other) { return other.first != id && other.second.active(); });
}

/// A broker with a full disk asks to be fenced, but it can still serve reads. It stays unfenced while it is
/// the last active broker, or until another replica has caught up and can take over.
bool ControllerCore::is_irreplaceable(const BrokerRegistration& broker) const {
    if (is_last_active_broker(broker.id)) return true;
    const auto here = [&](BrokerId id) { return id != broker.id && active(id); };
    const auto members = image_.lookup()->in_isr_or_elr(broker.id).sorted();
    return std::ranges::any_of(members, [&](const PartitionSet::Member& member) {
        const PartitionInfo& p = member.first->partitions[static_cast<std::size_t>(member.second.value)];
        const bool alone = p.leader == broker.id && p.isr.size() == 1;
        return alone && std::ranges::none_of(p.elr, here) && std::ranges::any_of(p.replicas, here);
    });
}

ControllerCore::BrokerState ControllerCore::next_state(const BrokerRegistration& broker, Session& session,
                                                       const wire::BrokerHeartbeatRequest& request) const {
    if (broker.fenced) {
        if (request.want_shut_down) return BrokerState::shutdown_now;

        const bool caught_up = request.current_metadata_offset >= session.registration_offset;
        // A controlled shutdown cannot be cancelled. Only the next incarnation may lead again.
        const bool wanted = !request.want_fence || is_last_active_broker(broker.id);
        const bool may_serve = wanted && !broker.in_controlled_shutdown;
        return may_serve && caught_up ? BrokerState::unfenced : BrokerState::fenced;
    }

    if (!broker.in_controlled_shutdown) {
        if (request.want_fence && !is_irreplaceable(broker))
            return request.want_shut_down ? BrokerState::shutdown_now : BrokerState::fenced;
        if (!request.want_shut_down) return BrokerState::unfenced;
        return leads_any_partition(image_, broker.id) ? BrokerState::controlled_shutdown
                                                      : BrokerState::shutdown_now;
    }

    // The records up to here moved its leaderships. It may stop when all active brokers have seen them.
    if (!session.shutdown_offset) session.shutdown_offset = image_.last_offset().value;
    if (leads_any_partition(image_, broker.id)) return BrokerState::controlled_shutdown;
    return *session.shutdown_offset <= lowest_active_offset() ? BrokerState::shutdown_now
                                                              : BrokerState::controlled_shutdown;
}

Decision<wire::BrokerHeartbeatResponse> ControllerCore::heartbeat(const wire::BrokerHeartbeatRequest& request,
                                                                  base::Instant now) {
    Decision<wire::BrokerHeartbeatResponse> decision;
    if (const auto ok = check_broker_epoch(request.broker_id, request.broker_epoch); !ok) {
        decision.response.error_code = static_cast<std::int16_t>(ok.error().code);
        decision.reason = ok.error().detail;
        return decision;
    }

    const BrokerRegistration& broker = *image_.broker(BrokerId(request.broker_id));
    Session& session = sessions_[broker.id];
    extend_session(session, now);
    session.metadata_offset = request.current_metadata_offset;

    const BrokerState next = next_state(broker, session, request);
    if (next == BrokerState::fenced || next == BrokerState::shutdown_now) {
        if (!broker.fenced) {
            fence(broker, decision.records);
            decision.reason = next == BrokerState::fenced ? "it asked to be fenced" : "it is shutting down";
        }
    } else if (next == BrokerState::unfenced && broker.fenced) {
        BrokerRegistrationChangeRecord r = change_of(broker);
        r.fenced = -1;
        decision.records.push_back(versioned(std::move(r)));
        change_partitions({.arriving = broker.id}, decision.records);
        decision.reason = "it has caught up";
    } else if (next == BrokerState::controlled_shutdown && !broker.in_controlled_shutdown) {
        BrokerRegistrationChangeRecord r = change_of(broker);
        r.in_controlled_shutdown = 1;
        decision.records.push_back(versioned(std::move(r)));
        change_partitions({.leaving = broker.id}, decision.records);
        decision.reason = "it asked to shut down";
    }

    session.logs.clear();
    for (const ReplicaLogInfo& log : request.leaderless_logs)
        session.logs.try_emplace({log.topic_id, log.partition_index}, log);
    if (next == BrokerState::unfenced)
        recover_partitions(session, {.arriving = broker.id}, now, decision.records);
    if (request.cordoned_log_dirs) append_cordoned(broker, *request.cordoned_log_dirs, decision.records);

    decision.response.is_caught_up = request.current_metadata_offset >= session.registration_offset;
    decision.response.is_fenced = next == BrokerState::fenced || next == BrokerState::shutdown_now;
    decision.response.should_shut_down = next == BrokerState::shutdown_now;
    return decision;
}

Decision<wire::UnregisterBrokerResponse>
ControllerCore::unregister_broker(const wire::UnregisterBrokerRequest& request) {
    Decision<wire::UnregisterBrokerResponse> decision;
    const BrokerRegistration* broker = image_.broker(BrokerId(request.broker_id));
    if (broker == nullptr) {
        decision.response.error_code = static_cast<std::int16_t>(ErrorCode::broker_id_not_registered);
        decision.response.error_message =
            fmt::format("Broker ID {} is not currently registered", request.broker_id);
        return decision;
    }

    // Its data cannot be trusted if it returns, so treat this as an unclean shutdown.
    if (image_.feature_level(elr_feature) > 0)
        change_partitions({.unclean_shutdown = broker->id}, decision.records);
    else
        change_partitions({.leaving = broker->id}, decision.records);
    append_config_owner(image_, *broker, decision.records);

    UnregisterBrokerRecord r;
    r.broker_id = broker->id.value;
    r.broker_epoch = broker->epoch;
    decision.records.push_back(versioned(std::move(r)));
    return decision;
}

std::optional<Decision<TickResult>> ControllerCore::tick(base::Instant now) {
    if (auto fenced = fence_expired_broker(now)) return fenced;
    auto balanced = balance_leaders(now);
    if (balanced.records.empty()) return std::nullopt;
    return balanced;
}

/// Fences at most one broker. Partition changes are computed from the image, so those of a second broker
/// would put the first one back into the ISRs that they share.
std::optional<Decision<TickResult>> ControllerCore::fence_expired_broker(base::Instant now) {
    const auto due = next_session_end();
    if (!due || now < *due) return std::nullopt;

    if (now > *due + session_timeout_ / 2) {
        for (auto& [id, session] : sessions_) session.deadline = now + session_timeout_;
        return std::nullopt;
    }

    for (const auto& [id, session] : sessions_) {
        const BrokerRegistration* broker = image_.broker(id);
        if (broker == nullptr || broker->fenced || now < session.deadline) continue;

        Decision<TickResult> decision;
        decision.response.fenced = id;
        decision.response.session = session_timeout_;
        if (session.lost) decision.response.cause = TickResult::Cause::connection_lost;
        decision.reason = session.lost ? "its connection was lost and it did not reconnect"
                                       : "no heartbeat within the session timeout";
        fence(*broker, decision.records);
        return decision;
    }

    return std::nullopt;
}

std::optional<base::Instant> ControllerCore::next_deadline() const {
    const auto session = next_session_end();
    if (!session || !next_balance_) return session ? session : next_balance_;
    return std::min(*session, *next_balance_);
}

std::optional<base::Instant> ControllerCore::next_session_end() const {
    std::optional<base::Instant> next;
    for (const auto& [id, session] : sessions_) {
        const BrokerRegistration* broker = image_.broker(id);
        if (broker == nullptr || broker->fenced) continue;
        if (!next || session.deadline < *next) next = session.deadline;
    }
    return next;
}

} // namespace metadata
