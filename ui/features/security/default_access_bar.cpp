#include "ui/features/security/default_access_bar.h"

#include "api/commands/config_commands.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/widgets/banner.h"

namespace ui {

using namespace Qt::StringLiterals;

DefaultAccessBar::DefaultAccessBar(ClusterContext& cluster, Banner& banner, QWidget* parent)
    : QWidget(parent), cluster_(cluster), banner_(banner) {
    deny_ = new QCheckBox(tr("Deny by default"), this);
    deny_->setObjectName(u"denyByDefault"_s);
    explanation_ = new QLabel(this);
    explanation_->setWordWrap(true);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(12);
    row->addWidget(deny_);
    row->addWidget(explanation_, 1);

    connect(deny_, &QCheckBox::clicked, this, [this](bool deny) {
        refresh(); // The box shows what the brokers enforce, not what was requested.
        confirm(deny);
    });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &DefaultAccessBar::refresh);
    refresh();
}

void DefaultAccessBar::refresh() {
    const api::ClusterRow& row = cluster_.bridge().cluster();
    const bool open = row.security.open_without_acl;
    deny_->setChecked(!open);

    if (row.outdated.empty() && std::exchange(restartPending_, false)) {
        banner_.showMessage(Banner::Kind::info, open ? tr("Access is now allowed by default.")
                                                     : tr("Access is now denied by default."));
    }

    explanation_->setText(
        open ? tr("Every client can use any topic, group or transactional ID that has no ACL.")
             : tr("Only super users can use a resource that has no ACL."));
    style::styleLabel(explanation_, style::Text::caption, open ? style::Tone::warning : style::Tone::muted);

    QString reason = securityDisabledReason(cluster_, &api::SecurityCapabilities::acls);
    if (reason.isEmpty() && (applying_ || row.maintenance)) reason = tr("A rolling restart is in progress.");
    enableUnless(deny_, reason,
                 tr("Sets allow.everyone.if.no.acl.found to false. IAM clients are not affected."));
}

void DefaultAccessBar::confirm(bool deny) {
    const QString effect =
        deny ? tr("Clients lose access to every topic, group and transactional ID that no ACL allows them to "
                  "use. Consumers also need an ACL for their group.")
             : tr("Every client gains full access to all resources that have no ACL.");
    confirmAction(cluster_, this, deny ? tr("Deny access by default?") : tr("Allow access by default?"),
                  effect + u' ' + tr("The change is applied by a rolling restart."), tr("Apply and restart"),
                  DialogFrame::primary, [this, deny] { apply(deny); });
}

void DefaultAccessBar::apply(bool deny) {
    api::AlterConfig command{{api::ConfigResource::all_brokers, ""}};
    command.changes["allow.everyone.if.no.acl.found"] = deny ? "false" : "true";

    applying_ = true;
    banner_.progress(tr("Restarting the nodes one at a time…"));
    refresh();

    cluster_.bridge().submit(std::move(command), this, [this, deny](const api::ResponseBody& response) {
        applying_ = false;
        restartPending_ = !cluster_.bridge().cluster().outdated.empty();

        if (const auto* failed = response.get_if<api::Failed>()) {
            banner_.showMessage(Banner::Kind::bad, failureMessage(*failed));
        } else {
            banner_.showMessage(Banner::Kind::info, deny ? tr("Access is now denied by default.")
                                                         : tr("Access is now allowed by default."));
        }
        refresh();
    });
}

} // namespace ui
