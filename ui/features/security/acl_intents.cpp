#include "ui/features/security/acl_intents.h"

#include "api/acl_text.h"
#include "api/events/security_events.h"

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

} // namespace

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
