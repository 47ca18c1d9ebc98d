#include "ui/topics/records/fields/comparison_dialog.h"

#include "profile/conditions.h"
#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/clusters/window_host.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/search_popup.h"
#include "ui/topics/records/fields/figures_table.h"
#include "ui/topics/records/fields/profile_text.h"
#include "ui/topics/records/fields/summary_view.h"
#include "ui/topics/records/topic_view_settings.h"

#include <QButtonGroup>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString comparedTitle(const ComparisonDialog::Side& side, const ClusterContext& own) {
    const QString topic = qt(side.selection.topic);
    return &side.cluster == &own ? topic : ComparisonDialog::tr("%1 of %2").arg(topic, side.cluster.name());
}

/// All records of a topic, in the formats that the user has chosen for it.
api::ScanRecords wholeTopic(const ClusterContext& cluster, const QString& topic) {
    const TopicViewSettings settings(cluster.name(), topic);
    return {.topic = topic.toStdString(),
            .key_format = settings.decoder(TopicViewSettings::key).spec(),
            .value_format = settings.decoder(TopicViewSettings::value).spec()};
}

} // namespace

void ComparisonDialog::prompt(QWidget* anchor, const Side& here, const QString& filter,
                              const std::function<void(const QString&)>& showRecords) {
    QList<QPointer<ClusterContext>> clusters{&here.cluster};
    if (auto* host = dynamic_cast<WindowHost*>(anchor->window())) {
        for (const auto& cluster : host->openClusters().clusters()) {
            if (cluster.get() != &here.cluster && consumeDisabledReason(*cluster).isEmpty()) {
                clusters << cluster.get();
            }
        }
    }

    SearchPopup::Items items;
    for (qsizetype index = 0; index < clusters.size(); ++index) {
        for (const auto& [key, row] : clusters[index]->bridge().topics()) {
            if (row.internal || (index == 0 && key.name == here.selection.topic)) continue;
            const QString title = comparedTitle({*clusters[index], {.topic = key.name}}, here.cluster);
            items.emplace_back(title, u"%1/%2"_s.arg(index).arg(qt(key.name)));
        }
    }
    if (items.isEmpty()) items.emplace_back(tr("No open cluster has another topic"), QString());

    auto* popup = new SearchPopup(tr("Compare with the topic"), std::move(items), anchor);
    connect(popup, &SearchPopup::chosen, anchor, [=](const QVariant& value) {
        const QString topic = value.toString().section(u'/', 1);
        ClusterContext* const other = clusters[value.toString().section(u'/', 0, 0).toInt()];
        if (!other || topic.isEmpty()) return;

        auto* dialog = new ComparisonDialog(here, {*other, wholeTopic(*other, topic), here.field}, filter,
                                            anchor->window());
        connect(dialog, &ComparisonDialog::recordsRequested, anchor, showRecords);
        connect(other, &ClusterContext::aboutToClose, dialog, [dialog] { delete dialog; });
        showDialog(here.cluster, dialog);
    });
    popup->open({});
}

ComparisonDialog::ComparisonDialog(const Side& here, const Side& there, const QString& filter,
                                   QWidget* parent)
    : DialogFrame(tr("Compare %1 with %2").arg(qt(here.selection.topic), comparedTitle(there, here.cluster)),
                  filter.isEmpty()
                      ? tr("The values of %1.").arg(here.field)
                      : tr("The values of %1, in the records that match %2.").arg(here.field, filter),
                  parent),
      here_(here), there_(there),
      otherField_(makeButton({}, "otherField", this, [this] { promptForOtherField(); })),
      differences_(new QButtonGroup(this)), table_(withName(new FiguresTable(this), "comparisonTable")),
      note_(makeNote("comparisonNote", style::Tone::muted, this)) {
    otherField_->setAutoDefault(false);
    form().add(tr("Field in %1").arg(qt(there.selection.topic)), otherField_);

    auto* row = new QHBoxLayout;
    for (int difference = 0; difference < std::ssize(profile::Comparison::difference_names); ++difference) {
        QPushButton* button = makeButton({}, "difference", this, [this] { showComparison(); });
        button->setCheckable(true);
        button->setAutoDefault(false);
        button->setChecked(difference == 0);
        style::setKind(button, "segment"_L1);
        differences_->addButton(button, difference);
        row->addWidget(button);
    }
    row->addStretch();

    table_->setAccessibleName(tr("Values"));
    note_->setTextFormat(Qt::PlainText);
    body().addLayout(row);
    body().addWidget(table_, 1);
    body().addWidget(note_);

    setSubmit(tr("Compare"), [this] { start(); });
    dismissButton()->setText(tr("Close"));
    readAll_ = addButton(tr("Read all"), "compareAll", [this] {
        readsAll_ = true;
        submit();
    });
    export_ = addButton(tr("Export…"), "exportComparison", [this] {
        const QString difference = qt(profile::Comparison::difference_names[differences_->checkedId()]);
        table_->exportRows(qt(here_.selection.topic) + u'-' + difference, profile::Comparison::writer());
    });
    resizeInCharacters(100, 34);

    connect(table_, &DataTable::rowActivated, this,
            [this](const QModelIndex& index) { openRecords(static_cast<std::size_t>(index.row())); });
    connect(table_, &FiguresTable::orderRequested, this, &ComparisonDialog::compare);
    for (ProfileReader* reader : {&hereReader_, &thereReader_})
        connect(reader, &ProfileReader::changed, this, &ComparisonDialog::onProgress, Qt::QueuedConnection);
    connect(&fieldsReader_, &ProfileReader::changed, this, [this] {
        if (!fieldsReader_.progress().isComplete) return;
        promptForField(
            otherField_, fieldsReader_.progress().result, {}, [](const profile::Field&) { return true; },
            [this](const std::string& path) {
                there_.field = qt(path);
                start();
            });
    });
    start();
}

void ComparisonDialog::start() {
    ++generation_;
    comparison_.reset();
    otherField_->setText(elidedButtonText(*this, there_.field, 60) + u'…');
    showComparison();

    beginWork(tr("Reading…"));
    thereReader_.clear();
    read(hereReader_, here_);
}

void ComparisonDialog::promptForOtherField() {
    constexpr std::int64_t enoughRecords = 10'000;
    fieldsReader_.read({there_.selection, {.wants_fields = true}, enoughRecords});
}

void ComparisonDialog::read(ProfileReader& reader, const Side& side) {
    reader.read({.selection = side.selection,
                 .query = profile::comparison_query(side.field.toStdString()),
                 .sample_records = readsAll_ ? std::nullopt : std::optional(sampleRecordsOf(side.cluster))});
}

QString ComparisonDialog::problemOf(const ProfileReader& reader, const Side& side) {
    const ProfileReader::Progress& progress = reader.progress();
    const QString topic = comparedTitle(side, here_.cluster);
    if (!progress.failure.isEmpty()) return topic + u": "_s + progress.failure;

    // A value that a sample lacks would look like a difference.
    if (progress.isSample()) {
        readAll_->show();
        return tr("%1 has %2, and a comparison must read them all.")
            .arg(topic, topicSizeText(progress.coverage));
    }
    if (progress.isReading) return {};
    if (!progress.isComplete) return tr("%1 was not read to its end.").arg(topic);
    if (progress.result->summary.absent_fields.empty()) return {};

    const QString reason = qt(progress.result->undecodable_reason);
    return QString(tr("No record of %1 has the field %2.").arg(topic, side.field) + u' ' + reason).trimmed();
}

void ComparisonDialog::onProgress() {
    if (!isBusy()) return;

    const bool readsThere = !thereReader_.request().selection.topic.empty();
    ProfileReader& reader = readsThere ? thereReader_ : hereReader_;
    if (const QString problem = problemOf(reader, readsThere ? there_ : here_); !problem.isEmpty()) {
        showError(problem);
        note_->clear();
        if (readsThere && reader.progress().isComplete && !reader.progress().isSample())
            promptForOtherField();
        return reader.stop();
    }

    const api::ProfileResponse::Coverage& coverage = reader.progress().coverage;
    note_->setText(tr("%1: %2 read")
                       .arg(qt(reader.request().selection.topic),
                            shareText(coverage.records - coverage.unread, coverage.records)));
    if (reader.progress().isReading) return;
    if (!readsThere) return read(thereReader_, there_);

    compare(order_);
}

void ComparisonDialog::compare(profile::RowOrder order) {
    if (!hereReader_.progress().isComplete || !thereReader_.progress().isComplete) return;
    if (!comparison_ && !isBusy()) return;

    const auto work = [here = hereReader_.progress().result, there = thereReader_.progress().result, order] {
        auto found = std::make_shared<profile::Comparison>(profile::compare(here->summary, there->summary));
        if (order == profile::RowOrder()) return found;

        for (profile::Table& values : found->values) values = profile::sorted_table(values, order);
        return found;
    };
    runInPool(work, this,
              [this, order, generation = ++generation_](std::shared_ptr<profile::Comparison> found) {
                  if (generation != generation_) return;
                  comparison_ = std::move(found);
                  order_ = order;
                  showError({});
                  showComparison();
              });
}

void ComparisonDialog::showComparison() {
    const QString here = comparedTitle(here_, here_.cluster), there = comparedTitle(there_, here_.cluster);
    const QStringList titles{tr("Only in %1").arg(here), tr("Only in %1").arg(there), tr("Repeated")};
    for (int difference = 0; difference < titles.size(); ++difference) {
        QString title = elidedButtonText(*this, titles[difference], 30);
        if (comparison_) {
            const std::size_t count = comparison_->values[static_cast<std::size_t>(difference)].size();
            title += u" · "_s + format::number(static_cast<qint64>(count));
        }
        differences_->button(difference)->setText(title);
    }

    auto rows =
        comparison_
            ? FiguresTable::Rows(comparison_,
                                 &comparison_->values[static_cast<std::size_t>(differences_->checkedId())])
            : std::make_shared<profile::Table>();

    constexpr auto figure = FiguresTable::Column::Kind::figure;
    table_->setRows(rows,
                    {{fieldTitle(here_.field.toStdString())},
                     {tr("Records in %1").arg(here), figure},
                     {tr("Records in %1").arg(there), figure}},
                    order_, false);
    readAll_->hide();
    export_->setEnabled(rows->size() > 0);
    if (!comparison_) return note_->clear();

    QStringList notes{tr("%1 value(s) in both.", nullptr, format::plural(comparison_->in_both))
                          .arg(format::number(comparison_->in_both))};
    for (const auto& [topic, progress, withoutValue] :
         {std::tuple(here, hereReader_.progress(), comparison_->without_value_here),
          std::tuple(there, thereReader_.progress(), comparison_->without_value_there)}) {
        const profile::Result& read = *progress.result;
        QStringList parts{tr("%1: %2 record(s)", nullptr, format::plural(read.matches))
                              .arg(topic, format::number(read.matches))};
        if (withoutValue > 0) parts << tr("%1 without the field").arg(format::number(withoutValue));
        if (read.undecodable > 0) parts << tr("%1 undecodable").arg(format::number(read.undecodable));
        notes << parts.join(u" · "_s) << progress.omissions;
    }
    note_->setText(notes.join(u'\n'));
}

void ComparisonDialog::openRecords(std::size_t row) {
    const profile::TypedText cell = table_->rows()->cell(row, 0);
    const profile::Value value{cell.type, std::string(cell.text)};
    const bool isMoreThere = table_->rows()->integer(row, 2) > table_->rows()->integer(row, 1);

    const QString condition =
        qt(profile::value_condition((isMoreThere ? there_ : here_).field.toStdString(), value));
    if (!isMoreThere) return emit recordsRequested(condition);

    // The window's location is saved, so it must not keep a value.
    const QStringList view{qt(there_.selection.topic), u"records"_s};
    there_.cluster.go(u"topic"_s, view + QStringList{condition});
    there_.cluster.navigator().replace({there_.cluster.key(), u"topic"_s, view});
}

} // namespace ui
