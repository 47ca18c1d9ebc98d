#include "ui/topics/workspace/topic_pane.h"

#include "ui/core/bridge/data_status.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_parts.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/tiered_storage/storage_tab.h"
#include "ui/topics/workspace/record_tools.h"
#include "ui/topics/workspace/topic_views.h"

namespace ui {

using namespace Qt::StringLiterals;

TopicPane::TopicPane(ClusterContext& cluster, TopicTabState state, QWidget* parent)
    : Page(parent), cluster_(cluster), state_(std::move(state)) {
    setAccessibleName(topic());
    setFocusPolicy(Qt::ClickFocus); // A click on its background activates its group.

    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &TopicPane::checkTopic);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicPane::checkTopic);
    checkTopic();

    if (state_.records.tail == TailState::live) records();
}

// ---- Views

void TopicPane::setVisible(bool visible) {
    if (visible) createCurrentView();
    Page::setVisible(visible);
}

TopicViews& TopicPane::views() {
    if (views_) return *views_;

    banner_ = new Banner(this, Banner::Shape::lastingLine);
    banner_->setObjectName(u"topicProblem"_s);
    views_ = new TopicViews(cluster_, topic(), this);
    views_->setCurrentIndex(static_cast<int>(TopicViews::names().indexOf(state_.view)));

    QVBoxLayout* column = beginColumn(this, 2);
    column->addWidget(banner_);
    column->addWidget(views_, 1);
    showTopicStatus();

    connect(views_, &QTabWidget::currentChanged, this, [this](int view) {
        state_.view = TopicViews::names().value(view);
        createCurrentView();
        emit changed();
    });
    return *views_;
}

QWidget& TopicPane::header() {
    return views().header();
}

template <class Content, class... Arguments>
Content* TopicPane::addView(int view, Arguments&&... arguments) {
    QWidget* page = views().widget(view);
    auto* content = new Content(cluster_, std::forward<Arguments>(arguments)..., page);

    // The records adapt to a narrow group. The other views scroll.
    QWidget* added = content;
    if (view != TopicViews::records) added = makeScrollArea(content, page);
    page->layout()->addWidget(added);
    return content;
}

void TopicPane::createCurrentView() {
    QLayout* page = views().currentWidget()->layout();
    if (page->count() > 0) return;

    switch (const auto view = static_cast<TopicViews::View>(views_->currentIndex())) {
    case TopicViews::records:
        records();
        break;
    case TopicViews::configuration:
        config();
        break;
    case TopicViews::storage:
        addView<StorageTab>(view, topic());
        break;
    case TopicViews::partitions:
    case TopicViews::consumers:
    case TopicViews::acls:
        contributedView(view);
        break;
    }

    // A layout shows a new widget only later, but the caller may need its buttons or the focus now.
    page->itemAt(0)->widget()->show();
}

RecordsTab& TopicPane::records() {
    if (records_) return *records_;

    records_ = addView<RecordsTab>(TopicViews::records, topic());
    tools_ = new RecordTools(cluster_, topic(), *records_, std::exchange(state_.draft, {}));
    records_->setActive(isActive_);
    if (state_.records != RecordsViewState()) records_->restore(state_.records);
    showTopicStatus();

    connect(records_, &RecordsTab::stateChanged, this, &TopicPane::changed);
    connect(tools_, &RecordTools::draftChanged, this, &TopicPane::changed);
    connect(tools_, &RecordTools::traceStarted, this, [this] { setKept(true); });
    return *records_;
}

Page* TopicPane::contributedView(int view) {
    Page*& content = contributedViews_[view];
    if (content) return content;

    const auto showRecords = [this](int partition) {
        views_->setCurrentIndex(TopicViews::records);
        records().showPartition(partition);
    };
    QWidget* page = views().widget(view);
    content = extensions::topicViews.at(TopicViews::names()[view])({cluster_, topic(), page, showRecords});
    page->layout()->addWidget(makeScrollArea(content, page));
    return content;
}

ConfigEditor& TopicPane::config() {
    if (config_) return *config_;

    const api::ConfigResource resource{api::ConfigResource::topic, topic().toStdString()};
    config_ = addView<ConfigEditor>(TopicViews::configuration, resource);

    const auto showUnsaved = [this] { views_->setUnsavedConfigs(config_->model().changes().size()); };
    connect(&config_->model(), &ConfigModel::changesChanged, this, showUnsaved);
    showUnsaved();
    return *config_;
}

ProducePanel& TopicPane::showProducePanel() {
    views().setCurrentIndex(TopicViews::records);
    records();
    return tools_->showProducePanel();
}

void TopicPane::open(const QStringList& path) {
    const auto view = static_cast<int>(TopicViews::names().indexOf(path.value(0)));
    if (view < 0) return;

    views().setCurrentIndex(view);
    if (view == TopicViews::records && path.size() == 3)
        records().goTo(path[1].toInt(), path[2].toLongLong());
    if (view == TopicViews::records && path.size() == 2) records().search(path[1]);
    if (view == TopicViews::partitions && path.size() == 2) contributedView(view)->open({path[1]});
    if (view == TopicViews::configuration && path.size() == 2) config().showKey(path[1]);

    openedView_ = state_.view;
    openedRecords_ = recordsState();
}

bool TopicPane::isAsOpened() const {
    const RecordsViewState now = recordsState();
    return state_.view == openedView_ && now.scan == openedRecords_.scan && now.tail == openedRecords_.tail;
}

bool TopicPane::find() {
    return views().currentIndex() == TopicViews::records ? records().find() : Page::find();
}

void TopicPane::takeFocus() {
    QWidget* last = focusWidget();
    if (last && last != this && last->isVisibleTo(this) && last->isEnabled())
        last->setFocus(Qt::MouseFocusReason);
    else if (records_ && views_->currentIndex() == TopicViews::records)
        records_->setFocus(Qt::MouseFocusReason);
    else
        Page::takeFocus();
}

// ---- State

const Draft& TopicPane::draft() const {
    return tools_ ? tools_->draft() : state_.draft;
}

RecordsViewState TopicPane::recordsState() const {
    RecordsViewState now = records_ ? records_->state() : state_.records;
    if (isTailSuspended_) now.tail = TailState::live;
    return now;
}

TopicTabState TopicPane::state() const {
    TopicTabState now = state_;
    now.records = recordsState();
    now.draft = draft();
    return now;
}

TailState TopicPane::tailState() const {
    return records_ ? records_->tailState() : state_.records.tail;
}

void TopicPane::setKept(bool kept) {
    state_.isKept = kept;
    emit changed();
}

bool TopicPane::hasFilterOrTail() const {
    const RecordsViewState view = recordsState();
    return !view.scan.filter.isEmpty() || view.scan.key || view.tail != TailState::off;
}

bool TopicPane::isDisposable() const {
    return !isKept() && !hasFilterOrTail() && draft().isBlank() && closingWarning().isEmpty();
}

QString TopicPane::closingWarning() const {
    QStringList warnings;
    if (tools_ && tools_->isSending()) warnings << tr("Sending to %1 will stop.").arg(topic());
    if (config_ && !config_->model().changes().empty())
        warnings << tr("The unsaved configuration changes of %1 will be discarded.").arg(topic());
    return warnings.join(u'\n');
}

void TopicPane::setActive(bool active) {
    isActive_ = active;
    if (records_) records_->setActive(active);
}

void TopicPane::setSuspended(bool suspended) {
    const bool applies = suspended ? tailState() == TailState::live : isTailSuspended_;
    if (!applies) return;

    isTailSuspended_ = suspended;
    records().pause(suspended);
}

// ---- A deleted or re-created topic

void TopicPane::checkTopic() {
    // Otherwise the list of topics may be incomplete.
    if (!cluster_.isRunning() || !isKnown(cluster_.bridge().cluster(), api::DataKind::metadata)) return;

    const auto& topics = cluster_.bridge().topics();
    const auto found = topics.find({topic().toStdString()});
    const base::TopicId id = found == topics.end() ? base::TopicId() : found->second.id;

    // Kafka before 2.8 has no topic IDs, so there only a topic that was seen missing is known to be new.
    const bool isOtherTopic =
        id.is_zero() ? hasTopicProblem() : !state_.topicId.is_zero() && id != state_.topicId;
    const bool couldSendByMistake = isOtherTopic && (!draft().isBlank() || (tools_ && tools_->isSending()));
    const bool adoptsId = !couldSendByMistake && !id.is_zero() && id != state_.topicId;
    if (adoptsId) state_.topicId = id;

    TopicStatus status = couldSendByMistake ? TopicStatus::recreated : TopicStatus::present;
    if (found == topics.end()) status = TopicStatus::missing;
    if (std::exchange(topicStatus_, status) == status && !adoptsId) return;

    showTopicStatus();
    emit changed();
}

void TopicPane::showTopicStatus() {
    if (!banner_) return;

    QString blockedReason;
    switch (topicStatus_) {
    case TopicStatus::present:
        banner_->hide();
        break;
    case TopicStatus::missing:
        blockedReason = tr("This topic no longer exists.");
        banner_->showMessage(
            Banner::Kind::warning,
            tr("There is no topic “%1”. The tab keeps its draft and its filter.").arg(topic()),
            tr("Show all topics"), [this] {
                showTopicStatus(); // The click has hidden the banner.
                cluster_.go(u"topics"_s);
            });
        break;
    case TopicStatus::recreated:
        blockedReason = tr("Check the draft, then click “Use the new topic”.");
        banner_->showMessage(Banner::Kind::warning, tr("Topic created again"), tr("Use the new topic"),
                             [this] { acceptRecreatedTopic(); });
        break;
    }

    if (records_) records_->setAnnouncesNewTopic(topicStatus_ != TopicStatus::recreated);
    if (tools_) tools_->setBlockedReason(blockedReason);
}

void TopicPane::acceptRecreatedTopic() {
    if (topicStatus_ != TopicStatus::recreated) return;

    state_.topicId = {};
    topicStatus_ = TopicStatus::present;
    checkTopic();

    showTopicStatus();
    emit changed();
}

} // namespace ui
