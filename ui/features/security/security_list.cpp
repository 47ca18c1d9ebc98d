#include "ui/features/security/security_list.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/empty_state.h"

#include <QHeaderView>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

SecurityList::SecurityList(ClusterContext& cluster, Options about, std::vector<LinesModel::Column> columns,
                           DataTable::Widths widths, Poller::QueryFactory makeQuery, QWidget* parent)
    : QWidget(parent), cluster_(cluster), options_(std::move(about)), model_(std::move(columns)),
      pollingEnabled_(makeQuery != nullptr),
      poller_(new Poller(cluster, *this, [this, makeQuery = std::move(makeQuery)] {
          return pollingEnabled_ && disabledReason().isEmpty() ? makeQuery() : std::nullopt;
      })) {
    sorted_.setSourceModel(&model_);
    sorted_.setSortRole(LinesModel::sortRole);
    sorted_.setSortCaseSensitivity(Qt::CaseInsensitive);
    sorted_.setFilterCaseSensitivity(Qt::CaseInsensitive);
    sorted_.setFilterKeyColumn(-1);
    bar_ = new QHBoxLayout;
    bar_->addStretch(1);
    banner_ = new Banner(this);
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    table_ = new DataTable(options_.key, stack_);
    table_->setAccessibleName(options_.name);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table_->setUp(&sorted_, widths, true);
    table_->fitTexts();
    table_->setTextElideMode(Qt::ElideMiddle);
    empty_ = new EmptyState(stack_);
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 10, 0, 0);
    column->setSpacing(8);
    column->addLayout(bar_);
    column->addWidget(banner_);
    column->addWidget(card, 1);
    connect(empty_, &EmptyState::triggered, this, [this] {
        if (!disabledReason().isEmpty()) return cluster_.run(u"cluster.start"_s);
        if (primaryAction_) primaryAction_();
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &SecurityList::changed);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this, &SecurityList::changed);
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        emit responseReceived(response);
        refresh();
    });
    connect(poller_, &Poller::failed, this, &SecurityList::refresh);
    connect(poller_, &Poller::reset, this, [this] {
        if (pollingEnabled_) set({});
    });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, [this] {
        const bool able = disabledReason().isEmpty();
        if (std::exchange(available_, able) != able && able) poller_->poll();
        refresh();
    });
    available_ = disabledReason().isEmpty();
    refresh();
}

QPushButton* SecurityList::addButton(const QString& text, QLatin1StringView kind, std::function<void()> run) {
    auto* button = new QPushButton(text, this);
    if (!kind.isEmpty()) style::setKind(button, kind);
    if (kind == "primary"_L1) primaryAction_ = run;
    connect(button, &QPushButton::clicked, this, std::move(run));
    bar_->addWidget(button);
    return button;
}

void SecurityList::set(std::vector<Line> lines) {
    std::ranges::sort(lines, {}, &Line::key);
    model_.set(std::move(lines));
    refresh();
}

void SecurityList::setEmptyText(EmptyText nothing) {
    options_.nothing = std::move(nothing);
}

void SecurityList::filter(const QString& text) {
    sorted_.setFilterFixedString(text);
}

void SecurityList::setOtherView(QWidget* view) {
    alternateView_ = view;
    stack_->addWidget(view);
}

void SecurityList::showOtherView(bool shown) {
    showsAlternate_ = shown;
    refresh();
}

QString SecurityList::disabledReason() const {
    return securityDisabledReason(cluster_, options_.part);
}

QString SecurityList::changeDisabledReason() const {
    if (const QString reason = disabledReason(); !reason.isEmpty()) return reason;
    // Only the attempt shows whether an external cluster supports and permits the request.
    if (cluster_.isExternal() && !poller_->hasResponse() && !poller_->failure().isEmpty())
        return poller_->failure();
    return readOnlyReason(cluster_);
}

void SecurityList::enable(QPushButton* button, bool needsLine, const QString& help, const QString& reason) {
    QString why = changeDisabledReason();
    if (why.isEmpty() && needsLine && currentKey().isEmpty()) why = tr("Select a row first.");
    enableUnless(button, why.isEmpty() ? reason : why, help);
}

QString SecurityList::currentKey() const {
    // Focus makes a row current without selecting it.
    return table_->selectionModel()->hasSelection()
               ? table_->currentIndex().data(LinesModel::keyRole).toString()
               : QString();
}

void SecurityList::submit(api::Command command, const QString& done,
                          std::function<void(const api::ResponseBody&)> then) {
    cluster_.bridge().submit(std::move(command), this,
                             [this, done, then = std::move(then)](const api::ResponseBody& response) {
                                 poller_->poll();
                                 if (const auto* failed = response.get_if<api::Failed>())
                                     return banner_->showMessage(Banner::Kind::bad, failureMessage(*failed));
                                 if (!done.isEmpty()) banner_->showMessage(Banner::Kind::info, done);
                                 if (then) then(response);
                             });
}

void SecurityList::refresh() {
    const bool isEmpty = model_.rowCount() == 0;
    QWidget* list = showsAlternate_ ? alternateView_ : table_;
    stack_->setCurrentWidget(isEmpty ? empty_ : list);
    emit changed();
    if (!isEmpty) return;
    const QString icon = u"lock"_s;
    const QString reason = disabledReason();
    if (!reason.isEmpty())
        empty_->set(icon, tr("Not available"), reason,
                    cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster") : QString());
    else if (!poller_->failure().isEmpty())
        empty_->set(u"warning"_s, tr("Could not load data"), poller_->failure(), {});
    else if (pollingEnabled_ && !poller_->hasResponse())
        empty_->set(icon, tr("Loading…"), {}, {});
    else
        empty_->set(icon, options_.nothing.title, options_.nothing.message,
                    cluster_.isReadOnly() ? QString() : options_.nothing.action);
}

} // namespace ui
