#include "ui/topics/records/fields/summary_view.h"

#include "profile/conditions.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/search_popup.h"
#include "ui/core/widgets/wrap_layout.h"
#include "ui/topics/records/fields/figures_table.h"
#include "ui/topics/records/fields/profile_text.h"

#include <QStackedWidget>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

std::vector<FiguresTable::Column> summaryColumns(const profile::SummaryQuery& query) {
    using Kind = FiguresTable::Column::Kind;

    std::vector<FiguresTable::Column> columns;
    for (const std::string& field : query.by) {
        columns.push_back({fieldTitle(field)});
        if (!profile::is_time_step(field)) continue;

        const profile::TimeSpan step = profile::time_step_at(field, {}, 0);
        columns.back() = {fieldTitle(field), Kind::time, step.to_ms - step.from_ms};
    }

    columns.push_back({SummaryView::tr("Records"), Kind::count});
    for (const profile::Measure& measure : query.measures)
        columns.push_back({measureTitle(measure), Kind::figure});
    return columns;
}

/// What the rows leave out.
QString summaryNote(const profile::Summary& summary, const profile::SummaryQuery& query) {
    QStringList notes;
    if (const auto rows = static_cast<qint64>(summary.rows.size()); rows < summary.groups) {
        notes << SummaryView::tr(
                     "These are the first %1 of %2 row(s). ripariumctl topic summarize prints all.", nullptr,
                     format::plural(summary.groups))
                     .arg(format::number(rows), format::number(summary.groups));
    }
    for (const std::string& field : summary.absent_fields)
        notes << SummaryView::tr("No matching record has %1.").arg(qt(field));
    for (const auto& [measure, count] : std::views::zip(query.measures, summary.non_numbers)) {
        if (count == 0) continue;
        notes << SummaryView::tr("%1 leaves out %2 value(s) without a number.", nullptr,
                                 format::plural(count))
                     .arg(measureTitle(measure), format::number(count));
    }
    if (summary.is_rounded) notes << SummaryView::tr("Some figures are rounded to 38 digits.");
    return notes.join(u' ');
}

} // namespace

void promptForField(QWidget* button, const ProfileResult& fields, const QString& none,
                    const std::function<bool(const profile::Field&)>& isOffered,
                    const std::function<void(const std::string&)>& then) {
    SearchPopup::Items items;
    if (!none.isEmpty()) items.emplace_back(none, QString());
    for (const profile::Field& field : fields ? std::span(fields->fields) : std::span<const profile::Field>())
        if (field.scalars > 0 && isOffered(field)) items.emplace_back(fieldTitle(field.path), qt(field.path));

    auto* popup = new SearchPopup(SummaryView::tr("Find a field"), std::move(items), button);
    QObject::connect(popup, &SearchPopup::chosen, button,
                     [then](const QVariant& path) { then(path.toString().toStdString()); });
    popup->open({});
}

// ---- SummaryChips

SummaryChips::SummaryChips(QWidget* parent)
    : QWidget(parent),
      add_(new MenuButton(tr("Add"), "addToSummary", this, [this](QMenu& menu) { fillAddMenu(menu); })) {
    auto* wrap = new WrapLayout(this);
    wrap->alignRowsLeft();
    wrap->setSpacing(4);
    wrap->addWidget(add_);
    style::setKind(add_, "link"_L1);
}

void SummaryChips::edit(const std::function<void(profile::SummaryQuery&)>& change) {
    profile::SummaryQuery edited = query_;
    change(edited);
    edited.order.reset();
    emit queryEdited(edited);
}

void SummaryChips::addChip(const QString& title, std::function<void(profile::SummaryQuery&)> remove) {
    QPushButton* chip = makeButton(elidedButtonText(*this, title, 30) + u"  ✕"_s, "summaryChip", this,
                                   [this, remove = std::move(remove)] { edit(remove); });
    chip->setAccessibleName(tr("Remove %1").arg(title));
    layout()->addWidget(chip);
    chips_ << chip;
}

void SummaryChips::setQuery(const profile::SummaryQuery& query, ProfileResult fields) {
    fields_ = std::move(fields);
    if (std::exchange(query_, query) == query) return;

    if (isAncestorOf(window()->focusWidget())) add_->setFocus();
    for (QWidget* chip : std::exchange(chips_, {})) {
        chip->hide();
        chip->deleteLater();
    }

    layout()->removeWidget(add_);
    for (const std::string& field : query.by)
        addChip(fieldTitle(field), [field](profile::SummaryQuery& it) { std::erase(it.by, field); });
    for (const profile::Measure& measure : query.measures) {
        addChip(measureTitle(measure),
                [measure](profile::SummaryQuery& it) { std::erase(it.measures, measure); });
    }
    layout()->addWidget(add_);
}

void SummaryChips::fillAddMenu(QMenu& menu) {
    menu.addAction(tr("Group by a field…"), this, [this] {
        const auto isNew = [this](const profile::Field& it) {
            return !std::ranges::contains(query_.by, it.path);
        };
        promptForField(add_, fields_, {}, isNew, [this](const std::string& path) {
            edit([&](profile::SummaryQuery& it) {
                it.by.insert(std::ranges::find_if(it.by, profile::is_time_step), path);
            });
        });
    });

    QMenu* steps = menu.addMenu(tr("Group by time"));
    for (const std::string_view step : profile::time_steps) {
        steps->addAction(fieldTitle(step), this, [this, step] {
            edit([&](profile::SummaryQuery& it) {
                std::erase_if(it.by, profile::is_time_step);
                it.by.emplace_back(step);
            });
        });
    }
    menu.addSeparator();

    const QStringList titles{tr("Distinct count…"), tr("Sum…"), tr("Minimum…"), tr("Mean…"), tr("Maximum…")};
    for (qsizetype index = 0; index < titles.size(); ++index) {
        const auto kind = static_cast<profile::Measure::Kind>(index);
        const auto isOffered = [this, kind](const profile::Field& it) {
            const bool isSuitable = kind == profile::Measure::Kind::distinct || it.numbers;
            return isSuitable && !std::ranges::contains(query_.measures, profile::Measure{kind, it.path});
        };
        const auto addMeasure = [this, kind](const std::string& path) {
            edit([&](profile::SummaryQuery& it) { it.measures.push_back({kind, path}); });
        };
        menu.addAction(titles[index], this,
                       [=, this] { promptForField(add_, fields_, {}, isOffered, addMeasure); });
    }
}

// ---- SummaryView

SummaryView::SummaryView(QWidget* parent)
    : QWidget(parent), stack_(new QStackedWidget(this)),
      table_(withName(new FiguresTable(stack_), "summaryTable")), empty_(new EmptyState(stack_)),
      note_(makeNote("summaryNote", style::Tone::warning, this)) {
    table_->setAccessibleName(tr("Summary"));
    stack_->addWidget(empty_);
    stack_->addWidget(table_);
    note_->setTextFormat(Qt::PlainText);

    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 2, 1, 2);
    card->body()->addWidget(stack_);
    QVBoxLayout* column = beginColumn(this, 4);
    column->addWidget(card, 1);
    column->addWidget(note_);

    connect(table_, &FiguresTable::orderRequested, this, &SummaryView::orderRequested);
    connect(table_, &DataTable::rowActivated, this, [this](const QModelIndex& index) {
        const auto row = static_cast<std::size_t>(index.row());
        emit conditionChosen(qt(profile::row_condition(query_, zone_, *table_->rows(), row)));
    });
}

void SummaryView::showSummary(const ProfileReader& reader, const profile::SummaryQuery& wanted, bool utc) {
    const ProfileReader::Progress& progress = reader.progress();
    const std::optional<profile::SummaryQuery>& asked = reader.request().query.summary;
    const bool hasSummary = asked && progress.result && progress.result->summary.rows.size() > 0;
    stack_->setCurrentWidget(hasSummary ? static_cast<QWidget*>(table_) : empty_);

    if (!hasSummary) {
        note_->hide();
        if (!progress.failure.isEmpty())
            return empty_->offer(u"warning"_s, tr("There is no summary"), progress.failure);
        if (progress.isReading) return empty_->offer(u"search"_s, tr("Reading…"));
        return empty_->offer(u"search"_s,
                             progress.isComplete ? tr("No record matches") : tr("There is no summary"));
    }

    profile::SummaryQuery shown = *asked;
    shown.order = wanted.order;
    const profile::Summary& summary = progress.result->summary;
    FiguresTable::Rows rows = table_->rows();
    if (progress.result != result_ || shown != query_) {
        const bool isInOrder = shown.row_order() == asked->row_order();
        rows = isInOrder
                   ? FiguresTable::Rows(progress.result, &summary.rows)
                   : std::make_shared<profile::Table>(profile::sorted_table(summary.rows, shown.row_order()));
    }

    result_ = progress.result;
    query_ = std::move(shown);
    zone_ = reader.request().query.zone;
    table_->setRows(std::move(rows), summaryColumns(query_), query_.row_order(), utc);
    setOptionalText(note_, summaryNote(summary, query_));
}

bool SummaryView::hasRows() const {
    return stack_->currentWidget() == table_;
}

void SummaryView::exportRows(QString name) {
    if (!hasRows()) return;

    const std::size_t rows = table_->rows()->size();
    if (std::cmp_less(rows, result_->summary.groups)) name += u"-first-%1"_s.arg(rows);
    table_->exportRows(name, query_.writer(zone_));
}

} // namespace ui
