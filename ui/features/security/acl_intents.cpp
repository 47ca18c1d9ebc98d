#include "ui/features/security/acl_intents.h"

#include "api/acl_text.h"
#include "api/events/security_events.h"

#include <algorithm>
#include <initializer_list>

namespace ui {
namespace {

using api::Operation;
using api::PatternKind;
using api::ResourceKind;
using api::ResourcePattern;

struct AclListBuilder {
    const std::string& principal;
    std::vector<api::Acl> acls{};

    void allow(const ResourcePattern& resource, std::initializer_list<Operation> operations) {
        for (const Operation operation : operations)
            acls.push_back({resource, principal, "*", operation, true});
    }
};

/// Adds what a denial tells about its client. Returns false if neither a producer nor a consumer needs the
/// request.
bool learnAccess(Access& access, const api::AccessRefused& denial) {
    constexpr std::string_view lookups[] = {"Metadata", "FindCoordinator", "OffsetFetch", "ListOffsets"};
    if (denial.cause != api::RefusalCause::acl_missing || !denial.resource) return false;

    const bool reads = denial.operation == Operation::read;
    const bool writes =
        denial.operation == Operation::write || denial.operation == Operation::idempotent_write;
    const bool looksUp =
        denial.operation == Operation::describe && std::ranges::count(lookups, denial.api) > 0;
    if (!reads && !writes && !looksUp) return false;

    const ResourceKind kind = denial.resource->kind;
    if (kind == ResourceKind::topic) access.topic = denial.resource->name;
    if (kind == ResourceKind::group) access.group = denial.resource->name;
    if (kind == ResourceKind::transactional_id) access.transactionalId = denial.resource->name;

    if (reads || kind == ResourceKind::group || denial.api == "ListOffsets")
        access.intent = ClientRole::consume;
    if (writes || kind == ResourceKind::transactional_id) access.intent = ClientRole::produce;
    return true;
}

} // namespace

std::optional<Access> accessToAllow(const api::AccessRefused& refused,
                                    const std::vector<api::AccessRefused>& denials,
                                    const std::string& group) {
    Access access{.intent = group.empty() ? ClientRole::produce : ClientRole::consume,
                  .principal = refused.principal,
                  .group = group};
    for (const api::AccessRefused& other : denials) {
        const bool isSameClient = other.principal == refused.principal &&
                                  other.client_id == refused.client_id && other.process == refused.process;
        if (isSameClient) learnAccess(access, other);
    }

    // The chosen denial comes last, so that it decides.
    if (!learnAccess(access, refused)) return std::nullopt;
    return access;
}

std::vector<api::Acl> aclsFor(const Access& access) {
    AclListBuilder rules{access.principal};
    const ResourcePattern topic{ResourceKind::topic, access.topic,
                                access.topicIsPrefix ? PatternKind::prefixed : PatternKind::literal};
    const auto own = [&](ResourceKind kind) {
        return ResourcePattern{kind, access.applicationId, PatternKind::prefixed};
    };

    switch (access.intent) {
    case ClientRole::produce:
        rules.allow(topic, {Operation::write, Operation::describe});
        if (!access.transactionalId.empty()) {
            rules.allow({ResourceKind::transactional_id, access.transactionalId, PatternKind::literal},
                        {Operation::write, Operation::describe});
        }
        break;
    case ClientRole::consume:
        rules.allow(topic, {Operation::read, Operation::describe});
        rules.allow({ResourceKind::group, access.group, PatternKind::literal}, {Operation::read});
        break;
    case ClientRole::streams:
        rules.allow(topic, {Operation::read, Operation::write, Operation::describe});
        rules.allow(own(ResourceKind::topic), {Operation::all});
        rules.allow(own(ResourceKind::group), {Operation::all});
        rules.allow(own(ResourceKind::transactional_id), {Operation::all});
        break;
    case ClientRole::administer:
        for (const ResourceKind kind :
             {ResourceKind::topic, ResourceKind::group, ResourceKind::transactional_id})
            rules.allow({kind, "*", PatternKind::literal}, {Operation::all});
        rules.allow({ResourceKind::cluster, std::string(api::cluster_resource), PatternKind::literal},
                    {Operation::all});
        break;
    }

    return std::move(rules.acls);
}

std::vector<api::Acl> aclsToAllow(const api::AccessRefused& refused) {
    if (refused.cause != api::RefusalCause::acl_missing || !refused.operation || !refused.resource) return {};
    return {{*refused.resource, refused.principal, "*", *refused.operation, true}};
}

} // namespace ui
