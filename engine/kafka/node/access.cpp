#include "kafka/node/access.h"

#include "api/rows/listener_names.h"
#include "base/log.h"
#include "base/topics/foreign_topics.h"
#include "base/topics/service_topics.h"
#include "kafka/iam/cluster_access.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/wire/api_table.h"

#include <fmt/format.h>

namespace node {
namespace {

security::Authorizer::Settings settings_of(const Config& config) {
    security::Authorizer::Settings settings;
    const metadata::ClusterImage none;
    const auto layers = metadata::config_layers(none, config.id, config.settings);
    settings.allow_without_acl = metadata::broker_boolean("allow.everyone.if.no.acl.found", layers);
    const auto users = config.settings.find("super.users");
    if (users != config.settings.end()) settings.super_users = security::parse_super_users(users->second);
    return settings;
}

security::Acl acl_of(const metadata::AccessControlEntryRecord& record) {
    return {static_cast<wire::ResourceType>(record.resource_type),
            record.resource_name,
            static_cast<wire::PatternType>(record.pattern_type),
            record.principal,
            record.host,
            static_cast<wire::AclOperation>(record.operation),
            static_cast<wire::AclPermission>(record.permission_type)};
}

api::ResourcePattern to_api_pattern(wire::ResourceType type, std::string name, wire::PatternType pattern) {
    return {static_cast<api::ResourceKind>(type), std::move(name), static_cast<api::PatternKind>(pattern)};
}

/// Builds a grant or denial event with the operation, the resource and the deciding ACL.
template <class Decision>
Decision make_access_event(const Request& request, wire::AclOperation operation, wire::ResourceType type,
                           std::string_view name, const security::Verdict& verdict) {
    Decision event;
    if (const wire::ApiInfo* api = wire::api_info(request.key())) event.api = api->name;
    event.operation = static_cast<api::Operation>(operation);
    event.resource = to_api_pattern(type, std::string(name), wire::PatternType::literal);

    if (const security::Acl* acl = verdict.acl) {
        event.acl = {to_api_pattern(acl->resource, acl->name, acl->pattern), acl->principal, acl->host,
                     static_cast<api::Operation>(acl->operation), verdict.allowed};
    }
    return event;
}

void explain_by_policies(const iam::ClusterAccess& access, const base::Caller& caller, base::TimestampMs now,
                         api::AccessRefused& event) {
    const auto type = static_cast<wire::ResourceType>(event.resource->kind);
    const iam::ClusterAction* action =
        iam::action_for(type, static_cast<wire::AclOperation>(*event.operation));

    event.listener = api::ListenerKind::iam;
    event.cause = api::RefusalCause::policy_denies;
    event.detail = "no IAM action corresponds to this operation";
    if (!action) return;

    const iam::Decision decided = access.decide(caller, *action, event.resource->name, now);
    event.detail =
        fmt::format("{} on {}", action->name, iam::resource_arn(access.arn, type, event.resource->name));
    if (decided.denied)
        event.detail += fmt::format(" ({})", decided.deciding_statement);
    else
        event.cause = api::RefusalCause::policy_missing;
}

bool is_restricted(const base::ServiceTopic& entry, wire::AclOperation operation, wire::ResourceType type) {
    if (type != wire::ResourceType::topic && !entry.is_prefix) return false;
    if (operation == wire::AclOperation::read) return entry.is_confidential;
    return operation != wire::AclOperation::describe && operation != wire::AclOperation::describe_configs;
}

/// The services other than Connect and SQL run inside Riparium, and so connect as the owner.
bool is_owner_or_service(net::PeerKind peer, base::TopicService service) {
    return peer == net::PeerKind::owner ||
           (peer == net::PeerKind::connect_worker && service == base::TopicService::connect) ||
           (peer == net::PeerKind::sql_server && service == base::TopicService::sql);
}

/// Other products use the names of these services too.
bool has_shared_names(base::TopicService service) {
    return service == base::TopicService::schema_registry || service == base::TopicService::sql;
}

std::string_view reserved_name_advice(base::TopicService service) {
    switch (service) {
    case base::TopicService::schema_registry:
        return "Give the other registry another topic (kafkastore.topic). Or turn Riparium's registry off "
               "and "
               "delete _schemas with its schemas, so that the other registry can create it.";
    case base::TopicService::sql:
        return "Give each SQL service its own ksql.service.id.";
    case base::TopicService::connect:
        return "Choose another name.";
    default:
        return "Run the command where the cluster runs, or add the client's principal to super.users.";
    }
}

} // namespace

kafka::ErrorCode authorization_error_for(wire::ResourceType type) {
    switch (type) {
    case wire::ResourceType::topic:
        return kafka::ErrorCode::topic_authorization_failed;
    case wire::ResourceType::group:
        return kafka::ErrorCode::group_authorization_failed;
    case wire::ResourceType::transactional_id:
        return kafka::ErrorCode::transactional_id_authorization_failed;
    case wire::ResourceType::delegation_token:
    case wire::ResourceType::user:
        return kafka::ErrorCode::delegation_token_authorization_failed;
    default:
        return kafka::ErrorCode::cluster_authorization_failed;
    }
}

AccessControl::AccessControl(const Config& config, const base::Clock& clock, Refusals& refusals,
                             Grants& grants, CurrentImage image)
    : authorizer_(settings_of(config)), account_(config.account), clock_(clock), refusals_(refusals),
      grants_(grants), image_(std::move(image)), reserved_names_(config.reserved_names),
      allows_all_(authorizer_.open()) {}

void AccessControl::apply_acls(const metadata::ClusterImage& image, const std::set<base::Uuid>& changed) {
    if (changed.empty()) return;

    const auto& acls = image.acls().by_id();
    for (const base::Uuid& id : changed) {
        const auto found = acls.find(id);
        if (found == acls.end())
            authorizer_.remove(id);
        else
            authorizer_.put(id, acl_of(found->second));
    }

    allows_all_ = authorizer_.open();
}

void AccessControl::clear_acls() {
    authorizer_.clear();
    allows_all_ = authorizer_.open();
}

bool AccessControl::is_serverless(const Request& request) const {
    return is_by_iam(request.caller()) && account_->access()->serverless;
}

bool AccessControl::allows(const base::Caller& caller, Operation operation, wire::ResourceType type,
                           std::string_view name) const {
    if (!is_by_iam(caller)) return authorizer_.decide(caller, operation, type, name).allowed;
    const iam::ClusterAction* action = iam::action_for(type, operation);
    return action && account_->access()->decide(caller, *action, name, clock_.wall_ms()).allowed;
}

std::int32_t AccessControl::operations(const Request& request, wire::ResourceType type,
                                       std::string_view name) const {
    if (!is_by_iam(request.caller())) return authorizer_.operations(request.caller(), type, name);
    std::int32_t bits = 0;
    for (const iam::ClusterAction& action : iam::cluster_actions()) {
        if (action.resource == type && action.operation != Operation::unknown &&
            allows(request.caller(), action.operation, type, name))
            bits |= 1 << static_cast<int>(action.operation);
    }
    return bits;
}

kafka::ErrorCode AccessControl::decide(const Request& request, Operation operation, wire::ResourceType type,
                                       std::string_view name) {
    const base::Caller& caller = request.caller();
    const security::Verdict verdict = is_by_iam(caller)
                                          ? security::Verdict{allows(caller, operation, type, name)}
                                          : authorizer_.decide(caller, operation, type, name);
    if (verdict.allowed) {
        const auto action_key = static_cast<std::size_t>(request.key()) << 16U |
                                static_cast<std::size_t>(type) << 8U | static_cast<std::size_t>(operation);
        if (grants_.should_report(caller, action_key, name)) {
            grants_.publish(caller,
                            make_access_event<api::AccessGranted>(request, operation, type, name, verdict));
        }
        return kafka::ErrorCode::none;
    }

    if (!request.count_denial()) return authorization_error_for(type);

    auto event = make_access_event<api::AccessRefused>(request, operation, type, name, verdict);
    event.cause = verdict.acl ? api::RefusalCause::acl_denies : api::RefusalCause::acl_missing;

    // Clients stop at Describe, so they never meet a DENY ACL for the records, which an ALLOW ACL cannot
    // undo.
    if (!verdict.acl && operation == Operation::describe && type == wire::ResourceType::topic) {
        for (const Operation later : {Operation::read, Operation::write}) {
            if (authorizer_.decide(caller, later, type, name).acl) {
                event.detail =
                    later == Operation::read ? "an ACL also denies Read" : "an ACL also denies Write";
            }
        }
    }
    if (is_by_iam(caller)) explain_by_policies(*account_->access(), caller, clock_.wall_ms(), event);

    report_denial(request, std::move(event));
    return authorization_error_for(type);
}

bool AccessControl::is_trusted_by(base::TopicService service, const Request& request) const {
    if (is_owner_or_service(request.peer(), service)) return true;

    // A super user already has every right in the cluster, but a connector would give it the owner's machine.
    const security::Verdict verdict = authorizer_.decide(request.caller(), Operation::all,
                                                         wire::ResourceType::cluster, wire::cluster_resource);
    return service != base::TopicService::connect && verdict.reason == security::DecisionReason::super_user;
}

bool AccessControl::creates_foreign_topic(const Request& request, std::string_view name) const {
    const base::ServiceTopic* entry = base::find_service_topic(name);
    return entry && !is_trusted_by(entry->service, request);
}

bool AccessControl::may_use_service_name(base::TopicService service, const Request& request,
                                         wire::ResourceType type, std::string_view name) const {
    const net::PeerKind peer = request.peer();
    if (peer == net::PeerKind::owner) return true;
    if (!has_shared_names(service) || !base::is_service_topic(name)) return is_trusted_by(service, request);

    // A helper must not act on foreign records, even if it is a super user.
    const bool is_helper = peer != net::PeerKind::stranger && peer != net::PeerKind::proxy;
    const metadata::TopicInfo* topic = type == wire::ResourceType::topic ? image_().topic(name) : nullptr;
    if (topic && base::is_foreign_topic(topic->id)) return !is_helper;

    if (is_trusted_by(service, request)) return true;
    return !topic && !is_helper && reserved_names_->is_free(service, name, image_());
}

kafka::ErrorCode AccessControl::check_reserved_name(const Request& request, Operation operation,
                                                    wire::ResourceType type, std::string_view name) {
    // A topic such as ".schemas" would collide with the service's, which then could not be created.
    const base::ServiceTopic* entry =
        operation == Operation::create ? base::find_service_topic(metadata::unify_collision_characters(name))
                                       : base::find_service_topic(name);
    if (!entry || !is_restricted(*entry, operation, type) ||
        may_use_service_name(entry->service, request, type, name))
        return kafka::ErrorCode::none;

    if (logged_services_.insert(entry->service).second) {
        base::log::warn("cluster", "A client at {} was denied {}{}, which is reserved for a service. {}",
                        request.caller().host, entry->name, entry->is_prefix ? "*" : "",
                        reserved_name_advice(entry->service));
    }

    if (request.count_denial()) {
        auto event = make_access_event<api::AccessRefused>(request, operation, type, name, {});
        event.cause = api::RefusalCause::acl_denies;
        event.detail = "the name is reserved for one of Riparium's services and the cluster's owner";
        report_denial(request, std::move(event));
    }

    return authorization_error_for(type);
}

void AccessControl::report_denial(const Request& request, api::AccessRefused event) {
    const base::Caller& caller = request.caller();
    if (!request.forwarded()) event.listener = api::listener_kind(request.connection().listener());
    event.host = caller.host;
    event.process = request.connection().peer_process.value_or(0);
    event.client_id = request.header().client_id.value_or("");
    event.principal = caller.principal.text();
    refusals_.publish(std::move(event));
}

kafka::ErrorCode AccessControl::authorize_producer_id(const Request& request) {
    // IAM cannot search policies for some writable topic. As on MSK, WriteData must cover every topic.
    const base::Caller& caller = request.caller();
    const bool writes = is_by_iam(caller) ? allows(caller, Operation::write, wire::ResourceType::topic, "*")
                                          : authorizer_.allows_any_resource(caller, Operation::write,
                                                                            wire::ResourceType::topic);
    if (writes || is_allowed_on_cluster(request, Operation::idempotent_write)) return kafka::ErrorCode::none;
    return authorize_cluster(request, Operation::idempotent_write);
}

} // namespace node
