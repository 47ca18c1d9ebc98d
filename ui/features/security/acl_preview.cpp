#include "ui/features/security/acl_preview.h"

#include "api/acl_text.h"
#include "api/analysis/internal.h"
#include "ui/core/models/security_text.h"
#include "ui/core/panes/page_parts.h"

#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

AclPreview::AclPreview(ClusterContext& cluster, std::optional<std::vector<api::Acl>> known, QWidget* parent)
    : QWidget(parent), cluster_(cluster), existing_(std::move(known)) {
    QVBoxLayout* column = beginColumn(this);
    column->addWidget(list_ = makeNote({}, this));
    column->addWidget(warning_ = makeNote({}, this, style::Text::body, style::Tone::warning));
    column->addWidget(keepOthersAccess_ = new QCheckBox(tr("Keep access for all other principals"), this));
    // Other clients may have changed the ACLs.
    cluster.bridge().submit(api::DescribeAcls{}, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::AclsResponse>()) existing_ = result->acls;
        refresh();
    });
}

void AclPreview::setAcls(std::vector<api::Acl> acls) {
    planned_ = std::move(acls);
    refresh();
}

std::vector<api::Acl> AclPreview::acls() const {
    std::vector<api::Acl> all = planned_;
    if (keepOthersAccess_->isChecked())
        for (const api::ResourcePattern& resource : newlyRestricted())
            all.push_back({resource, "User:*", "*", api::Operation::all, true});
    return all;
}

QString AclPreview::problem() const {
    for (const api::Acl& acl : planned_) switch (api::lint_acl(acl)) {
        case api::AclLintWarning::principal_type:
            return tr("The principal must start with “User:” (case-sensitive).");
        case api::AclLintWarning::space_in_subject:
            return tr("A certificate subject must not have spaces after its commas.");
        case api::AclLintWarning::host_not_an_address:
            return tr("The host must be one IP address. Set ranges on the Network tab.");
        case api::AclLintWarning::star_in_name:
            return tr("* is not a wildcard within a name. Use an ACL with a prefixed name.");
        case api::AclLintWarning::none:
            break;
        }
    return {};
}

std::vector<api::ResourcePattern> AclPreview::newlyRestricted() const {
    std::vector<api::ResourcePattern> closed;
    if (!existing_ || !cluster_.bridge().cluster().security.open_without_acl) return closed;
    for (const api::Acl& acl : planned_) {
        const bool ruled = std::ranges::any_of(
            *existing_, [&](const api::Acl& other) { return covers(other.resource, acl.resource); });
        if (!ruled && std::ranges::find(closed, acl.resource) == closed.end()) closed.push_back(acl.resource);
    }
    return closed;
}

void AclPreview::refresh() {
    QStringList lines, open;
    for (const api::Acl& acl : planned_) lines << u"• "_s + aclText(acl);
    setOptionalText(list_, lines.join(u'\n'));
    bool opensMore = false;
    for (const api::ResourcePattern& resource : newlyRestricted()) {
        open << resourceText(resource);
        for (const api::Acl& other : *existing_) opensMore |= covers(resource, other.resource);
    }
    warning_->setText(tr("There is no ACL for %1, so all clients have access. After the first ACL, only "
                         "allowed principals do.")
                          .arg(open.join(u", "_s)));
    for (QWidget* part : QWidgetList{warning_, keepOthersAccess_}) part->setVisible(!open.isEmpty());
    if (opensMore) keepOthersAccess_->setChecked(false);
    enableUnless(keepOthersAccess_,
                 opensMore ? tr("Some matching resources have ACLs. This would open them to all principals.")
                           : QString());
}

QStringList aclTopicSuggestions(const SessionBridge& bridge) {
    QStringList topics;
    for (const auto& [key, row] : bridge.topics())
        if (!api::is_internal_topic(key.name)) topics << qt(key.name);
    return topics;
}

} // namespace ui
