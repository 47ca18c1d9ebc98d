#pragma once
// Authorization on one node: its copy of the ACLs from the metadata log, and the checks that handlers make.
// With no ACLs and allow.everyone.if.no.acl.found, a check costs one comparison. IAM principals are
// authorized by IAM policies instead. Neither opens a service topic (decision 0182). Thread: the node's loop.
// Source: Apache Kafka's AuthHelper.

#include "kafka/metadata/image.h"
#include "kafka/node/grants.h"
#include "kafka/node/node.h"
#include "kafka/node/refusals.h"
#include "kafka/node/request.h"
#include "kafka/security/authorizer.h"

#include <algorithm>
#include <functional>
#include <vector>

namespace node {

class AccessControl {
public:
    using Operation = wire::AclOperation;
    using CurrentImage = std::function<const metadata::ClusterImage&()>;

    /// `refusals` and `grants` receive the decisions and must outlive this object.
    AccessControl(const Config& config, const base::Clock& clock, Refusals& refusals, Grants& grants,
                  CurrentImage image);

    /// Applies the ACLs that have `changed` in `image` since the last call.
    void apply_acls(const metadata::ClusterImage& image, const std::set<base::Uuid>& changed);
    /// Clears all ACLs before the image is rebuilt. Pass the new ones to apply_acls().
    void clear_acls();
    const security::Authorizer& authorizer() const { return authorizer_; }

    // These return NONE or the authorization error, and report denials. REQUIRES: `request` has no response
    // yet.
    kafka::ErrorCode authorize_topic(const Request& request, Operation operation, std::string_view name) {
        return authorize(request, operation, wire::ResourceType::topic, name);
    }
    kafka::ErrorCode authorize_group(const Request& request, Operation operation, std::string_view id) {
        return authorize(request, operation, wire::ResourceType::group, id);
    }
    kafka::ErrorCode authorize_transactional_id(const Request& request, Operation operation,
                                                std::string_view id) {
        return authorize(request, operation, wire::ResourceType::transactional_id, id);
    }
    kafka::ErrorCode authorize_user(const Request& request, Operation operation, std::string_view principal) {
        return authorize(request, operation, wire::ResourceType::user, principal);
    }
    kafka::ErrorCode authorize_cluster(const Request& request, Operation operation) {
        return authorize(request, operation, wire::ResourceType::cluster, wire::cluster_resource);
    }
    /// An idempotent producer needs no separate permission if it may write to some topic (KIP-679).
    kafka::ErrorCode authorize_producer_id(const Request& request);

    /// Applies only the rule for service topics. Call it where a permission on the cluster, or
    /// allows_everything(), replaces authorize_topic() for an operation that reads or changes a topic.
    kafka::ErrorCode authorize_service_topic(const Request& request, Operation operation,
                                             std::string_view name) {
        return check_reserved_name(request, operation, wire::ResourceType::topic, name);
    }
    /// Whether a topic that this caller creates must be marked as foreign (decision 0182).
    bool creates_foreign_topic(const Request& request, std::string_view name) const;

    /// Checks without reporting a denial. Use it to filter results, or where another permission may suffice.
    bool is_allowed(const Request& request, Operation operation, wire::ResourceType type,
                    std::string_view name) const {
        return allows_everything(request) || allows(request.caller(), operation, type, name);
    }
    bool is_allowed_on_topic(const Request& request, Operation operation, std::string_view name) const {
        return is_allowed(request, operation, wire::ResourceType::topic, name);
    }
    bool is_allowed_on_cluster(const Request& request, Operation operation) const {
        return is_allowed(request, operation, wire::ResourceType::cluster, wire::cluster_resource);
    }
    /// Like is_allowed(), for a decision that is made after the request has been answered.
    bool allows(const base::Caller& caller, Operation operation, wire::ResourceType type,
                std::string_view name) const;
    /// Whether the caller is currently allowed everything, apart from service topics.
    bool allows_everything(const Request& request) const {
        return allows_all_ && !is_by_iam(request.caller());
    }
    /// Whether the cluster is MSK Serverless and the caller is an IAM client.
    bool is_serverless(const Request& request) const;
    const Account& account() const { return *account_; }
    /// Returns the authorized operations, one bit per operation code.
    std::int32_t operations(const Request& request, wire::ResourceType type, std::string_view name) const;

private:
    static bool is_by_iam(const base::Caller& caller) { return caller.principal.type == "IAM"; }
    kafka::ErrorCode authorize(const Request& request, Operation operation, wire::ResourceType type,
                               std::string_view name) {
        const kafka::ErrorCode code = check_reserved_name(request, operation, type, name);
        return code != kafka::ErrorCode::none || allows_everything(request)
                   ? code
                   : decide(request, operation, type, name);
    }
    kafka::ErrorCode check_reserved_name(const Request& request, Operation operation, wire::ResourceType type,
                                         std::string_view name);
    bool is_trusted_by(base::TopicService service, const Request& request) const;
    bool may_use_service_name(base::TopicService service, const Request& request, wire::ResourceType type,
                              std::string_view name) const;
    void report_denial(const Request& request, api::AccessRefused event);
    kafka::ErrorCode decide(const Request& request, Operation operation, wire::ResourceType type,
                            std::string_view name);

    security::Authorizer authorizer_;
    std::shared_ptr<const Account> account_;
    const base::Clock& clock_;
    Refusals& refusals_;
    Grants& grants_;
    CurrentImage image_;
    std::shared_ptr<const ReservedNames> reserved_names_;
    std::set<base::TopicService> logged_services_; ///< The log explains only the first denial for each.
    bool allows_all_;
};

/// Returns the authorization error code for this resource type.
kafka::ErrorCode authorization_error_for(wire::ResourceType type);

/// Removes the items for which `allowed` is false and returns them in order.
template <class Item, class Allowed>
std::vector<Item> extract_denied(std::vector<Item>& items, Allowed allowed) {
    std::vector<Item> refused, rest;
    for (Item& item : items) (allowed(item) ? rest : refused).push_back(std::move(item));
    items = std::move(rest);
    return refused;
}

} // namespace node
