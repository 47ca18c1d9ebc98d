#include "ui/features/security/listeners_tab.h"

#include "analysis/text/problem_text.h"
#include "api/rows/layout.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/drafts.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/security/listener_form.h"

#include <QSettings>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

QString ruleText(api::ListenerRule rule) {
    switch (rule) {
    case api::ListenerRule::nothing_open:
        return ListenersTab::tr("Enable at least one listener, or clients cannot connect.");
    case api::ListenerRule::network_needs_authentication:
        return ListenersTab::tr(
            "Network access requires SCRAM over TLS, IAM or required client certificates.");
    case api::ListenerRule::login_needs_in_cluster_tls:
        return ListenersTab::tr("SCRAM, IAM and client certificates require inter-broker TLS.");
    case api::ListenerRule::public_access_excludes_unauthenticated:
        return ListenersTab::tr("Public access requires authentication on every listener.");
    case api::ListenerRule::public_access_needs_deny_by_default:
        return ListenersTab::tr("Public access with SCRAM or client certificates requires “Deny by default”. "
                                "Turn it on in the ACLs tab.");
    case api::ListenerRule::no_login_without_encryption:
        return ListenersTab::tr("SCRAM requires TLS.");
    case api::ListenerRule::certificates_need_tls_listener:
        return ListenersTab::tr("Client certificates require the TLS listener. Enable it.");
    }
    return {};
}

ListenersTab::ListenersTab(ClusterContext& cluster, QWidget* parent) : QWidget(parent), cluster_(cluster) {
    banner_ = new Banner(this);
    form_ = new ListenerForm(this);
    connect(form_, &ListenerForm::changed, this, [this] {
        pendingPlan_ = form_->plan();
        refresh();
    });

    auto* scroll = new QScrollArea(this);
    QVBoxLayout* content = beginScrolling(scroll);
    content->setContentsMargins(0, 0, 0, 0);
    content->addWidget(form_, 1, Qt::AlignTop);

    QVBoxLayout* column = beginTab(this);
    column->addWidget(banner_);
    column->addWidget(scroll, 1);
    column->addWidget(buildRules()); // Outside the scroll area, so Apply stays visible.

    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ListenersTab::refresh);
    Drafts::of(cluster_).registerEditor(
        this, u"listeners"_s, [this] { return pendingPlan_; },
        [this](const auto& plan) { pendingPlan_ = plan; });
    refresh();
}

QWidget* ListenersTab::buildRules() {
    auto* whole = new Card(this);

    enforceMskRules_ = new QCheckBox(tr("Enforce MSK's rules"), whole);
    enforceMskRules_->setObjectName(u"onlyAsMsk"_s);
    enforceMskRules_->setChecked(QSettings().value("listeners/as_msk"_L1, true).toBool());
    enforceMskRules_->setToolTip(
        tr("Allow only settings that Amazon MSK supports. Clear this to try any combination."));
    connect(enforceMskRules_, &QCheckBox::toggled, this, [this](bool on) {
        QSettings().setValue("listeners/as_msk"_L1, on);
        refresh();
    });

    fixForMsk_ = makeButton(tr("Fix for MSK"), "asMskHasIt", this, [this] {
        pendingPlan_ = api::nearest_msk_plan(form_->plan());
        refresh();
    });
    fixForMsk_->setToolTip(tr("Make the smallest change that MSK accepts"));

    discard_ = makeButton(tr("Discard"), "discardListeners", this, [this] {
        pendingPlan_.reset();
        refresh();
    });
    apply_ = makePrimaryButton(tr("Apply"), "applyListeners", this, [this] { apply(form_->plan(), true); });

    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    texts->addWidget(rules_ = makeNote({}, whole));
    texts->addWidget(impactLabel_ = makeNote({}, whole));
    whole->body()->addLayout(texts);
    whole->body()->addLayout(lineOf({enforceMskRules_}, {fixForMsk_, discard_, apply_}));
    return whole;
}

QString ListenersTab::consequence() const {
    const api::ListenerPlan& before = cluster_.bridge().cluster().security.plan;
    const api::ListenerPlan& after = form_->plan();
    if (const api::ClusterRow& row = cluster_.bridge().cluster(); after == before && !row.outdated.empty()) {
        return tr("The last change is incomplete. Still on the old settings: %1.")
            .arg(translated(api::outdated_text(row)));
    }
    if (after == before) return tr("Enable or disable listeners to control how clients connect.");

    QStringList closed;
    for (const api::ListenerKind kind : api::listener_kinds)
        if (before.is_open(kind) && !after.is_open(kind)) closed << listenerTitle(kind);

    QString message = !cluster_.isRunning() ? tr("The change takes effect at the next start.")
                      : cluster_.layout().broker_count() == 1
                          ? tr("The broker restarts, and clients wait until it is back.")
                          : tr("A rolling restart follows. Clients keep using the other brokers.");
    if (!closed.isEmpty()) {
        message +=
            u' ' +
            tr("Clients that use %1 will be disconnected. Update them first (see Client configuration).")
                .arg(closed.join(u", "_s));
    }
    return message;
}

void ListenersTab::refresh() {
    const api::SecurityRow& row = cluster_.bridge().cluster().security;
    if (pendingPlan_ == row.plan) pendingPlan_.reset();
    form_->set(row, pendingPlan_.value_or(row.plan));

    QString reason = securityDisabledReason(cluster_, &api::SecurityCapabilities::listeners);
    if (reason.isEmpty() && cluster_.bridge().cluster().maintenance)
        reason = tr("A rolling restart is in progress.");
    form_->setReason(reason);

    const std::vector<api::ListenerRule> broken =
        api::violated_listener_rules(form_->plan(), row.open_without_acl);
    QStringList lines;
    for (const api::ListenerRule rule : broken) lines << u"• "_s + ruleText(rule);

    const bool impossible =
        !broken.empty() && broken.front() <= api::ListenerRule::network_needs_authentication;
    const bool forbidden = impossible || (enforceMskRules_->isChecked() && !broken.empty());
    const bool changes = pendingPlan_.has_value();

    rules_->setText(broken.empty() ? tr("MSK supports these settings.")
                                   : tr("MSK does not allow this:") + u'\n' + lines.join(u'\n'));
    style::styleLabel(rules_, style::Text::body,
                      broken.empty()         ? style::Tone::ok
                      : forbidden && changes ? style::Tone::warning
                                             : style::Tone::muted);
    fixForMsk_->setVisible(api::nearest_msk_plan(form_->plan()) != form_->plan() && reason.isEmpty());

    impactLabel_->setText(reason.isEmpty() ? consequence() : reason);
    discard_->setVisible(changes);
    enableUnless(apply_, !reason.isEmpty()                                           ? reason
                         : applying_                                                 ? tr("Applying…")
                         : !changes && !cluster_.bridge().cluster().outdated.empty() ? QString()
                         : !changes                                                  ? tr("No changes.")
                         : impossible ? ruleText(broken.front())
                         : forbidden  ? tr("MSK does not allow this: see above.")
                                      : QString());
    showProgress();
}

void ListenersTab::showProgress() {
    const auto& maintenance = cluster_.bridge().cluster().maintenance;
    if (!applying_ || !maintenance) return;
    if (api::local_node(maintenance->broker).kind == api::NodeKind::controller)
        return banner_->progress(tr("Restarting controller %1").arg(maintenance->broker));

    banner_->progress(tr("Restarting broker %1 with the new listeners (%2 of %3)")
                          .arg(maintenance->broker)
                          .arg(std::min(maintenance->done + 1, maintenance->total))
                          .arg(maintenance->total));
}

void ListenersTab::apply(const api::ListenerPlan& plan, bool offerBack) {
    const api::ListenerPlan before = cluster_.bridge().cluster().security.plan;

    applying_ = true;
    banner_->progress(tr("Updating listeners…"));
    refresh();

    cluster_.bridge().submit(api::SwitchListeners{plan}, this,
                             [this, before, offerBack](const api::ResponseBody& response) {
                                 applying_ = false;
                                 if (const auto* failed = response.get_if<api::Failed>()) {
                                     banner_->showMessage(Banner::Kind::bad, failureMessage(*failed));
                                 } else {
                                     pendingPlan_.reset();
                                     banner_->showMessage(Banner::Kind::info, tr("Listeners updated."),
                                                          offerBack ? tr("Revert") : QString(),
                                                          [this, before] { apply(before, false); });
                                 }

                                 refresh();
                             });
}

} // namespace ui
