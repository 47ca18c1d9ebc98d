#include "kafka/client/admin/acls.h"

#include "kafka/client/admin_call.h"
#include "kafka/wire/messages/admin/acls.h"

namespace client {
namespace {

template <class Kind>
std::int8_t filter_code(const std::optional<Kind>& kind) {
    return static_cast<std::int8_t>(kind.value_or(Kind::any));
}

template <class Filter>
void fill_acl_filter(Filter& filter, const AclQuery& query) {
    filter.resource_type_filter = filter_code(query.resource);
    filter.resource_name_filter = query.name;
    filter.pattern_type_filter = filter_code(query.pattern);
    filter.principal_filter = query.principal;
    filter.host_filter = query.host;
    filter.operation = filter_code(query.operation);
    filter.permission_type = filter_code(query.permission);
}

/// `resource` and `entry` may be the same object.
template <class Resource, class Entry>
Acl acl_of(const Resource& resource, const Entry& entry) {
    Acl acl;
    acl.resource = static_cast<wire::ResourceType>(resource.resource_type);
    acl.name = resource.resource_name;
    acl.pattern = static_cast<wire::PatternType>(resource.pattern_type);
    acl.principal = entry.principal;
    acl.host = entry.host;
    acl.operation = static_cast<wire::AclOperation>(entry.operation);
    acl.permission = static_cast<wire::AclPermission>(entry.permission_type);
    return acl;
}

} // namespace

Awaitable<base::Result<std::vector<Acl>>> describe_acls(const ClusterClient& cluster, AclQuery query,
                                                        std::optional<std::int32_t> broker) {
    const auto state = cluster.state();
    wire::DescribeAclsRequest request;
    fill_acl_filter(request, query);

    const auto error_of = [](const wire::DescribeAclsResponse& response, bool) {
        return response.error_code == 0 ? no_error()
                                        : broker_error(response.error_code, response.error_message);
    };
    const auto done = co_await call_with_retries<wire::DescribeAclsResponse>(state, request, error_of,
                                                                             base::Duration(), broker);
    if (!done) co_return done.error();

    std::vector<Acl> acls;
    for (const auto& resource : done->resources)
        for (const auto& entry : resource.acls) acls.push_back(acl_of(resource, entry));
    co_return acls;
}

Awaitable<base::Result<>> create_acls(const ClusterClient& cluster, std::vector<Acl> acls) {
    const auto state = cluster.state();

    wire::CreateAclsRequest request;
    for (const Acl& acl : acls) {
        auto& creation = request.creations.emplace_back();
        creation.resource_type = static_cast<std::int8_t>(acl.resource);
        creation.resource_name = acl.name;
        creation.resource_pattern_type = static_cast<std::int8_t>(acl.pattern);
        creation.principal = acl.principal;
        creation.host = acl.host;
        creation.operation = static_cast<std::int8_t>(acl.operation);
        creation.permission_type = static_cast<std::int8_t>(acl.permission);
    }

    const auto error_of = [count = acls.size()](const wire::CreateAclsResponse& response, bool) {
        if (response.results.size() != count) return missing_in_response("the ACLs");
        for (const auto& result : response.results)
            if (result.error_code != 0) return broker_error(result.error_code, result.error_message);
        return no_error();
    };

    const auto done =
        co_await call_with_retries<wire::CreateAclsResponse>(state, request, error_of, base::Duration());
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<std::vector<Acl>>> delete_acls(const ClusterClient& cluster, AclQuery query) {
    const auto state = cluster.state();
    wire::DeleteAclsRequest request;
    fill_acl_filter(request.filters.emplace_back(), query);

    const auto error_of = [](const wire::DeleteAclsResponse& response, bool) {
        return first_error(response.filter_results, "the ACLs");
    };
    const auto done =
        co_await call_with_retries<wire::DeleteAclsResponse>(state, request, error_of, base::Duration());
    if (!done) co_return done.error();

    std::vector<Acl> acls;
    for (const auto& result : done->filter_results) {
        for (const auto& deleted : result.matching_acls) {
            if (deleted.error_code != 0) co_return broker_error(deleted.error_code, deleted.error_message);
            acls.push_back(acl_of(deleted, deleted));
        }
    }
    co_return acls;
}

} // namespace client
