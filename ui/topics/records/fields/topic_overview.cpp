#include "ui/topics/records/fields/topic_overview.h"

#include "profile/conditions.h"
#include "ui/core/panes/page_parts.h"
#include "ui/topics/records/fields/comparison_dialog.h"
#include "ui/topics/records/fields/fields_panel.h"
#include "ui/topics/records/fields/match_histogram.h"
#include "ui/topics/records/fields/profile_text.h"
#include "ui/topics/records/fields/summary_view.h"
#include "ui/topics/records/topic_view_settings.h"

#include <QHideEvent>
#include <QTextDocument>
#include <QTimer>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int fieldsPanelCharacters = 38;

const profile::TimeZone& userTimeZone() {
    static const profile::TimeZone zone = profile::TimeZone::local();
    return zone;
}

bool holdsOnlyStructures(const profile::Result& result) {
    const auto value = std::ranges::find(result.fields, "$", &profile::Field::path);
    const auto isOpaque = [](const profile::TypeCount& it) {
        return it.type == serde::ValueType::undecodable;
    };
    return value == result.fields.end() ||
           (value->scalars == 0 && std::ranges::none_of(value->types, isOpaque));
}

} // namespace

TopicOverview::TopicOverview(ClusterContext& cluster, TopicViewSettings& settings, QWidget* records,
                             QWidget* parent)
    : QWidget(parent), cluster_(cluster), settings_(settings), records_(records) {
    fieldsPanel_ = new FieldsPanel(this);
    fieldsPanel_->setFixedWidth(fontMetrics().averageCharWidth() * fieldsPanelCharacters);

    QHBoxLayout* row = beginRow(this, 12);
    row->setContentsMargins(0, 4, 0, 0);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    row->addWidget(fieldsPanel_);

    auto* column = new QVBoxLayout;
    row->addLayout(column, 1);
    column->setSpacing(4);
    column->addWidget(matches_ = buildMatches());
    column->addWidget(switch_ = buildSwitch());
    column->addWidget(records_, 1);
    column->addWidget(summary_ = new SummaryView(this), 1);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    connectFields();
    connect(summary_, &SummaryView::conditionChosen, this, &TopicOverview::recordsRequested);
    connect(summary_, &SummaryView::orderRequested, this,
            [this](profile::RowOrder order) { edit([&](OverviewState& it) { it.summary.order = order; }); });

    connect(&reader_, &ProfileReader::changed, this, &TopicOverview::onProgress);
    connect(&reader_, &ProfileReader::interrupted, this, &TopicOverview::invalidate);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicOverview::reconcile);
    connect(&settings_, &TopicViewSettings::columnsChanged, this, &TopicOverview::refresh);
    for (const auto signal : {&TopicViewSettings::decodersChanged, &TopicViewSettings::utcChanged})
        connect(&settings_, signal, this, [this] { edit([](OverviewState&) {}); }, Qt::QueuedConnection);
    arrange();
}

QWidget* TopicOverview::buildMatches() {
    auto* matches = new QWidget(this);
    matchCount_ = withName(makeLabel({}, matches, style::Text::title), "matchCount");
    coverage_ = withName(makeSummary(matches), "matchCoverage");

    undecodable_ = makeLinkButton({}, "undecodableRecords", matches, [this] {
        constexpr auto undecodable = serde::ValueType::undecodable;
        emit searchRequested(qt(profile::type_condition("key", undecodable) + " || " +
                                profile::type_condition("$", undecodable)));
    });
    readAll_ = makeLinkButton(tr("Read all"), "readWholeTopic", matches, [this] {
        readsAll_ = true;
        isStopped_ = false;
        reconcile();
    });
    allTimes_ = makeLinkButton(tr("All times"), "allTimes", matches, [this] { emit allTimesRequested(); });

    split_ = makeLinkButton({}, "splitHistogram", matches, [this] {
        const auto hasOneValue = [](const profile::Field& it) { return !it.path.contains("[*]"); };
        promptForField(split_, fields_, tr("Do not split"), hasOneValue, [this](const std::string& path) {
            edit([&](OverviewState& it) { it.splitBy = path; });
        });
    });
    split_->setToolTip(tr("Color the bars by the values of a field"));

    histogram_ = new MatchHistogram(matches);
    connect(histogram_, &MatchHistogram::timesChosen, this, &TopicOverview::timesChosen);

    QVBoxLayout* column = beginColumn(matches, 2);
    column->addLayout(lineOf({matchCount_, coverage_}, {undecodable_, readAll_, allTimes_, split_}));
    column->addWidget(histogram_);
    return matches;
}

QWidget* TopicOverview::buildSwitch() {
    const auto segment = [this](const QString& text, const char* name, std::function<void()> pressed) {
        QPushButton* button = makeButton(text, name, this, std::move(pressed));
        button->setCheckable(true);
        style::setKind(button, "segment"_L1);
        return button;
    };
    const auto showSummary = [this](bool shown) {
        edit([&](OverviewState& it) { it.showsSummary = shown; });
    };

    showRecords_ = segment(tr("Records"), "showRecords", std::bind_front(showSummary, false));
    showSummary_ = segment(tr("Summary"), "showSummary", std::bind_front(showSummary, true));
    showSummary_->setToolTip(tr("Count the matches by fields and time"));
    chips_ = new SummaryChips(this);
    connect(chips_, &SummaryChips::queryEdited, this, [this](const profile::SummaryQuery& query) {
        edit([&](OverviewState& it) {
            if (std::ranges::contains(it.summary.by, it.splitBy) &&
                !std::ranges::contains(query.by, it.splitBy))
                it.splitBy.clear();
            it.summary = query;
        });
    });

    showFields_ = makeLinkButton({}, "showFields", this, [this] {
        wantsFields_ = fieldsPanel_->isHidden();
        arrange();
    });

    auto* bar = new QWidget(this);
    QHBoxLayout* row = beginRow(bar, 4);
    row->addWidget(showRecords_, 0, Qt::AlignTop);
    row->addWidget(showSummary_, 0, Qt::AlignTop);
    row->addSpacing(8);
    row->addWidget(chips_, 100);
    row->addStretch(1);
    row->addWidget(showFields_, 0, Qt::AlignTop);
    return bar;
}

void TopicOverview::connectFields() {
    connect(fieldsPanel_, &FieldsPanel::conditionChosen, this, &TopicOverview::conditionChosen);
    connect(fieldsPanel_, &FieldsPanel::markChosen, this, &TopicOverview::showMark);
    connect(fieldsPanel_, &FieldsPanel::groupToggled, this,
            [this](const QString& path) { toggleGroup(path.toStdString()); });
    connect(fieldsPanel_, &FieldsPanel::columnToggled, this, [this](const QString& path) {
        settings_.columns().contains(path) ? settings_.removeColumn(path) : settings_.addColumn(path);
    });
    connect(fieldsPanel_, &FieldsPanel::comparisonRequested, this, [this](const QString& path) {
        if (!selection_) return;
        ComparisonDialog::prompt(showRecords_, {cluster_, wantedProfile().selection, path}, filter_,
                                 [this](const QString& condition) { emit searchRequested(condition); });
    });
}

// ---- state

void TopicOverview::setState(OverviewState state) {
    state_ = std::move(state);
    arrange();
}

void TopicOverview::edit(const std::function<void(OverviewState&)>& change) {
    change(state_);
    isStopped_ = false;
    arrange();
    reconcile();
    emit changed();
}

void TopicOverview::toggleGroup(const std::string& path) {
    edit([&](OverviewState& it) {
        std::vector<std::string>& by = it.summary.by;
        const bool wasShown = std::exchange(it.showsSummary, true);
        it.summary.order.reset();

        if (!std::ranges::contains(by, path)) {
            by.insert(std::ranges::find_if(by, profile::is_time_step), path);
            if (it.splitBy.empty() && !path.contains("[*]")) it.splitBy = path;
        } else if (wasShown) {
            std::erase(by, path);
            if (it.splitBy == path) it.splitBy.clear();
        }
    });
}

void TopicOverview::showMark(const profile::Field& field, const profile::Mark& mark) {
    // A filter cannot name so many values. A summary starts with the most repeated ones.
    if (mark.kind == profile::Mark::Kind::repeats && mark.count > profile::Mark::max_filter_values) {
        return edit([&](OverviewState& it) {
            it.summary = {.by = {field.path}};
            it.showsSummary = true;
        });
    }
    emit recordsRequested(qt(mark.filter));
}

// ---- reading

void TopicOverview::select(const api::ScanRecords& selection, bool follows, const QString& filter) {
    api::ScanRecords matches = api::scan_of_all_matches(selection);
    if (matches != selection_ || isOutdated_) isStopped_ = false;

    selection_ = std::move(matches);
    follows_ = follows;
    filter_ = filter;
    reconcile();
}

void TopicOverview::invalidateIfSmall() {
    constexpr qint64 smallBytes = 16 << 20;
    if (reader_.isRunning() || isStopped_ || reader_.progress().bytesRead >= smallBytes)
        isStale_ = true;
    else
        invalidate();
}

void TopicOverview::clear() {
    selection_.reset();
    fields_.reset();
    reader_.clear();
}

void TopicOverview::stop() {
    isStopped_ = isReading();
    isStale_ = isStale_ || follows_;
    follows_ = false;
    reader_.stop();
}

api::ProfileTopic TopicOverview::wantedProfile() const {
    api::ProfileTopic wanted{
        .selection = *selection_,
        .query = {.wants_fields = true, .split_by = state_.splitBy, .wants_partial_results = true},
        .follows = follows_};
    wanted.selection.key_format = settings_.decoder(TopicViewSettings::key).spec();
    wanted.selection.value_format = settings_.decoder(TopicViewSettings::value).spec();
    if (!settings_.isUtc()) wanted.query.zone = userTimeZone();

    // The user's decoder command may be slow, and the table needs it too.
    constexpr std::int64_t sampleForCommand = 500;
    const bool usesCommand = settings_.decoder(TopicViewSettings::key).format() == serde::Format::command ||
                             settings_.decoder(TopicViewSettings::value).format() == serde::Format::command;
    if (!readsAll_) wanted.sample_records = usesCommand ? sampleForCommand : sampleRecordsOf(cluster_);

    if (state_.showsSummary) {
        wanted.query.summary = state_.summary;
        wanted.query.summary->max_rows = SummaryView::maxRows;
    }
    return wanted;
}

void TopicOverview::reconcile() {
    if (!isVisible() || !selection_ || isStopped_ || !consumeDisabledReason(cluster_).isEmpty())
        return refresh();

    api::ProfileTopic wanted = wantedProfile();
    const api::ProfileTopic& current = reader_.request();
    const ProfileReader::Progress& progress = reader_.progress();
    const bool hasSameRecords = !isOutdated_ && wanted.selection == current.selection &&
                                wanted.sample_records == current.sample_records &&
                                wanted.query.zone == current.query.zone &&
                                (current.follows || !wanted.follows);

    // A summary that is no longer shown does no harm, unless it has failed. One with all its rows can be
    // sorted.
    std::optional<profile::SummaryQuery> summary = current.query.summary;
    const bool hasAllRows =
        progress.isComplete && !reader_.isRunning() &&
        std::cmp_equal(progress.result->summary.rows.size(), progress.result->summary.groups);
    if (summary && hasAllRows) summary->order = state_.summary.order;
    const bool hasSummary =
        wanted.query.summary == summary || (!wanted.query.summary && progress.failure.isEmpty());
    if (hasSameRecords && hasSummary && wanted.query.split_by == current.query.split_by) return refresh();

    areFieldsComplete_ = areFieldsComplete_ && hasSameRecords && !wanted.follows && !isStale_;
    wanted.query.wants_fields = !areFieldsComplete_;
    if (wanted.query.wants_fields) isStale_ = false;
    isOutdated_ = false;
    reader_.read(std::move(wanted));
}

void TopicOverview::onProgress() {
    const ProfileReader::Progress& progress = reader_.progress();
    const bool hasFields = reader_.request().query.wants_fields && (progress.result || !progress.isReading);

    if (hasFields && std::exchange(fields_, progress.result) != progress.result && fields_ &&
        fields_->matches > 0) {
        constexpr std::size_t suggestedColumns = 4;
        settings_.suggestColumns(toStringList(profile::telling_fields(*fields_, suggestedColumns)),
                                 holdsOnlyStructures(*fields_));
        emit fieldsFound(fields_);
    }
    if (hasFields) areFieldsComplete_ = progress.isComplete;

    refresh();
    emit changed();
}

// ---- display

void TopicOverview::refresh() {
    if (!isVisible()) return;
    const ProfileReader::Progress& progress = reader_.progress();

    QString note;
    if (!fields_ || fields_->fields.empty()) {
        note = progress.isReading ? tr("Reading…") : tr("The fields of the matching records appear here.");
    } else if (fields_->has_more_fields) {
        note = tr("Some fields are left out. Their number is limited to %1, and their paths to %2 B.")
                   .arg(format::number(profile::max_fields), format::number(profile::max_path_bytes));
    }
    const auto groupedBy = state_.showsSummary ? state_.summary.by : std::vector<std::string>();
    fieldsPanel_->showResult(fields_, {settings_.columns(), groupedBy, settings_.isUtc()}, note);

    refreshMatches();
    chips_->setQuery(state_.summary, fields_);
    if (state_.showsSummary) summary_->showSummary(reader_, state_.summary, settings_.isUtc());
}

void TopicOverview::refreshMatches() {
    const ProfileReader::Progress& progress = reader_.progress();
    const ProfileResult& result = progress.result;
    const api::ScanRecords& selection = reader_.request().selection;
    const bool isFiltered = selection.where || !selection.contains.empty();

    matchCount_->setText(result ? format::number(result->matches) : QString(format::none));
    QString coverage = progress.isReading ? tr("Counting…") : progress.failure;
    if (result) coverage = coverageText(progress, isFiltered, settings_.isUtc());
    if (result && isStale_) coverage += u" · "_s + tr("the topic may have changed: press F5");
    coverage_->setText(coverage);

    // A profile without the fields decodes only what it needs.
    const ProfileResult& decoded = areFieldsComplete_ && fields_ ? fields_ : result;
    const qint64 undecodable = decoded ? decoded->undecodable : 0;
    undecodable_->setVisible(undecodable > 0);
    undecodable_->setText(tr("%1 undecodable").arg(format::number(undecodable)));
    if (undecodable > 0) {
        undecodable_->setToolTip(
            Qt::convertFromPlainText(qt(decoded->undecodable_reason), Qt::WhiteSpaceNormal));
    }

    readAll_->setVisible(progress.isSample());
    readAll_->setToolTip(tr("Read %1").arg(topicSizeText(progress.coverage)));
    allTimes_->setVisible(selection.until_ms || std::holds_alternative<api::FromTime>(selection.start));
    split_->setText(state_.splitBy.empty()
                        ? tr("Split by…")
                        : elidedButtonText(*this, tr("By %1").arg(fieldTitle(state_.splitBy)), 30));

    // The old bars stay until there are new ones, so that nothing flickers.
    histogram_->setEnabled(result != nullptr);
    if ((result || !progress.isReading) && std::exchange(shownCounts_, result) != result)
        histogram_->setHistogram(result ? result->histogram : profile::Histogram(), settings_.isUtc());
}

void TopicOverview::setNeighbour(Neighbour neighbour) {
    if (std::exchange(neighbour_, neighbour) != neighbour) arrange();
}

void TopicOverview::arrange() {
    constexpr int tableCharacters = 80, detailCharacters = 30, linesForCount = 16, linesForHistogram = 28;
    const int characters = width() / fontMetrics().averageCharWidth(),
              lines = height() / fontMetrics().lineSpacing();
    const Neighbour neighbour = state_.showsSummary ? Neighbour::none : neighbour_;
    const bool isCrowded = neighbour == Neighbour::producePanel || neighbour == Neighbour::below;

    const int needed =
        fieldsPanelCharacters + tableCharacters + (neighbour == Neighbour::detail ? detailCharacters : 0);
    const bool showsFields = wantsFields_.value_or(!isCrowded && characters >= needed);
    fieldsPanel_->setVisible(showsFields);
    showFields_->setText(showsFields ? tr("Hide fields") : tr("Show fields"));

    const bool isShort = lines < (neighbour == Neighbour::below ? 2 : 1) * linesForCount;
    matches_->setVisible(!isShort || state_.showsSummary);
    switch_->setVisible(!isShort || neighbour != Neighbour::below);
    histogram_->setVisible(lines >= linesForHistogram && !isCrowded);
    split_->setVisible(!histogram_->isHidden());

    showRecords_->setChecked(!state_.showsSummary);
    showSummary_->setChecked(state_.showsSummary);
    records_->setVisible(!state_.showsSummary);
    chips_->setVisible(state_.showsSummary);
    summary_->setVisible(state_.showsSummary);
}

QStringList TopicOverview::problems() const {
    // Without any figures, the line of the count names the cause.
    const ProfileReader::Progress& progress = reader_.progress();
    return progress.result && !progress.failure.isEmpty() ? QStringList{progress.failure} + progress.omissions
                                                          : progress.omissions;
}

bool TopicOverview::hasSummaryRows() const {
    return summary_->hasRows();
}

void TopicOverview::exportSummary() {
    // The name is all that tells a reader of the file what its rows cover.
    const ProfileReader::Progress& progress = reader_.progress();
    QString name = qt(reader_.request().selection.topic) + "-summary"_L1;
    if (!progress.isComplete) name += "-incomplete"_L1;
    if (progress.isSample()) name += "-of-sample"_L1;
    summary_->exportRows(name);
}

void TopicOverview::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    // The tab first gives it the selection that it shows.
    QTimer::singleShot(0, this, &TopicOverview::reconcile);
}

void TopicOverview::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (event->spontaneous() || !reader_.isRunning()) return;

    invalidate();
    reader_.stop();
}

void TopicOverview::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

} // namespace ui
