#include "ui/features/quotas/quotas_page.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/features/quotas/quota_dialog.h"
#include "ui/features/quotas/quota_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

QuotasPage::QuotasPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster),
      poller_(new Poller(cluster, *this, [] { return api::DescribeQuotas{}; })),
      model_({{tr("Entity")},
              {quotaTitle(quotaKeys[0]), true},
              {quotaTitle(quotaKeys[1]), true},
              {quotaTitle(quotaKeys[2]), true},
              {quotaTitle(quotaKeys[3]), true},
              {quotaTitle(quotaKeys[4]), true}}),
      throttled_({{tr("Client")}, {tr("Broker"), true}, {tr("Quota")}, {tr("Throttle time"), true}}) {
    sorted_.setSourceModel(&model_);
    sorted_.setSortRole(LinesModel::sortRole);
    sortedThrottled_.setSourceModel(&throttled_);
    sortedThrottled_.setSortRole(LinesModel::sortRole);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildHead();
    buildTable();
    buildThrottled();
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::QuotasResponse>()) quotas_ = result->quotas;
        refresh();
    });
    connect(poller_, &Poller::failed, this, &QuotasPage::refresh);
    connect(poller_, &Poller::reset, this, [this] {
        quotas_.clear();
        refresh();
    });
    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, &QuotasPage::showThrottled);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &QuotasPage::refresh);
    refresh();
    showThrottled();
}

void QuotasPage::buildHead() {
    add_ = new QPushButton(tr("Add quota…"), this);
    add_->setObjectName(u"addQuota"_s);
    style::setKind(add_, "primary"_L1);
    connect(add_, &QPushButton::clicked, this, [this] { edit({}); });
    edit_ = new QPushButton(tr("Edit…"), this);
    connect(edit_, &QPushButton::clicked, this, [this] {
        if (const api::Quota* it = current()) edit(*it);
    });
    remove_ = new QPushButton(tr("Remove"), this);
    connect(remove_, &QPushButton::clicked, this, &QuotasPage::remove);
    banner_ = new Banner(this);
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->addLayout(pageHeader(this, tr("Quotas"), {}, {edit_, remove_, add_}));
    column->addWidget(banner_);
}

void QuotasPage::buildTable() {
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    table_ = new DataTable(u"quotas"_s, stack_);
    table_->setAccessibleName(tr("Quotas"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table_->setUp(&sorted_, {-200, 84, 84, 84, 84, 84}, true);
    connect(table_, &DataTable::rowActivated, edit_, &QPushButton::click);
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &QuotasPage::refreshActions);
    connect(table_, &DataTable::copyRequested, this, [this] {
        const api::Quota* it = current();
        if (!it) return;
        QStringList limits;
        for (const auto& [key, limit] : it->limits)
            limits << qt(key) + u'=' + QString::number(limit, 'g', 15);
        QGuiApplication::clipboard()->setText(quotaEntityText(it->owner) + u": "_s + limits.join(u' '));
    });
    auto* del = new QShortcut(QKeySequence::Delete, table_);
    del->setContext(Qt::WidgetShortcut);
    connect(del, &QShortcut::activated, remove_, &QPushButton::click);
    empty_ = new EmptyState(stack_);
    connect(empty_, &EmptyState::triggered, this, [this] {
        if (cluster_.isRunning())
            edit({});
        else
            cluster_.run(u"cluster.start"_s);
    });
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    static_cast<QVBoxLayout*>(layout())->addWidget(card, 3);
}

void QuotasPage::buildThrottled() {
    throttledCard_ = new Card(tr("Throttled clients"), this);
    throttledTable_ = new DataTable(u"quotas-waiting"_s, throttledCard_);
    throttledTable_->setAccessibleName(tr("Throttled clients"));
    throttledTable_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    throttledTable_->setUp(&sortedThrottled_, {-180, 70, 140, 110}, true);
    throttledCard_->body()->addWidget(throttledTable_);
    static_cast<QVBoxLayout*>(layout())->addWidget(throttledCard_, 2);
}

void QuotasPage::showThrottled() {
    std::vector<Line> lines;
    for (const auto& [key, broker] : cluster_.bridge().brokers())
        for (const api::ClientTraffic& client : broker.clients) {
            if (client.throttle_ms <= 0) continue;
            const QString name = client.client_id.empty() ? tr("(no client.id)") : qt(client.client_id);
            const QString software = qt(client.software + ' ' + client.software_version);
            lines.push_back({u"%1/%2/%3"_s.arg(key.id).arg(name, software),
                             {{name, {}, software.trimmed()},
                              {QString::number(key.id), key.id, {}},
                              {quotaTitle(client.throttled_by), {}, quotaHelp(client.throttled_by)},
                              {format::durationMs(client.throttle_ms), client.throttle_ms, {}}}});
        }
    std::ranges::sort(lines, {}, &Line::key);
    throttledTable_->setVisible(!lines.empty());
    static_cast<QVBoxLayout*>(layout())->setStretchFactor(throttledCard_, lines.empty() ? 0 : 2);
    throttledCard_->setSubtitle(lines.empty() ? tr("none") : QString());
    throttledCard_->setVisible(cluster_.isRunning() && !cluster_.isExternal());
    throttled_.set(std::move(lines));
}

const api::Quota* QuotasPage::current() const {
    const QString key = table_->currentIndex().data(LinesModel::keyRole).toString();
    for (const api::Quota& quota : quotas_)
        if (quotaEntityText(quota.owner) == key) return &quota;
    return nullptr;
}

void QuotasPage::refresh() {
    std::vector<Line> lines;
    for (const api::Quota& quota : quotas_) {
        const QString entityText = quotaEntityText(quota.owner);
        Line line{entityText, {{entityText, {}, {}}}};
        for (const std::string key : quotaKeys) {
            const auto limit = quota.limits.find(key);
            if (limit == quota.limits.end())
                line.cells.push_back({QString(format::none), -1, {}});
            else
                line.cells.push_back({quotaText(key, limit->second), limit->second, quotaHelp(key)});
        }
        lines.push_back(std::move(line));
    }
    std::ranges::sort(lines, {}, &Line::key);
    model_.set(std::move(lines));
    refreshActions();
    stack_->setCurrentWidget(quotas_.empty() ? static_cast<QWidget*>(empty_) : table_);
    if (quotas_.empty()) showEmptyState();
}

void QuotasPage::refreshActions() {
    QString reason = readDisabledReason(cluster_, api::DataKind::quotas);
    if (reason.isEmpty() && cluster_.isExternal() && !poller_->hasResponse()) reason = poller_->failure();
    if (reason.isEmpty()) reason = topicAdminDisabledReason(cluster_);
    const QString noneChosen = current() ? QString() : tr("Select a quota first.");
    enableUnless(add_, reason, tr("Limit a user, client ID or IP address"));
    enableUnless(edit_, reason.isEmpty() ? noneChosen : reason, tr("Edit the selected quota (Enter)"));
    enableUnless(remove_, reason.isEmpty() ? noneChosen : reason,
                 tr("Remove all limits of the selected entity (Del)"));
}

void QuotasPage::showEmptyState() {
    const QString reason = readDisabledReason(cluster_, api::DataKind::quotas);
    if (!reason.isEmpty())
        empty_->set(u"settings"_s, tr("No quotas to show"), reason,
                    cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster") : QString());
    else if (!poller_->failure().isEmpty())
        empty_->set(u"warning"_s, tr("Could not load quotas"), poller_->failure(), {});
    else if (!poller_->hasResponse())
        empty_->set(u"settings"_s, tr("Loading…"), {}, {});
    else
        empty_->set(u"settings"_s, tr("No quotas"),
                    tr("A quota limits how much of each broker a user, client ID or IP address can use, so "
                       "that one application cannot starve the others."),
                    cluster_.isReadOnly() ? QString() : tr("Add quota…"));
}

void QuotasPage::edit(api::Quota quota) {
    if (!topicAdminDisabledReason(cluster_).isEmpty()) return;
    auto* dialog = new QuotaDialog(cluster_, std::move(quota), window());
    connect(dialog, &QDialog::accepted, poller_, &Poller::poll);
    openDialog(cluster_, dialog);
}

void QuotasPage::remove() {
    const api::Quota* it = current();
    if (!it || !topicAdminDisabledReason(cluster_).isEmpty()) return;
    const Deletion deletion{quotaEntityName(it->owner),
                            tr("Remove the quota of %1?").arg(quotaEntityText(it->owner)),
                            tr("All its limits are removed."), tr("Remove quota")};
    confirmDeletionInProduction(cluster_, this, deletion, [this, quota = *it] { submitRemoval(quota); });
}

void QuotasPage::submitRemoval(const api::Quota& quota) {
    api::AlterQuota gone{quota.owner, {}}, back{quota.owner, {}};
    for (const auto& [key, limit] : quota.limits) {
        gone.changes[key] = std::nullopt;
        back.changes[key] = limit;
    }
    const QString entityText = quotaEntityText(quota.owner);
    cluster_.bridge().submit(
        std::move(gone), this, [this, entityText, back](const api::ResponseBody& response) {
            poller_->poll();
            if (const auto* failed = response.get_if<api::Failed>())
                return banner_->showMessage(Banner::Kind::bad, failureMessage(*failed));
            banner_->showMessage(Banner::Kind::info, tr("Removed the quota of %1.").arg(entityText),
                                 tr("Undo"), [this, back] {
                                     cluster_.bridge().submit(
                                         back, this, [this](const api::ResponseBody&) { poller_->poll(); });
                                 });
        });
}

} // namespace ui
