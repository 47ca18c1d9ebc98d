#include "session/contexts/permission_check.h"

#include "kafka/wire/messages/admin/acls.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/metadata.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace contexts {
namespace {

/// A broker silently omits what the principal may not see. It reports a denial only for a named resource, and
/// it checks the permission before the existence.
constexpr const char* made_up_name = "riparium-connection-test";
constexpr auto permission_timeout = std::chrono::seconds(4);
constexpr std::int8_t topic_resource = 2, broker_resource = 4;

enum class Permission { allowed, denied, unknown };

Permission permission_of(std::int16_t error_code) {
    const auto code = static_cast<kafka::ErrorCode>(error_code);
    const bool denied = code == kafka::ErrorCode::cluster_authorization_failed ||
                        code == kafka::ErrorCode::topic_authorization_failed ||
                        code == kafka::ErrorCode::group_authorization_failed;
    return denied ? Permission::denied : Permission::allowed;
}

class PermissionProbe {
public:
    PermissionProbe(client::Probe& probe, client::Connection& connection)
        : probe_(probe), connection_(connection) {}

    /// DescribeAcls needs Describe on the cluster, and unlike DescribeCluster it reports a denial.
    Permission cluster() {
        constexpr std::int8_t any = 1;
        wire::DescribeAclsRequest request;
        request.resource_type_filter = topic_resource;
        request.resource_name_filter = made_up_name;
        request.operation = request.permission_type = any;
        wire::DescribeAclsResponse response;
        return call(request, response) ? permission_of(response.error_code) : Permission::unknown;
    }

    Permission topics() {
        wire::MetadataRequest request;
        request.allow_auto_topic_creation = false;

        wire::MetadataResponse all, named;
        if (!call(request, all)) return Permission::unknown;

        for (const auto& topic : all.topics) {
            if (topic.name && topic.name->size() < 256 && (visible_topic_.empty() || !topic.is_internal))
                visible_topic_ = *topic.name;
        }
        if (!all.topics.empty()) return Permission::allowed;

        request.topics.emplace().emplace_back().name = made_up_name;
        return call(request, named) && !named.topics.empty() ? permission_of(named.topics[0].error_code)
                                                             : Permission::unknown;
    }

    Permission groups() {
        wire::ListGroupsResponse listed;
        if (call(wire::ListGroupsRequest(), listed) && !listed.groups.empty()) return Permission::allowed;
        wire::DescribeGroupsRequest request;
        request.groups.emplace_back(made_up_name);
        wire::DescribeGroupsResponse response;
        return call(request, response) && !response.groups.empty()
                   ? permission_of(response.groups[0].error_code)
                   : Permission::unknown;
    }

    Permission broker_configs() { return configs(broker_resource, ""); }
    /// REQUIRES: topics() was called.
    Permission topic_configs() {
        return configs(topic_resource, visible_topic_.empty() ? made_up_name : visible_topic_);
    }

private:
    bool call(const wire::Message& request, wire::Message& response) {
        return probe_.call(connection_, request, response, permission_timeout).has_value();
    }

    Permission configs(std::int8_t type, const std::string& name) {
        wire::DescribeConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resource_type = type;
        resource.resource_name = name;
        resource.configuration_keys.emplace(1, "compression.type");

        wire::DescribeConfigsResponse response;
        return call(request, response) && !response.results.empty()
                   ? permission_of(response.results[0].error_code)
                   : Permission::unknown;
    }

    client::Probe& probe_;
    client::Connection& connection_;
    std::string visible_topic_;
};

struct PermissionFinding {
    Permission permission;
    const char* what;
    const char* acl;
};

} // namespace

api::ConnectionStepResult check_permissions(client::Probe& probe, client::Connection& connection) {
    PermissionProbe may(probe, connection);
    const PermissionFinding findings[] = {
        {may.cluster(), "the cluster", "Describe on the cluster"},
        {may.topics(), "topics", "Describe on the topics"},
        {may.groups(), "consumer groups", "Describe on the groups"},
        {may.broker_configs(), "broker configurations", "DescribeConfigs on the cluster"},
        {may.topic_configs(), "topic configurations", "DescribeConfigs on the topics"}};

    std::map<Permission, std::vector<std::string_view>> subjects;
    std::vector<std::string_view> missing_acls;
    for (const PermissionFinding& finding : findings) {
        subjects[finding.permission].push_back(finding.what);
        if (finding.permission == Permission::denied) missing_acls.push_back(finding.acl);
    }

    api::ConnectionStepResult result{api::ConnectionStep::authorization, api::StepOutcome::passed, "", "", 0};
    const auto mention = [&](Permission permission, std::string_view start) {
        if (subjects.contains(permission)) {
            result.detail += fmt::format("{}{} {}.", result.detail.empty() ? "" : " ", start,
                                         fmt::join(subjects[permission], ", "));
        }
    };

    mention(Permission::denied, "You are not authorized to describe");
    mention(Permission::allowed, "You may describe");
    mention(Permission::unknown, "The broker did not answer whether you may describe");

    if (!missing_acls.empty()) {
        result.outcome =
            subjects.contains(Permission::allowed) ? api::StepOutcome::warning : api::StepOutcome::failed;
        result.fix =
            fmt::format("Ask the cluster's operator for these ACLs, or the matching IAM actions: {}.",
                        fmt::join(missing_acls, "; "));
    } else if (subjects.contains(Permission::unknown)) {
        result.outcome = api::StepOutcome::warning;
        result.fix = "Run the test again. If the result stays, the cluster does not support these requests.";
    }

    return result;
}

} // namespace contexts
