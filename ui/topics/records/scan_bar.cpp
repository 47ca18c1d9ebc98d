#include "ui/topics/records/scan_bar.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/models/record_text.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/menu_button.h"
#include "ui/core/widgets/wrap_layout.h"
#include "ui/topics/records/fields/field_completer.h"
#include "ui/topics/records/format_text.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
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
    row_ = new QHBoxLayout;
    row_->setSpacing(4);
    beginColumn(this, 4)->addLayout(row_);

    debounceTimer_.setSingleShot(true);
    debounceTimer_.setInterval(scanDebounceMs);
    connect(&debounceTimer_, &QTimer::timeout, this, &ScanBar::requestScan);

    buildStart();
    buildFilter();
    buildButtons();
    buildOptions();
    for (QWidget* field : std::initializer_list<QWidget*>{count_, offset_, time_, endTime_, filter_})
        field->installEventFilter(this);

    connect(viewSettings_, &TopicViewSettings::decodersChanged, this, [this] {
        parseFilter();
        if (!filter_->text().isEmpty()) scheduleScan();
    });
    connect(viewSettings_, &TopicViewSettings::utcChanged, this, [this] {
        showTimeZone();
        if (parsedFilter_ && !parsedFilter_->times().empty()) scheduleScan();
    });
    connect(viewSettings_, &TopicViewSettings::readOptionsChanged, this, &ScanBar::scheduleScan);

    connect(this, &ScanBar::edited, this, &ScanBar::refresh);

    showTimeZone();
    setInput({});
    refreshIcons();
}

void ScanBar::buildStart() {
    start_ = new QComboBox(this);
    start_->addItems({tr("Newest"), tr("Oldest"), tr("Oldest by time"), tr("From offset"), tr("From time")});
    const QStringList help{tr("The records with the latest timestamps in all partitions"),
                           tr("The first records of all partitions in log order"),
                           tr("The earliest timestamps of all partitions; reads every record to find them"),
                           tr("From this offset in each partition, in log order"),
                           tr("From this time, in log order. Records with earlier timestamps are skipped")};
    for (int i = 0; i < help.size(); ++i) start_->setItemData(i, help[i], Qt::ToolTipRole);
    start_->setAccessibleName(tr("Start position"));

    connect(start_, &QComboBox::currentIndexChanged, this, &ScanBar::refresh);
    connect(start_, &QComboBox::activated, this, [this] {
        debounceTimer_.stop();
        if (start_->currentIndex() == ScanInput::fromOffset) focusOffset();
        emit readRequested();
    });

    row_->addWidget(start_);
}

QLabel* ScanBar::addOption(const QString& label, QWidget* field) {
    auto* option = new QWidget(options_);
    QLabel* caption = makeLabel(label, option, style::Text::caption, style::Tone::muted);

    auto* row = new QHBoxLayout(option);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(caption);
    row->addWidget(field);
    options_->layout()->addWidget(option);
    return caption;
}

void ScanBar::buildOptions() {
    options_ = new QWidget(this);
    auto* wrap = new WrapLayout(options_);
    wrap->alignRowsLeft();
    wrap->setSpacing(6);
    layout()->addWidget(options_);

    offset_ = new QLineEdit(this);
    offset_->setAccessibleName(tr("Offset to start from"));
    addOption(tr("Offset"), offset_);

    time_ = withName(new TimeEdit(this), "scanStartTime");
    time_->setAccessibleName(tr("Time to start from"));
    timeLabel_ = addOption({}, time_);

    endTime_ = withName(new TimeEdit(this), "scanEndTime");
    endTime_->setRangeEnd();
    endTime_->setAccessibleName(tr("End time"));
    endTime_->setPlaceholderText(tr("no end time"));
    endTimeLabel_ = addOption({}, endTime_);

    for (QLineEdit* field : std::initializer_list<QLineEdit*>{offset_, time_, endTime_}) {
        field->setFixedWidth(fontMetrics().horizontalAdvance(u'0') * (field == offset_ ? 14 : 23));
        connect(field, &QLineEdit::textChanged, this, &ScanBar::edited);
    }

    count_ = new QSpinBox(this);
    count_->setRange(1, ScanInput::maxPageSize);
    count_->setSingleStep(500);
    count_->setGroupSeparatorShown(true);
    count_->setKeyboardTracking(false);
    count_->setAccessibleName(tr("Records per page"));
    count_->setToolTip(tr("Records per page, across all partitions"));
    connect(count_, &QSpinBox::valueChanged, this, &ScanBar::scheduleScan);
    countLabel_ = addOption(tr("Page size"), count_);

    partitionsButton_ =
        new MenuButton({}, "scanPartitions", options_, [this](QMenu& menu) { fillMenu(menu); });
    partitionsButton_->setAccessibleName(tr("Partitions to read"));

    latestPerKey_ = withName(new QCheckBox(tr("Latest of each key"), options_), "latestPerKey");
    latestPerKey_->setToolTip(
        tr("Only the latest record of each key, as after compaction. Reads the whole topic"));
    connect(latestPerKey_, &QCheckBox::clicked, this, &ScanBar::requestScan);
    connect(latestPerKey_, &QCheckBox::toggled, this, &ScanBar::refresh);

    keyChip_ = new QPushButton(options_);
    keyChip_->setToolTip(tr("Showing only records with this exact key. Click to show all keys"));
    connect(keyChip_, &QPushButton::clicked, this, [this] {
        key_.reset();
        refresh();
        requestScan();
    });

    for (QWidget* option : QWidgetList{partitionsButton_, latestPerKey_, keyChip_}) wrap->addWidget(option);
}

void ScanBar::buildFilter() {
    filter_ = withName(new QLineEdit(this), "recordFilter");
    filter_->setPlaceholderText(tr("text, or $.total > 10"));
    filter_->setAccessibleName(tr("Search key, value and headers"));
    filter_->setClearButtonEnabled(true);
    filter_->setToolTip(tr(
        "Searches the key, value and headers of each record. Press Enter to read (Ctrl+F).\nFields: $.status "
        "== \"shipped\" && $.total > 10, also key, headers.NAME, partition, offset, size; ~ means "
        "contains."));
    filter_->setMinimumWidth(fontMetrics().averageCharWidth() * 10);

    filtersMenu_ = new QMenu(filter_);
    savedFiltersAction_ = filter_->addAction(style::icon(u"chevron-down"_s), QLineEdit::TrailingPosition);
    savedFiltersAction_->setToolTip(tr("Saved filters of this topic"));
    connect(savedFiltersAction_, &QAction::triggered, this, [this] {
        fillFilters();
        filtersMenu_->popup(filter_->mapToGlobal(QPoint(0, filter_->height())));
    });

    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        parseFilter();
        emit edited();
        if (text.isEmpty()) scheduleScan(); // The clear button applies without Enter.
    });

    row_->addWidget(filter_, 1);
}

void ScanBar::buildButtons() {
    showOptions_ = withName(new QPushButton(this), "scanOptions");
    showOptions_->setCheckable(true);
    showOptions_->setAccessibleName(tr("More options"));
    showOptions_->setToolTip(tr("End time, page size, partitions and the latest record of each key"));

    read_ = new QPushButton(this);
    read_->setAccessibleName(tr("Read records"));
    stop_ = new QPushButton(this);
    stop_->setAccessibleName(tr("Stop"));
    live_ = withName(new QPushButton(this), "liveTail");

    connect(showOptions_, &QPushButton::toggled, this, &ScanBar::refresh);
    connect(read_, &QPushButton::clicked, this, &ScanBar::readRequested);
    connect(stop_, &QPushButton::clicked, this, &ScanBar::stopRequested);
    connect(live_, &QPushButton::clicked, this, &ScanBar::toggleLive);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &ScanBar::refreshIcons);

    for (QPushButton* button : {showOptions_, read_, stop_}) style::setKind(button, "quiet"_L1);
    for (QPushButton* button : {showOptions_, read_, stop_, live_}) row_->addWidget(button);
}

void ScanBar::prependControl(QWidget* control) {
    row_->insertWidget(0, control);
}

void ScanBar::appendControl(QWidget* control) {
    row_->addWidget(control);
}

void ScanBar::toggleLive() {
    if (isTailing())
        emit pauseRequested(state_ == State::live);
    else
        emit liveRequested();
}

void ScanBar::enableMultiTopicMode() {
    isMultiTopic_ = true;
    live_->hide();
    style::setKind(read_, "primary"_L1);
    read_->setIcon({});
    stop_->setText(tr("Stop"));
    read_->setText(tr("Search"));
    read_->setAccessibleName(tr("Search"));

    count_->setSingleStep(100);
    count_->setValue(100);
    debounceTimer_.stop();
    countLabel_->setText(tr("Limit per topic"));
    count_->setAccessibleName(tr("Limit per topic"));
    count_->setToolTip(tr("The maximum number of matches in each topic"));

    savedFiltersAction_->setToolTip(tr("Saved filters"));
    setFocusProxy(filter_);
    refresh();
}

void ScanBar::scheduleScan() {
    emit edited();
    debounceTimer_.start();
}

void ScanBar::requestScan() {
    debounceTimer_.stop();
    if (isTailing() && describesTail())
        emit liveRequested();
    else
        emit readRequested();
}

bool ScanBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter) return QWidget::eventFilter(watched, event);

    if (watched == count_) count_->interpretText();
    requestScan();
    return true;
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

void ScanBar::parseFilter() {
    parsedFilter_.reset();
    filterProblem_.reset();

    const std::string text = filter_->text().toStdString();
    if (serde::Filter::looks_like_filter(text)) {
        auto parsed = serde::Filter::parse(text, viewSettings_->decoder(TopicViewSettings::key),
                                           viewSettings_->decoder(TopicViewSettings::value),
                                           {.utc = viewSettings_->isUtc()});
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
    if (std::exchange(partitionCount_, count) == count) return;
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
    api::ScanRecords scan;
    scan.resolve_schemas = true;
    scan.partitions.assign(selectedPartitions_.begin(), selectedPartitions_.end());
    if (parsedFilter_)
        scan.where = parsedFilter_;
    else
        scan.contains = filter_->text().toStdString();
    scan.key = key_;

    const TopicViewSettings::ReadOptions& extras = viewSettings_->readOptions();
    scan.read_committed = !extras.markAborted;
    scan.control = extras.control;
    scan.mark_aborted = extras.markAborted;

    if (!scan.contains.empty()) {
        scan.key_format = viewSettings_->decoder(TopicViewSettings::key).spec();
        scan.value_format = viewSettings_->decoder(TopicViewSettings::value).spec();
    }

    if (!endTime_->text().isEmpty()) scan.until_ms = endTime_->timeMs();
    scan.latest_per_key = latestPerKey_->isChecked();
    scan.limit = count_->value();

    switch (start_->currentIndex()) {
    case ScanInput::newest:
        scan.start = api::FromNewest{api::RecordOrder::time};
        break;
    case ScanInput::oldest:
        scan.start = api::FromOldest{api::RecordOrder::written};
        break;
    case ScanInput::oldestByTime:
        scan.start = api::FromOldest{api::RecordOrder::time};
        break;
    case ScanInput::fromOffset:
        scan.start = api::FromOffset{withoutSpaces(offset_->text()).toLongLong()};
        break;
    case ScanInput::fromTime:
        scan.start = api::FromTime{time_->timeMs().value_or(0)};
        break;
    }

    return scan;
}

QString ScanBar::filterDescription() const {
    QStringList parts;
    if (key_) parts << tr("key %1").arg(cellText(*key_, 60));
    if (!filter_->text().isEmpty()) parts << u"“%1”"_s.arg(filter_->text());
    return parts.join(u" · "_s);
}

ScanInput ScanBar::input() const {
    // "10:42" would mean another time tomorrow.
    const auto withDate = [this](const TimeEdit& field) {
        const auto timeMs = field.text().isEmpty() ? std::nullopt : field.timeMs();
        return timeMs ? format::dateTime(*timeMs, viewSettings_->isUtc()).remove(".000"_L1) : field.text();
    };

    const auto start = static_cast<ScanInput::Start>(start_->currentIndex());
    return {.start = start,
            .offset = offset_->text(),
            .startTime = start == ScanInput::fromTime ? withDate(*time_) : QString(),
            .endTime = withDate(*endTime_),
            .pageSize = count_->value(),
            .partitions = selectedPartitions_,
            .filter = filter_->text(),
            .key = key_,
            .latestPerKey = latestPerKey_->isChecked()};
}

void ScanBar::setInput(const ScanInput& input) {
    const QSignalBlocker blocker(this);
    start_->setCurrentIndex(input.start);
    offset_->setText(input.offset);
    time_->setText(input.startTime);
    if (input.startTime.isEmpty()) time_->setTimeMs((wallMs() / 1000 - 3600) * 1000);
    endTime_->setText(input.endTime);

    count_->setValue(input.pageSize);
    selectedPartitions_ = input.partitions;
    key_ = input.key;
    latestPerKey_->setChecked(input.latestPerKey);

    setFilter(input.filter);
    refresh();
}

bool ScanBar::describesTail() const {
    return start_->currentIndex() == ScanInput::newest && endTime_->text().isEmpty() &&
           !latestPerKey_->isChecked();
}

void ScanBar::prepareTail() {
    start_->setCurrentIndex(ScanInput::newest);
    endTime_->clear();
    latestPerKey_->setChecked(false);
}

void ScanBar::showTimeZone() {
    const bool utc = viewSettings_->isUtc();
    time_->setUtc(utc);
    endTime_->setUtc(utc);
    timeLabel_->setText(utc ? tr("From (UTC)") : tr("From"));
    endTimeLabel_->setText(utc ? tr("Until (UTC)") : tr("Until"));
}

void ScanBar::setFields(std::shared_ptr<const profile::Result> fields) {
    if (!completer_) completer_ = new FieldCompleter(*filter_);
    completer_->setFields(std::move(fields));
}

void ScanBar::focusFilter() {
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
}

void ScanBar::focusOffset() {
    start_->setCurrentIndex(ScanInput::fromOffset);
    offset_->setFocus(Qt::ShortcutFocusReason);
    offset_->selectAll();
}

void ScanBar::setState(State state) {
    if (std::exchange(state_, state) != state) refresh();
}

void ScanBar::setReason(const QString& reason) {
    if (std::exchange(disabledReason_, reason) != reason) refresh();
}

QString ScanBar::inputProblem() const {
    if (filterProblem_) return problemMessage(*filterProblem_);

    const bool hasStart = start_->currentIndex() == ScanInput::fromTime, hasEnd = !endTime_->text().isEmpty();
    if (hasStart && !time_->timeMs()) {
        return tr("Type the time to start from, such as 2026-11-21 10:42, 10:42 for today, or @1767225600 in "
                  "seconds.");
    }
    if (hasEnd && !endTime_->timeMs())
        return tr("Type an end time such as 2026-11-21 10:42, or leave it empty.");
    if (hasStart && hasEnd && endTime_->timeMs() < time_->timeMs())
        return tr("The end time is before the start time.");

    if (start_->currentIndex() != ScanInput::fromOffset) return {};
    bool number = false;
    const qint64 offset = withoutSpaces(offset_->text()).toLongLong(&number);
    return number && offset >= 0 ? QString() : tr("Type the offset to start from.");
}

void ScanBar::refreshOptions() {
    const auto isOffered = [this](const QWidget* field, bool isSet) {
        return isSet || showOptions_->isChecked() || field->hasFocus();
    };
    const std::pair<QWidget*, bool> visibility[] = {
        {offset_->parentWidget(), start_->currentIndex() == ScanInput::fromOffset},
        {time_->parentWidget(), start_->currentIndex() == ScanInput::fromTime},
        {endTime_->parentWidget(),
         isOffered(endTime_, start_->currentIndex() == ScanInput::fromTime || !endTime_->text().isEmpty())},
        {count_->parentWidget(), isOffered(count_, false)},
        {partitionsButton_, !isMultiTopic_ && isOffered(partitionsButton_, !selectedPartitions_.empty())},
        {latestPerKey_, isOffered(latestPerKey_, latestPerKey_->isChecked())},
        {keyChip_, key_.has_value()}};

    for (const auto& [option, shown] : visibility) option->setVisible(shown);
    options_->setVisible(std::ranges::any_of(visibility, [](const auto& entry) { return entry.second; }));

    const QString someSelected = selectedPartitions_.size() == 1 ? tr("Partition %1") : tr("Partitions %1");
    partitionsButton_->setText(selectedPartitions_.empty()
                                   ? tr("All partitions")
                                   : someSelected.arg(fontMetrics().elidedText(
                                         partitionsText(selectedPartitions_), Qt::ElideRight, 120)));
    if (key_) {
        keyChip_->setText(
            fontMetrics().elidedText(tr("key %1").arg(cellText(*key_, 60)), Qt::ElideRight, 160) + u"  ✕"_s);
    }
}

void ScanBar::refreshIcons() {
    showOptions_->setIcon(style::icon(u"settings"_s));
    stop_->setIcon(style::icon(u"stop"_s));
    if (!isMultiTopic_) read_->setIcon(style::icon(u"refresh"_s));
    savedFiltersAction_->setIcon(style::icon(u"chevron-down"_s));
}

void ScanBar::refresh() {
    refreshOptions();

    // The list is only as wide as its current item, which leaves more room for the filter.
    const auto textWidth = [this](int item) {
        return start_->fontMetrics().horizontalAdvance(start_->itemText(item));
    };
    int widest = 0;
    for (int item = 0; item < start_->count(); ++item) widest = std::max(widest, textWidth(item));
    start_->ensurePolished();
    start_->setFixedWidth(start_->sizeHint().width() - widest + textWidth(start_->currentIndex()) + 2);
    start_->view()->setMinimumWidth(start_->sizeHint().width());
    start_->setToolTip(start_->currentData(Qt::ToolTipRole).toString());

    read_->setVisible(isMultiTopic_ || state_ == State::idle);
    stop_->setVisible(isMultiTopic_ || state_ != State::idle);
    live_->setText(state_ == State::live ? tr("Pause") : state_ == State::paused ? tr("Resume") : tr("Live"));

    enableUnless(read_, problem(), tr("Read records (F5)"));
    enableUnless(live_, isTailing() ? QString() : disabledReason_,
                 isTailing() ? tr("Pause or resume the live tail (Ctrl+P)")
                             : tr("Show records as they arrive (Ctrl+P)"));
    enableUnless(stop_, state_ == State::idle ? tr("Nothing is being read.") : QString(),
                 tr("Stop reading and keep the results (Esc)"));
}

} // namespace ui
