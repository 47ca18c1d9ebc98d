#pragma once
// The cluster's ACLs, indexed by id and by content, and the filters that select them. Any thread. Source:
// KIP-290; Apache Kafka's AclControlManager and AclBindingFilter.

#include "base/result.h"
#include "kafka/metadata/records/security_records.h"
#include "kafka/wire/messages/admin/acls.h"

#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>

namespace metadata {

class ClusterImage;

class AclTable {
public:
    AclTable() = default;
    AclTable(AclTable&&) = default;
    AclTable& operator=(AclTable&&) = default;
    AclTable(const AclTable&) = delete; // by_content_ points into by_id_.
    AclTable& operator=(const AclTable&) = delete;

    void put(const AccessControlEntryRecord& acl);
    void remove(const base::Uuid& id);
    const std::map<base::Uuid, AccessControlEntryRecord>& by_id() const { return by_id_; }
    /// Whether an equal ACL exists, ignoring the id.
    bool has_equal_acl(const AccessControlEntryRecord& acl) const { return by_content_.contains(&acl); }

    struct ByContent {
        bool operator()(const AccessControlEntryRecord* a, const AccessControlEntryRecord* b) const;
    };
    using Index = std::multiset<const AccessControlEntryRecord*, ByContent>;
    using Range = std::ranges::subrange<Index::const_iterator>;

    Range all() const { return {by_content_.begin(), by_content_.end()}; }
    /// These take logarithmic time. `name` is that of the ACL's pattern, whether literal or prefixed.
    Range find(const std::string& name) const;
    Range find(const std::string& name, std::int8_t resource_type) const;
    Range find(const std::string& name, std::int8_t resource_type, const std::string& principal) const;
    bool has_allow_acl(const std::string& principal) const { return allow_counts_.contains(principal); }

private:
    /// Returns the first ACL that is not ordered before these values.
    Index::const_iterator lower_bound(std::string name, std::int8_t resource_type = INT8_MIN,
                                      std::string principal = {}) const;

    std::map<base::Uuid, AccessControlEntryRecord> by_id_;
    Index by_content_;                                ///< Ordered by name, resource type and principal.
    std::map<std::string, std::size_t> allow_counts_; ///< By principal. No count is 0.
};

/// A filter of DescribeAcls or DeleteAcls. An unset name, principal or host matches any value.
struct AclFilter {
    std::int8_t resource_type = 0, pattern_type = 0, operation = 0, permission = 0;
    std::optional<std::string> name, principal, host;

    explicit AclFilter(const wire::DescribeAclsRequest& source);
    explicit AclFilter(const wire::DeleteAclsRequest::DeleteAclsFilter& source);
    /// Returns INVALID_REQUEST if an enum field has an unknown value.
    base::Result<> check() const;
    bool matches(const AccessControlEntryRecord& acl) const;
};

/// Validates a new ACL. Error: INVALID_REQUEST with the reason.
base::Result<> check_acl(const AccessControlEntryRecord& acl);

/// Returns the matching ACLs, grouped by resource.
wire::DescribeAclsResponse describe_acls(const ClusterImage& image, const wire::DescribeAclsRequest& request);

} // namespace metadata
