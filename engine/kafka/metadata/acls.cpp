#include "kafka/metadata/acls.h"

#include "kafka/metadata/image.h"
#include "kafka/wire/acl_codes.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace metadata {
namespace {

using wire::AclOperation;
using wire::AclPermission;
using wire::PatternType;
using wire::ResourceType;

auto acl_content(const AccessControlEntryRecord& acl) {
    return std::tie(acl.resource_name, acl.resource_type, acl.principal, acl.pattern_type, acl.host,
                    acl.operation, acl.permission_type);
}

bool is_allow_acl(const AccessControlEntryRecord& acl) {
    return static_cast<AclPermission>(acl.permission_type) == AclPermission::allow;
}

base::Error bad_acl(std::string why) {
    return {kafka::ErrorCode::invalid_request, std::move(why)};
}

template <class Kind>
bool is_known(std::int8_t number, Kind last) {
    return number > static_cast<std::int8_t>(Kind::unknown) && number <= static_cast<std::int8_t>(last);
}
/// Whether the value is valid in an ACL. `unknown` and `any` are not.
template <class Kind>
bool is_concrete_acl_value(std::int8_t number, Kind last) {
    return is_known(number, last) && number != static_cast<std::int8_t>(Kind::any);
}

template <class Kind>
bool field_matches(std::int8_t wanted, std::int8_t number) {
    return wanted == static_cast<std::int8_t>(Kind::any) || wanted == number;
}
bool field_matches(const std::optional<std::string>& wanted, const std::string& text) {
    return !wanted || *wanted == text;
}

/// The MATCH pattern type selects every ACL that applies to the name: literal, wildcard and prefixed.
bool acl_name_matches(const AclFilter& filter, const AccessControlEntryRecord& acl) {
    if (!filter.name) return true;
    if (*filter.name == acl.resource_name) return true;
    if (static_cast<PatternType>(filter.pattern_type) != PatternType::match) return false;
    return static_cast<PatternType>(acl.pattern_type) == PatternType::prefixed
               ? filter.name->starts_with(acl.resource_name)
               : acl.resource_name == wire::acl_wildcard;
}

} // namespace

bool AclTable::ByContent::operator()(const AccessControlEntryRecord* a,
                                     const AccessControlEntryRecord* b) const {
    return acl_content(*a) < acl_content(*b);
}

void AclTable::put(const AccessControlEntryRecord& acl) {
    remove(acl.id);
    by_content_.insert(&by_id_.emplace(acl.id, acl).first->second);
    if (is_allow_acl(acl)) ++allow_counts_[acl.principal];
}

void AclTable::remove(const base::Uuid& id) {
    const auto found = by_id_.find(id);
    if (found == by_id_.end()) return;
    const auto [first, last] = by_content_.equal_range(&found->second);
    by_content_.erase(std::find(first, last, &found->second));

    const std::string& principal = found->second.principal;
    if (is_allow_acl(found->second) && --allow_counts_[principal] == 0) allow_counts_.erase(principal);
    by_id_.erase(found);
}

AclTable::Index::const_iterator AclTable::lower_bound(std::string name, std::int8_t resource_type,
                                                      std::string principal) const {
    AccessControlEntryRecord first;
    first.resource_name = std::move(name);
    first.resource_type = resource_type;
    first.principal = std::move(principal);
    first.pattern_type = first.operation = first.permission_type = INT8_MIN;
    return by_content_.lower_bound(&first);
}

// A string's successor is that string with a zero byte.

AclTable::Range AclTable::find(const std::string& name) const {
    return {lower_bound(name), lower_bound(name + '\0')};
}

AclTable::Range AclTable::find(const std::string& name, std::int8_t resource_type) const {
    if (resource_type == INT8_MAX) return {lower_bound(name, resource_type), lower_bound(name + '\0')};
    return {lower_bound(name, resource_type), lower_bound(name, static_cast<std::int8_t>(resource_type + 1))};
}

AclTable::Range AclTable::find(const std::string& name, std::int8_t resource_type,
                               const std::string& principal) const {
    return {lower_bound(name, resource_type, principal), lower_bound(name, resource_type, principal + '\0')};
}

AclFilter::AclFilter(const wire::DescribeAclsRequest& source)
    : resource_type(source.resource_type_filter), pattern_type(source.pattern_type_filter),
      operation(source.operation), permission(source.permission_type), name(source.resource_name_filter),
      principal(source.principal_filter), host(source.host_filter) {}

AclFilter::AclFilter(const wire::DeleteAclsRequest::DeleteAclsFilter& source)
    : resource_type(source.resource_type_filter), pattern_type(source.pattern_type_filter),
      operation(source.operation), permission(source.permission_type), name(source.resource_name_filter),
      principal(source.principal_filter), host(source.host_filter) {}

base::Result<> AclFilter::check() const {
    if (!is_known(resource_type, ResourceType::user) || !is_known(pattern_type, PatternType::prefixed))
        return bad_acl("Unknown patternFilter.");
    if (!is_known(operation, AclOperation::two_phase_commit) || !is_known(permission, AclPermission::allow))
        return bad_acl("Unknown entryFilter.");
    return {};
}

bool AclFilter::matches(const AccessControlEntryRecord& acl) const {
    const bool any_pattern = static_cast<PatternType>(pattern_type) == PatternType::match ||
                             field_matches<PatternType>(pattern_type, acl.pattern_type);
    return any_pattern && field_matches<ResourceType>(resource_type, acl.resource_type) &&
           acl_name_matches(*this, acl) && field_matches(principal, acl.principal) &&
           field_matches(host, acl.host) && field_matches<AclOperation>(operation, acl.operation) &&
           field_matches<AclPermission>(permission, acl.permission_type);
}

base::Result<> check_acl(const AccessControlEntryRecord& acl) {
    if (!is_concrete_acl_value(acl.resource_type, ResourceType::user))
        return bad_acl(fmt::format("Invalid resourceType {}", acl.resource_type));
    const auto pattern = static_cast<PatternType>(acl.pattern_type);
    if (pattern != PatternType::literal && pattern != PatternType::prefixed)
        return bad_acl(fmt::format("Invalid patternType {}", acl.pattern_type));
    if (!is_concrete_acl_value(acl.operation, AclOperation::two_phase_commit))
        return bad_acl(fmt::format("Invalid operation {}", acl.operation));
    if (!is_concrete_acl_value(acl.permission_type, AclPermission::allow))
        return bad_acl(fmt::format("Invalid permissionType {}", acl.permission_type));

    if (acl.resource_name.empty()) return bad_acl("Invalid empty resource name");
    const bool of_cluster = static_cast<ResourceType>(acl.resource_type) == ResourceType::cluster;
    if (of_cluster && acl.resource_name != wire::cluster_resource) {
        return bad_acl(
            fmt::format("The only valid name for the CLUSTER resource is {}", wire::cluster_resource));
    }

    if (acl.principal.find(':') == std::string::npos) {
        return bad_acl(fmt::format("Could not parse principal from `{}` (no colon is present separating the "
                                   "principal type from the principal name)",
                                   acl.principal));
    }
    return {};
}

wire::DescribeAclsResponse describe_acls(const ClusterImage& image,
                                         const wire::DescribeAclsRequest& request) {
    using Resource = wire::DescribeAclsResponse::DescribeAclsResource;
    wire::DescribeAclsResponse response;
    const AclFilter filter(request);
    if (const auto checked = filter.check(); !checked) {
        response.error_code = static_cast<std::int16_t>(checked.error().code);
        response.error_message = checked.error().detail;
        return response;
    }

    std::map<std::tuple<std::int8_t, std::string, std::int8_t>, Resource> resources;
    for (const auto& [id, acl] : image.acls().by_id()) {
        if (!filter.matches(acl)) continue;

        Resource& resource = resources[{acl.resource_type, acl.resource_name, acl.pattern_type}];
        auto& description = resource.acls.emplace_back();
        description.principal = acl.principal;
        description.host = acl.host;
        description.operation = acl.operation;
        description.permission_type = acl.permission_type;
    }

    for (auto& [key, resource] : resources) {
        std::tie(resource.resource_type, resource.resource_name, resource.pattern_type) = key;
        response.resources.push_back(std::move(resource));
    }
    return response;
}

} // namespace metadata
