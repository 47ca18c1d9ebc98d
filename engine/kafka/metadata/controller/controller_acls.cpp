// Handles CreateAcls and DeleteAcls.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/wire/acl_codes.h"

#include <fmt/format.h>

namespace metadata {
namespace {

/// The limit per request, as in Kafka.
constexpr std::size_t max_acl_changes = 10'000;

AccessControlEntryRecord acl_record(const wire::CreateAclsRequest::AclCreation& requested) {
    AccessControlEntryRecord acl;
    acl.resource_type = requested.resource_type;
    acl.resource_name = requested.resource_name;
    acl.pattern_type = requested.resource_pattern_type;
    acl.principal = requested.principal;
    acl.host = requested.host;
    acl.operation = requested.operation;
    acl.permission_type = requested.permission_type;
    return acl;
}

wire::DeleteAclsResponse::DeleteAclsMatchingAcl deleted_acl(const AccessControlEntryRecord& acl) {
    wire::DeleteAclsResponse::DeleteAclsMatchingAcl deleted;
    deleted.resource_type = acl.resource_type;
    deleted.resource_name = acl.resource_name;
    deleted.pattern_type = acl.pattern_type;
    deleted.principal = acl.principal;
    deleted.host = acl.host;
    deleted.operation = acl.operation;
    deleted.permission_type = acl.permission_type;
    return deleted;
}

template <class Entry>
void set_acl_error(Entry& entry, const base::Error& error) {
    entry.error_code = static_cast<std::int16_t>(error.code);
    entry.error_message = error.detail;
}

/// Finds the ACLs that match the filters of one DeleteAcls request, with a limit on the total work.
class AclMatcher {
public:
    using Acls = std::vector<const AccessControlEntryRecord*>;

    explicit AclMatcher(const AclTable& table) : table_(table) { budget_ += std::ssize(table.by_id()); }

    /// Returns an empty result once the work limit is exceeded.
    Acls matching(const AclFilter& filter) {
        Acls found;
        for (const AccessControlEntryRecord* acl : candidates(filter)) {
            if (--budget_ < 0) return {};
            if (!filter.matches(*acl)) continue;

            found.push_back(acl);
            budget_ -= match_cost + std::ssize(acl->resource_name) / 8 + std::ssize(acl->principal) / 8 +
                       std::ssize(acl->host) / 8;
        }

        return found;
    }
    bool exceeded() const { return budget_ < 0; }

private:
    /// A match is copied into the response, which costs about as much as this many comparisons.
    static constexpr std::int64_t match_cost = 16;

    AclTable::Range candidates(const AclFilter& filter) const {
        if (!filter.name || static_cast<wire::PatternType>(filter.pattern_type) == wire::PatternType::match)
            return table_.all();
        if (static_cast<wire::ResourceType>(filter.resource_type) == wire::ResourceType::any)
            return table_.find(*filter.name);
        if (!filter.principal) return table_.find(*filter.name, filter.resource_type);
        return table_.find(*filter.name, filter.resource_type, *filter.principal);
    }

    const AclTable& table_;
    std::int64_t budget_ = 500'000; ///< The remaining number of comparisons.
};

} // namespace

Decision<wire::CreateAclsResponse> ControllerCore::create_acls(const wire::CreateAclsRequest& request) {
    Decision<wire::CreateAclsResponse> decision;
    AclTable created;

    for (const auto& requested : request.creations) {
        auto& result = decision.response.results.emplace_back();
        AccessControlEntryRecord acl = acl_record(requested);
        if (const auto checked = check_acl(acl); !checked) {
            set_acl_error(result, checked.error());
            continue;
        }
        if (image_.acls().has_equal_acl(acl) || created.has_equal_acl(acl)) continue; // A duplicate succeeds.

        do acl.id = base::Uuid::random(rng_);
        while (image_.acls().by_id().contains(acl.id));
        created.put(acl);
    }

    if (created.by_id().size() > max_acl_changes) {
        const base::Error error(kafka::ErrorCode::policy_violation,
                                fmt::format("Cannot create more than {} ACLs at once.", max_acl_changes));
        for (auto& result : decision.response.results) set_acl_error(result, error);
        return decision;
    }

    for (const auto& [id, acl] : created.by_id()) decision.records.push_back(versioned(acl));
    return decision;
}

Decision<wire::DeleteAclsResponse> ControllerCore::delete_acls(const wire::DeleteAclsRequest& request) {
    Decision<wire::DeleteAclsResponse> decision;
    std::set<base::Uuid> to_delete;
    AclMatcher matcher(image_.acls());

    for (const auto& requested : request.filters) {
        auto& result = decision.response.filter_results.emplace_back();
        const AclFilter filter(requested);
        if (const auto checked = filter.check(); !checked) {
            set_acl_error(result, checked.error());
            continue;
        }

        for (const AccessControlEntryRecord* acl : matcher.matching(filter)) {
            result.matching_acls.push_back(deleted_acl(*acl));
            to_delete.insert(acl->id);
        }
    }

    if (to_delete.size() > max_acl_changes || matcher.exceeded()) {
        const base::Error error(
            kafka::ErrorCode::invalid_request,
            to_delete.size() > max_acl_changes
                ? fmt::format("Cannot remove more than {} acls in a single delete operation.",
                              max_acl_changes)
                : "The filters cover too many ACLs. Send fewer filters per request.");
        for (auto& result : decision.response.filter_results) {
            set_acl_error(result, error);
            result.matching_acls.clear();
        }
        return decision;
    }

    for (const base::Uuid& id : to_delete) {
        RemoveAccessControlEntryRecord record;
        record.id = id;
        decision.records.push_back(versioned(std::move(record)));
    }
    return decision;
}

} // namespace metadata
