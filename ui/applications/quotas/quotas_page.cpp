#include "ui/applications/quotas/quotas_page.h"

#include "ui/applications/quotas/quota_dialog.h"
#include "ui/applications/quotas/quota_text.h"
#include "ui/core/changes/undo.h"

#include <QButtonGroup>
#include <QClipboard>
#include <QGuiApplication>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class ThrottledColumn { client, broker, quota, throttleTime };

enum class QuotaColumn { entity, firstLimit };

/// The column of `quotaKeys[index]`.
QuotaColumn quotaLimitColumn(std::size_t index) {
    return static_cast<QuotaColumn>(columnIndex(QuotaColumn::firstLimit) + static_cast<int>(index));
}

struct ThrottledKey {
    std::int32_t broker = 0;
    QString client;
    QString software;
    std::strong_ordering operator<=>(const ThrottledKey&) const = default;
};

QString quotaLimitsText(const api::Quota& quota) {
    QStringList limits;
    for (const auto& [key, limit] : quota.limits)
        limits << u"%1: %2"_s.arg(quotaTitle(key), quotaText(key, limit));
    return limits.join(u'\n');
}

} // namespace

QuotasPage::QuotasPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), poller_(new PollerOf<api::DescribeQuotas>(cluster, *this)) {
    add_ = makePrimaryButton(tr("Add quota…"), "addQuota", this, [this] { edit({}); });
    edit_ = makeButton(tr("Edit…"), "editQuota", this, [this] {
        if (const api::Quota* it = current()) edit(*it);
    });
    remove_ = makeButton(tr("Remove"), "removeQuota", this, [this] { remove(); });
    buildTables();
    inspector_ = new Inspector(this);
    inspector_->addActions({edit_, remove_});

    auto* views = new QStackedWidget(this);
    const int limitsView = views->addWidget(list_->withInspector(inspector_));
    const int throttledView = views->addWidget(throttled_);

    // An external cluster does not report whom it throttles.
    auto* controls = new QHBoxLayout;
    if (!cluster_.isExternal()) {
        const QButtonGroup* viewSwitch =
            addSegments(*controls, {{limitsView, tr("Limits")}, {throttledView, tr("Throttled clients")}},
                        limitsView, this);
        connect(viewSwitch, &QButtonGroup::idClicked, views, &QStackedWidget::setCurrentIndex);
    }
    controls->addLayout(lineOf({summary_ = makeSummary(this)}, {add_}), 1);
    style::setTone(summary_, style::Tone::warning);

    QVBoxLayout* column = beginColumn(this);
    column->addLayout(controls);
    column->addWidget(banner_ = new Banner(this));
    column->addWidget(views, 1);

    poller_->bind(&api::QuotasResponse::quotas, quotas_, [this] { refresh(); });
    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, &QuotasPage::showThrottled);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &QuotasPage::refresh);
    refresh();
}

void QuotasPage::buildTables() {
    std::vector<LinesModel::Column> columns{{QuotaColumn::entity, tr("Entity")}};
    for (std::size_t i = 0; i < quotaKeys.size(); ++i) {
        columns.push_back({quotaLimitColumn(i), quotaTitle(quotaKeys[i]), true});
    }

    list_ = new TableCard(u"quotas"_s, tr("Quotas"), std::move(columns), this);

    throttled_ = new TableCard(u"quotas-waiting"_s, tr("Throttled clients"),
                               {{ThrottledColumn::client, tr("Client")},
                                {ThrottledColumn::broker, tr("Broker"), true},
                                {ThrottledColumn::quota, tr("Quota")},
                                {ThrottledColumn::throttleTime, tr("Throttle time"), true}},
                               this);
    list_->table().setOptionalColumns({quotaLimitColumn(4), quotaLimitColumn(3), quotaLimitColumn(2)});
    throttled_->empty().offer(u"check"_s, {}, tr("No client is throttled."));

    connect(list_->table().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &QuotasPage::refreshActions);
    connect(&list_->table(), &DataTable::rowActivated, edit_, &QPushButton::click);
    connect(&list_->table(), &DataTable::deleteRequested, remove_, &QPushButton::click);

    connect(&list_->table(), &DataTable::copyRequested, this, [this] {
        const api::Quota* it = current();
        if (!it) return;

        QStringList limits;
        for (const auto& [key, limit] : it->limits)
            limits << qt(key) + u'=' + QString::number(limit, 'g', 15);
        QGuiApplication::clipboard()->setText(quotaEntityText(it->owner) + u": "_s + limits.join(u' '));
    });
}

void QuotasPage::showThrottled() {
    QSet<QString> names;
    std::vector<Line> lines;
    for (const auto& [key, broker] : cluster_.bridge().brokers()) {
        for (const api::ClientTraffic& client : broker.clients) {
            if (client.throttle_ms <= 0) continue;
            const QString name = client.client_id.empty() ? tr("(no client.id)") : qt(client.client_id);
            const QString software = qt(client.software + ' ' + client.software_version);

            names.insert(name);

            Line line(RowKey::of(ThrottledKey{key.id, name, software}));
            line[ThrottledColumn::client] = {name, {}, software.trimmed()};
            line[ThrottledColumn::broker] = {QString::number(key.id), key.id};
            line[ThrottledColumn::quota] = {
                quotaTitle(client.throttled_by), {}, quotaHelp(client.throttled_by)};
            line[ThrottledColumn::throttleTime] = {format::durationMs(client.throttle_ms),
                                                   client.throttle_ms};
            lines.push_back(std::move(line));
        }
    }
    std::ranges::sort(lines, {}, &Line::key);
    summary_->setText(
        names.isEmpty() ? QString() : tr("%n client(s) throttled", nullptr, static_cast<int>(names.size())));
    throttled_->set(std::move(lines));
}

const api::Quota* QuotasPage::current() const {
    for (const api::Quota& quota : quotas_)
        if (RowKey::of(quota.owner) == list_->key()) return &quota;
    return nullptr;
}

void QuotasPage::refresh() {
    std::vector<Line> lines;
    for (const api::Quota& quota : quotas_) {
        Line line(RowKey::of(quota.owner));
        line[QuotaColumn::entity] = {quotaEntityText(quota.owner)};

        for (std::size_t i = 0; i < quotaKeys.size(); ++i) {
            const std::string key = quotaKeys[i];
            const auto limit = quota.limits.find(key);
            if (limit == quota.limits.end())
                line[quotaLimitColumn(i)] = {QString(format::none), -1, {}};
            else
                line[quotaLimitColumn(i)] = {quotaText(key, limit->second), limit->second, quotaHelp(key)};
        }
        lines.push_back(std::move(line));
    }
    std::ranges::sort(lines, {}, &Line::key);
    list_->set(std::move(lines));
    refreshActions();
    showThrottled();
    if (quotas_.empty()) showEmptyState();
}

void QuotasPage::refreshActions() {
    QString reason = readDisabledReason(cluster_, api::DataKind::quotas);
    if (reason.isEmpty() && cluster_.isExternal() && !poller_->hasResponse()) reason = poller_->failure();
    if (reason.isEmpty()) reason = topicAdminDisabledReason(cluster_);
    enableUnless(add_, reason, tr("Limit a user, client ID or IP address"));
    enableUnless(edit_, reason, tr("Edit the selected quota (Enter)"));
    enableUnless(remove_, reason, tr("Remove all limits of the selected entity (Del)"));

    const api::Quota* quota = current();
    if (quota) inspector_->setHeading(quotaEntityText(quota->owner), quotaLimitsText(*quota));
    inspector_->setVisible(quota != nullptr);
}

void QuotasPage::showEmptyState() {
    const QString reason = readDisabledReason(cluster_, api::DataKind::quotas);
    EmptyState& empty = list_->empty();
    if (showUnavailable(empty, cluster_, u"gauge"_s, tr("No quotas to show"), reason)) return;
    if (showPending(empty, *poller_, tr("Could not load quotas"))) return;
    empty.offer(u"gauge"_s, tr("No quotas"),
                tr("A quota limits how much of each broker a user, client ID or IP address can use, so "
                   "that one application cannot starve the others."));
}

void QuotasPage::edit(api::Quota quota) {
    if (!topicAdminDisabledReason(cluster_).isEmpty()) return;
    connect(editQuota(cluster_, quota, window()), &QDialog::accepted, poller_, &Poller::poll);
}

void QuotasPage::remove() {
    const api::Quota* it = current();
    if (!it || !topicAdminDisabledReason(cluster_).isEmpty()) return;
    submitRemoval(*it);
}

void QuotasPage::submitRemoval(const api::Quota& quota) {
    api::AlterQuota gone{quota.owner, {}};
    for (const auto& [key, limit] : quota.limits) gone.changes[key] = std::nullopt;

    const QString entityText = quotaEntityText(quota.owner);
    cluster_.bridge().ask(std::move(gone), this, [this, entityText](Reply<> reply) {
        poller_->poll();
        if (reply.failed()) return banner_->showMessage(Banner::Kind::bad, reply.error());

        const qint64 change = cluster_.bridge().cluster().last_change_id;
        banner_->showMessage(
            Banner::Kind::info, tr("Removed the quota of %1.").arg(entityText), tr("Undo"),
            [this, change] { promptUndo(cluster_, this, change, [this] { poller_->poll(); }); });
    });
}

} // namespace ui
