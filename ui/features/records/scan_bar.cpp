#include "ui/features/records/scan_bar.h"

#include "ui/core/editors/time_edit.h"
#include "ui/core/models/record_text.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/menu_button.h"
#include "ui/features/records/format_text.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QStackedWidget>
#include <QWidgetAction>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Above this many partitions, the menu omits the per-partition check boxes.
constexpr int maxCheckablePartitions = 32;
constexpr int scanDebounceMs = 250; // ms

/// Removes the spaces that group digits.
QString withoutSpaces(QString text) {
    text.removeIf([](QChar c) { return c.isSpace(); });
    return text;
}

} // namespace

ScanBar::ScanBar(TopicViewSettings* reading, QWidget* parent) : QWidget(parent), viewSettings_(reading) {
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(8);

    firstRow_ = new QHBoxLayout;
    secondRow_ = new QHBoxLayout;
    for (QHBoxLayout* row : {firstRow_, secondRow_}) {
        row->setSpacing(8);
        rows->addLayout(row);
    }

    debounceTimer_.setSingleShot(true);
    debounceTimer_.setInterval(scanDebounceMs);
    connect(&debounceTimer_, &QTimer::timeout, this, &ScanBar::requestScan);

    buildStart();
    buildPartitions();
    buildFilter();
    buildButtons();
    for (QWidget* field : std::initializer_list<QWidget*>{count_, offset_, time_, filter_})
        field->installEventFilter(this);

    connect(viewSettings_, &TopicViewSettings::decodersChanged, this, [this] {
        readFilter();
        if (parsedFilter_) scheduleScan();
    });
    connect(viewSettings_, &TopicViewSettings::readOptionsChanged, this, &ScanBar::scheduleScan);

    refresh();
    setMinimumWidth(1);
}

void ScanBar::buildStart() {
    start_ = new QComboBox(this);
    start_->addItems({tr("Newest"), tr("Oldest"), tr("Newest by time"), tr("Oldest by time"),
                      tr("From offset"), tr("From time")});
    const QStringList help{tr("The last records of all partitions in log order, regardless of timestamps"),
                           tr("The first records of all partitions in log order"),
                           tr("The records with the latest timestamps in all partitions"),
                           tr("The earliest timestamps of all partitions; reads every record to find them"),
                           tr("From this offset in each partition, in log order"),
                           tr("From this time, in log order. Records with earlier timestamps are skipped")};
    for (int i = 0; i < help.size(); ++i) start_->setItemData(i, help[i], Qt::ToolTipRole);
    start_->setAccessibleName(tr("Start position"));

    connect(start_, &QComboBox::currentIndexChanged, this, &ScanBar::onStartPositionSelected);
    connect(start_, &QComboBox::activated, this, [this] {
        debounceTimer_.stop();
        if (start_->currentIndex() == fromOffset) focusOffset();
        emit readRequested();
    });

    offset_ = new QLineEdit(this);
    offset_->setPlaceholderText(tr("offset"));
    offset_->setAccessibleName(tr("Offset to start from"));

    time_ = new TimeEdit(this);
    time_->setAccessibleName(tr("Time to start from"));
    time_->setTimeMs(QDateTime::currentDateTime().addSecs(-3600).toSecsSinceEpoch() * 1000);

    startInputs_ = new QStackedWidget(this);
    startInputs_->addWidget(offset_);
    startInputs_->addWidget(time_);
    startInputs_->hide();

    count_ = new QSpinBox(this);
    count_->setRange(1, 100'000);
    count_->setValue(500);
    count_->setSingleStep(500);
    count_->setGroupSeparatorShown(true);
    count_->setKeyboardTracking(false);
    count_->setAccessibleName(tr("Records per page"));
    count_->setToolTip(tr("Records per page, across all partitions"));
    connect(count_, &QSpinBox::valueChanged, this, [this] {
        if (!isTailing()) scheduleScan();
    });

    for (QLineEdit* field : {offset_, static_cast<QLineEdit*>(time_)})
        connect(field, &QLineEdit::textChanged, this, &ScanBar::edited);
    for (QWidget* field : std::initializer_list<QWidget*>{start_, startInputs_, count_})
        firstRow_->addWidget(field);
}

void ScanBar::onStartPositionSelected() {
    const bool time = start_->currentIndex() == fromTime;
    startInputs_->setVisible(start_->currentIndex() >= fromOffset);
    startInputs_->setCurrentWidget(time ? static_cast<QWidget*>(time_) : offset_);
    startInputs_->setFixedWidth(fontMetrics().averageCharWidth() * (time ? 26 : 13));
    start_->setToolTip(start_->currentData(Qt::ToolTipRole).toString());
    refresh();
    arrange();
}

void ScanBar::buildPartitions() {
    partitionsButton_ = new MenuButton({}, "scanPartitions", this, [this](QMenu& menu) { fillMenu(menu); });
    partitionsButton_->setAccessibleName(tr("Partitions to read"));
    firstRow_->addWidget(partitionsButton_);
}

void ScanBar::buildFilter() {
    keyChip_ = new QPushButton(this);
    keyChip_->setToolTip(tr("Showing only records with this exact key. Click to show all keys"));
    keyChip_->hide();
    connect(keyChip_, &QPushButton::clicked, this, [this] {
        key_.reset();
        refresh();
        requestScan();
    });

    filter_ = new QLineEdit(this);
    filter_->setPlaceholderText(tr("text, or $.total > 10"));
    filter_->setAccessibleName(tr("Search key, value and headers"));
    filter_->setClearButtonEnabled(true);
    filter_->setToolTip(tr(
        "Searches the key, value and headers of each record. Press Enter to read (Ctrl+F).\nFields: $.status "
        "== \"shipped\" && $.total > 10, also key, headers.NAME, partition, offset; ~ means contains."));
    filter_->setMinimumWidth(fontMetrics().averageCharWidth() * 16);

    filtersMenu_ = new QMenu(filter_);
    savedFiltersAction_ = filter_->addAction(style::icon(u"chevron-down"_s), QLineEdit::TrailingPosition);
    savedFiltersAction_->setToolTip(tr("Saved filters of this topic"));
    connect(savedFiltersAction_, &QAction::triggered, this, [this] {
        fillFilters();
        filtersMenu_->popup(filter_->mapToGlobal(QPoint(0, filter_->height())));
    });

    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        readFilter();
        emit edited();
        if (text.isEmpty()) scheduleScan(); // The clear button applies without Enter.
    });

    firstRow_->addWidget(keyChip_);
    firstRow_->addWidget(filter_, 1);
}

void ScanBar::buildButtons() {
    read_ = new QPushButton(this);
    read_->setAccessibleName(tr("Read records"));
    live_ = new QPushButton(this);
    stop_ = new QPushButton(tr("Stop"), this);

    connect(read_, &QPushButton::clicked, this, &ScanBar::readRequested);
    connect(stop_, &QPushButton::clicked, this, &ScanBar::stopRequested);
    connect(live_, &QPushButton::clicked, this, [this] {
        if (isTailing())
            emit pauseRequested(state_ == State::live);
        else
            emit liveRequested();
    });
    connect(&style::Theme::instance(), &style::Theme::changed, this, &ScanBar::refresh);

    for (QPushButton* button : {read_, live_, stop_}) firstRow_->addWidget(button);
}

void ScanBar::enableMultiTopicMode() {
    partitionsButton_->hide();
    live_->hide();
    read_->setText(tr("Search"));
    read_->setAccessibleName(tr("Search"));

    count_->setSingleStep(100);
    count_->setValue(100);
    debounceTimer_.stop();
    count_->setAccessibleName(tr("Limit per topic"));
    count_->setToolTip(tr("The maximum number of matches in each topic"));

    savedFiltersAction_->setToolTip(tr("Saved filters"));
    setFocusProxy(filter_);
    arrange();
}

void ScanBar::scheduleScan() {
    emit edited();
    debounceTimer_.start();
}

/// A live tail stays live when the partitions or the filter change.
void ScanBar::requestScan() {
    debounceTimer_.stop();
    if (isTailing())
        emit liveRequested();
    else
        emit readRequested();
}

bool ScanBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter) return QWidget::eventFilter(watched, event);

    if (watched == count_) count_->interpretText();
    if (watched == filter_) {
        requestScan();
    } else {
        debounceTimer_.stop();
        emit readRequested();
    }
    return true;
}

void ScanBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

// In a narrow window, only the start position stays in the first row.
void ScanBar::arrange() {
    int taken = 0;
    for (const QHBoxLayout* row : {firstRow_, secondRow_}) {
        for (int i = 0; i < row->count(); ++i) {
            if (QWidget* widget = row->itemAt(i)->widget();
                widget && widget != filter_ && !widget->isHidden())
                taken += widget->sizeHint().width() + row->spacing();
        }
    }

    const bool below = taken + filter_->minimumWidth() > width();
    const bool isBelow = firstRow_->indexOf(filter_) < 0;
    if (below == isBelow) return;

    for (QWidget* widget :
         std::initializer_list<QWidget*>{partitionsButton_, keyChip_, filter_, read_, live_, stop_}) {
        (below ? firstRow_ : secondRow_)->removeWidget(widget);
        (below ? secondRow_ : firstRow_)->addWidget(widget, widget == filter_ ? 1 : 0);
    }
}

void ScanBar::fillMenu(QMenu& menu) {
    menu.addAction(tr("All partitions"), this, [this] {
        choosePartitions({});
        scheduleScan();
    });
    menu.addSeparator();

    auto* typed = new QLineEdit(partitionsText(selectedPartitions_), &menu);
    typed->setPlaceholderText(tr("such as 0, 3-5"));
    typed->setAccessibleName(tr("Partitions as a list"));

    connect(typed, &QLineEdit::textChanged, this, [this, typed](const QString& text) {
        const auto parsed = parsePartitions(text, partitionCount_);
        style::setStyleProperty(typed, "invalid", !parsed);
        if (!parsed) return;

        choosePartitions(*parsed);
        scheduleScan();
    });
    connect(typed, &QLineEdit::returnPressed, &menu, &QMenu::close);

    auto* holder = new QWidgetAction(&menu);
    holder->setDefaultWidget(typed);
    menu.addAction(holder);

    for (int p = 0; p < partitionCount_ && partitionCount_ <= maxCheckablePartitions; ++p) {
        QAction* action = menu.addAction(tr("Partition %1").arg(p));
        action->setCheckable(true);
        action->setChecked(selectedPartitions_.contains(p));

        connect(action, &QAction::toggled, this, [this, p](bool on) {
            auto chosen = selectedPartitions_;
            if (on)
                chosen.insert(p);
            else
                chosen.erase(p);

            choosePartitions(chosen);
            scheduleScan();
        });
    }
}

void ScanBar::fillFilters() {
    filtersMenu_->clear();

    const QString now = filter_->text().trimmed();
    const bool known = viewSettings_->filters().contains(now);
    QAction* save =
        filtersMenu_->addAction(known ? tr("Delete this filter") : tr("Save this filter"), this, [=, this] {
            if (known)
                viewSettings_->removeSavedFilter(now);
            else
                viewSettings_->saveFilter(now);
        });
    save->setEnabled(!now.isEmpty() && !filterProblem_);

    filtersMenu_->addSeparator();
    for (const QString& text : viewSettings_->filters()) {
        filtersMenu_->addAction(fontMetrics().elidedText(text, Qt::ElideRight, 420).replace(u'&', "&&"_L1),
                                this, [=, this] {
                                    filter_->setText(text);
                                    requestScan();
                                });
    }
    if (viewSettings_->filters().isEmpty())
        filtersMenu_->addAction(tr("No saved filters"))->setEnabled(false);
}

void ScanBar::readFilter() {
    parsedFilter_.reset();
    filterProblem_.reset();

    const std::string text = filter_->text().toStdString();
    if (serde::Filter::looks_like_filter(text)) {
        auto parsed = serde::Filter::parse(text, viewSettings_->decoder(TopicViewSettings::key),
                                           viewSettings_->decoder(TopicViewSettings::value));
        if (const auto* problem = std::get_if<serde::FilterProblem>(&parsed))
            filterProblem_ = *problem;
        else
            parsedFilter_ = std::make_shared<const serde::Filter>(std::move(std::get<serde::Filter>(parsed)));
    }

    style::setStyleProperty(filter_, "invalid", filterProblem_.has_value());
}

QString ScanBar::filterText() const {
    return filter_->text();
}

void ScanBar::setFilter(const QString& text) {
    filter_->setText(text);
    debounceTimer_.stop();
}

void ScanBar::choosePartitions(const std::set<std::int32_t>& partitions) {
    selectedPartitions_ = partitions;
    if (static_cast<int>(selectedPartitions_.size()) == partitionCount_) selectedPartitions_.clear();
    refresh();
}

void ScanBar::setPartitions(int count) {
    partitionCount_ = count;
    std::erase_if(selectedPartitions_, [&](std::int32_t p) { return p >= count; });
    refresh();
}
std::optional<std::set<std::int32_t>> ScanBar::parsePartitions(const QString& text, int count) {
    std::set<std::int32_t> partitions;
    for (const QString& part : text.split(u',', Qt::SkipEmptyParts)) {
        if (part.trimmed().isEmpty()) continue;

        bool fromOk = false, toOk = false;
        const int from = part.section(u'-', 0, 0).trimmed().toInt(&fromOk);
        const int to = part.contains(u'-') ? part.section(u'-', 1).trimmed().toInt(&toOk) : from;
        if (!fromOk || (part.contains(u'-') && !toOk) || from < 0 || to < from || to >= count)
            return std::nullopt;

        for (int p = from; p <= to; ++p) partitions.insert(p);
    }

    return partitions;
}

QString ScanBar::partitionsText(const std::set<std::int32_t>& partitions) {
    QStringList parts;
    for (auto at = partitions.begin(); at != partitions.end();) {
        const std::int32_t first = *at;
        std::int32_t last = first;
        while (++at != partitions.end() && *at == last + 1) last = *at;
        parts << (first == last ? QString::number(first) : u"%1-%2"_s.arg(first).arg(last));
    }
    return parts.join(u", "_s);
}

api::ScanRecords ScanBar::command() const {
    api::ScanRecords scan = liveCommand();
    scan.limit = count_->value();

    switch (start_->currentIndex()) {
    case lastWritten:
        scan.start = api::FromNewest{api::RecordOrder::written};
        break;
    case firstWritten:
        scan.start = api::FromOldest{api::RecordOrder::written};
        break;
    case newestByTime:
        scan.start = api::FromNewest{api::RecordOrder::time};
        break;
    case oldestByTime:
        scan.start = api::FromOldest{api::RecordOrder::time};
        break;
    case fromOffset:
        scan.start = api::FromOffset{withoutSpaces(offset_->text()).toLongLong()};
        break;
    case fromTime:
        scan.start = api::FromTime{time_->timeMs().value_or(0)};
        break;
    }

    return scan;
}

api::ScanRecords ScanBar::liveCommand() const {
    api::ScanRecords scan;
    scan.resolve_schemas = true;
    scan.partitions.assign(selectedPartitions_.begin(), selectedPartitions_.end());
    if (parsedFilter_)
        scan.where = parsedFilter_;
    else
        scan.contains = filter_->text().toStdString();
    scan.key = key_;

    const TopicViewSettings::ReadOptions& extras = viewSettings_->readOptions();
    scan.read_committed = extras.committed;
    scan.control = extras.control;
    scan.mark_aborted = extras.markAborted && !extras.committed;

    scan.start = api::LiveTail{};
    return scan;
}

QString ScanBar::filterDescription() const {
    QStringList parts;
    if (key_) parts << tr("key %1").arg(cellText(*key_, 60));
    if (!filter_->text().isEmpty()) parts << u"“%1”"_s.arg(filter_->text());
    return parts.join(u" · "_s);
}

void ScanBar::searchKey(const std::vector<base::Byte>& key) {
    key_ = key;
    filter_->clear();
    start_->setCurrentIndex(firstWritten);
    choosePartitions({});
    debounceTimer_.stop();
}

void ScanBar::startAt(int partition, qint64 offset) {
    key_.reset();
    filter_->clear();
    start_->setCurrentIndex(fromOffset);
    offset_->setText(QString::number(offset));
    choosePartitions({partition});
    debounceTimer_.stop();
}

void ScanBar::startAtTime(qint64 timeMs) {
    start_->setCurrentIndex(fromTime);
    time_->setTimeMs(timeMs);
    debounceTimer_.stop();
}

void ScanBar::focusFilter() {
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
}

void ScanBar::focusOffset() {
    start_->setCurrentIndex(fromOffset);
    offset_->setFocus(Qt::ShortcutFocusReason);
    offset_->selectAll();
}

void ScanBar::setState(State state) {
    state_ = state;
    refresh();
}

void ScanBar::setReason(const QString& reason) {
    disabledReason_ = reason;
    refresh();
}

QString ScanBar::filterProblem() const {
    return filterProblem_ ? problemMessage(*filterProblem_) : QString();
}

QString ScanBar::problem() const {
    if (!disabledReason_.isEmpty()) return disabledReason_;
    if (filterProblem_) return filterProblem();
    if (start_->currentIndex() == fromTime && !time_->timeMs())
        return tr("Type the time to start from, such as 2026-11-21 10:42, or 10:42 for today.");
    if (start_->currentIndex() != fromOffset) return {};
    bool number = false;
    const qint64 offset = withoutSpaces(offset_->text()).toLongLong(&number);
    return number && offset >= 0 ? QString() : tr("Type the offset to start from.");
}

void ScanBar::refresh() {
    if (!stop_) return;

    partitionsButton_->setText(
        selectedPartitions_.empty()
            ? tr("All partitions")
            : tr("Partitions %1")
                  .arg(fontMetrics().elidedText(partitionsText(selectedPartitions_), Qt::ElideRight, 120)));
    keyChip_->setVisible(key_.has_value());
    if (key_) {
        keyChip_->setText(
            fontMetrics().elidedText(tr("key %1").arg(cellText(*key_, 60)), Qt::ElideRight, 160) + u"  ✕"_s);
    }

    live_->setText(state_ == State::live ? tr("Pause") : state_ == State::paused ? tr("Resume") : tr("Live"));
    live_->setIcon(style::icon(state_ == State::live ? u"pause"_s : u"play"_s));
    stop_->setIcon(style::icon(u"stop"_s));
    read_->setIcon(style::icon(u"refresh"_s));
    savedFiltersAction_->setIcon(style::icon(u"chevron-down"_s));

    enableUnless(read_, problem(), tr("Read records (F5)"));
    enableUnless(live_, disabledReason_.isEmpty() && !isTailing() ? filterProblem() : disabledReason_,
                 isTailing() ? tr("Pause or resume the live tail (Ctrl+P)")
                             : tr("Show records as they arrive (Ctrl+P)"));
    enableUnless(stop_, state_ == State::idle ? tr("Nothing is being read.") : QString(),
                 tr("Stop reading and keep the results (Esc)"));

    arrange(); // The widths may have changed.
}

} // namespace ui
