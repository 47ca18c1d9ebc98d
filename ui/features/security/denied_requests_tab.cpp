#include "ui/features/security/denied_requests_tab.h"

#include "analysis/text/denial_text.h"
#include "ui/core/bridge/health.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"

#include <QClipboard>
#include <QGuiApplication>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class DeniedRequestColumn { lastSeen, client, reason, count };

} // namespace

QuickFix quickFixFor(const api::AccessRefused& refused) {
    using Cause = api::RefusalCause;
    switch (refused.cause) {
    case Cause::address_blocked:
        return QuickFix::allow_address;
    case Cause::too_many_connections:
    case Cause::too_slow:
    case Cause::security_group:
    case Cause::certificate_not_yet_valid:
    case Cause::no_common_tls:
        return QuickFix::none;
    case Cause::certificate_missing:
    case Cause::certificate_unknown_ca:
    case Cause::certificate_expired:
    case Cause::certificate_revoked:
    case Cause::certificate_invalid:
        return QuickFix::issue_certificate;
    case Cause::broker_expired:
    case Cause::broker_address_wrong:
        return QuickFix::show_certificates;
    case Cause::user_unknown:
        return QuickFix::add_user;
    case Cause::password_wrong:
        return QuickFix::set_password;
    case Cause::iam_refused:
    case Cause::policy_missing:
    case Cause::policy_denies:
        return QuickFix::show_identities;
    case Cause::acl_missing:
        return refused.operation && refused.resource ? QuickFix::add_rule : QuickFix::none;
    case Cause::acl_denies:
        return refused.acl ? QuickFix::remove_rule : QuickFix::none;
    default:
        return QuickFix::configuration;
    }
}

namespace {

QString quickFixLabel(QuickFix fix) {
    switch (fix) {
    case QuickFix::none:
        break;
    case QuickFix::configuration:
        return DeniedRequestsTab::tr("Client configuration…");
    case QuickFix::add_user:
        return DeniedRequestsTab::tr("Add this user…");
    case QuickFix::set_password:
        return DeniedRequestsTab::tr("Set a new password…");
    case QuickFix::issue_certificate:
        return DeniedRequestsTab::tr("Issue a certificate…");
    case QuickFix::show_certificates:
        return DeniedRequestsTab::tr("Show certificates");
    case QuickFix::show_identities:
        return DeniedRequestsTab::tr("Show IAM");
    case QuickFix::add_rule:
        return DeniedRequestsTab::tr("Add ACL…");
    case QuickFix::remove_rule:
        return DeniedRequestsTab::tr("Remove ACL");
    case QuickFix::allow_address:
        return DeniedRequestsTab::tr("Allow this address…");
    }
    return {};
}

} // namespace

DeniedRequestsTab::DeniedRequestsTab(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster), refusals_(cluster.bridge()) {
    list_ = new TableCard(u"denied-requests"_s, tr("Denied requests"),
                          {{DeniedRequestColumn::lastSeen, tr("Last seen")},
                           {DeniedRequestColumn::client, tr("Client")},
                           {DeniedRequestColumn::reason, tr("Reason")},
                           {DeniedRequestColumn::count, tr("Count"), true}},
                          this);
    list_->empty().offer(u"check"_s, tr("No denied requests"),
                         tr("Failed TLS handshakes, failed logins and unauthorized requests appear here "
                            "with their cause and a fix."));
    buildDetail();
    beginTab(this)->addWidget(makeSplitter(Qt::Vertical, list_, 3, detail_, 2));

    connect(list_, &TableCard::selectionChanged, this, &DeniedRequestsTab::refreshDetail);
    connect(&list_->table(), &DataTable::copyRequested, this, [this] {
        if (const Refusal* it = refusals_.find(list_->key().name())) {
            QGuiApplication::clipboard()->setText(u"%1 %2\n%3"_s.arg(
                it->key, summaryLabel_->text(), translated(api::denial_remedy(it->event))));
        }
    });
    connect(&refusals_, &Refusals::changed, this, &DeniedRequestsTab::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &DeniedRequestsTab::refreshDetail);
    refreshTimer_.setInterval(5000);
    connect(&refreshTimer_, &QTimer::timeout, this, [this] {
        if (isVisible()) refresh();
    });
    refreshTimer_.start();
    refresh();
}

void DeniedRequestsTab::buildDetail() {
    detail_ = new DetailPane(this);
    detail_->setHeading(tr("How to fix"));

    quickFix_ = makePrimaryButton({}, "quickFix", this, [this] {
        const Refusal* it = refusals_.find(list_->key().name());
        if (!it) return;

        const api::AccessRefused event = it->event; // Copied, because the list may change.
        emit quickFixRequested(quickFixFor(event), event);
    });

    detail_->addActions(
        {makeLinkButton(tr("Clear the list"), "clearRefusals", this, [this] { refusals_.clear(); }),
         quickFix_});

    for (QLabel** label : {&messageLabel_, &fixLabel_, &summaryLabel_}) {
        *label = new QLabel(detail_);
        (*label)->setWordWrap(true);
        (*label)->setMinimumWidth(1); // Clients can send arbitrarily long names.
        (*label)->setTextInteractionFlags(Qt::TextSelectableByMouse);
        detail_->body()->addWidget(*label);
    }

    style::styleLabel(fixLabel_, style::Text::strong);
    style::styleLabel(summaryLabel_, style::Text::caption, style::Tone::muted);
    detail_->body()->addStretch(1);
}

void DeniedRequestsTab::selectClient(const std::string& id) {
    refresh();
    const Refusal* latest = nullptr;
    for (const Refusal& it : refusals_.all())
        if (it.event.client_id == id && (!latest || it.lastMs > latest->lastMs)) latest = &it;
    if (latest) list_->select(latest->key);
}

std::optional<Access> DeniedRequestsTab::neededAccess(const api::AccessRefused& refused) const {
    std::vector<api::AccessRefused> denials;
    for (const Refusal& it : refusals_.all()) denials.push_back(it.event);

    std::string group;
    for (const api::Client& client : Health::of(cluster_.bridge()).clients()) {
        const api::ClientName& name = client.name;
        const bool isSame = name.id == refused.client_id && name.principal == refused.principal &&
                            name.process == refused.process;
        if (isSame && !client.groups.empty()) group = client.groups.front();
    }

    return accessToAllow(refused, denials, group);
}

void DeniedRequestsTab::refresh() {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    std::vector<Line> lines;
    for (const Refusal& it : refusals_.all()) {
        Line line(it.key);
        line[DeniedRequestColumn::lastSeen] = {format::relativeTime(it.lastMs, now), -it.lastMs,
                                               format::absoluteTime(it.lastMs)};
        line[DeniedRequestColumn::client] = {
            translated(api::denied_client_text(it.event)).remove(QLatin1StringView("assumed-role/")),
            {},
            translated(api::denied_client_text(it.event))};
        line[DeniedRequestColumn::reason] = {it.key, {}, it.key};
        line[DeniedRequestColumn::count] = {format::number(it.times), it.times,
                                            tr("Since %1").arg(format::absoluteTime(it.firstMs))};
        lines.push_back(std::move(line));
    }

    std::ranges::sort(lines, {}, &Line::key);

    // Keep the newest entry selected, unless the mouse is over the tab.
    const bool follows =
        list_->table().currentRow() <= 0 && std::ssize(lines) > list_->count() && !underMouse();
    list_->set(std::move(lines));
    if (follows || !isVisible()) list_->table().clearSelection();
    list_->ensureSelection();

    refreshDetail();
    emit countChanged();
}

QString DeniedRequestsTab::disabledReason(QuickFix fix) const {
    using Abilities = api::SecurityCapabilities;
    switch (fix) {
    case QuickFix::add_user:
    case QuickFix::set_password:
        return securityDisabledReason(cluster_, &Abilities::users);
    case QuickFix::show_certificates:
    case QuickFix::issue_certificate:
        return securityDisabledReason(cluster_, &Abilities::certificates);
    case QuickFix::add_rule:
    case QuickFix::remove_rule:
        return securityDisabledReason(cluster_, &Abilities::acls);
    case QuickFix::allow_address:
        return securityDisabledReason(cluster_, &Abilities::network_rules);
    case QuickFix::configuration:
        return cluster_.isRunning() ? QString()
                                    : tr("Start the cluster first. It has addresses only while running.");
    case QuickFix::show_identities:
    case QuickFix::none:
        break;
    }
    return {};
}

void DeniedRequestsTab::refreshDetail() {
    const Refusal* it = refusals_.find(list_->key().name());
    detail_->setVisible(it != nullptr);
    if (!it) return;

    const api::AccessRefused& event = it->event;
    messageLabel_->setText(it->key + u'.');
    fixLabel_->setText(translated(api::denial_remedy(event)));

    QStringList summaryParts;
    // A controller does not know the broker and the listener through which a forwarded request came.
    if (!cluster_.bridge().controllers().contains({event.broker}))
        summaryParts << tr("broker %1").arg(event.broker) << listenerTitle(event.listener);
    summaryParts << tr("from %1").arg(qt(event.host));
    if (!event.client_id.empty()) summaryParts << tr("client.id %1").arg(qt(event.client_id));
    if (!event.principal.empty()) summaryParts << qt(event.principal);
    if (!event.api.empty()) summaryParts << qt(event.api);
    if (event.cause == api::RefusalCause::address_blocked) summaryParts << qt(event.detail);
    summaryLabel_->setText(summaryParts.join(u" · "_s));

    const QuickFix fix = quickFixFor(event);
    quickFix_->setVisible(fix != QuickFix::none);
    quickFix_->setText(quickFixLabel(fix));
    enableUnless(quickFix_, disabledReason(fix));
}

} // namespace ui
