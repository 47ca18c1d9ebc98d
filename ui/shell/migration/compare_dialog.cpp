#include "ui/shell/migration/compare_dialog.h"

#include "api/documents/dump_gaps.h"
#include "api/documents/placement.h"
#include "ui/core/help/guide_window.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/shell/migration/change_table.h"
#include "ui/shell/migration/cluster_picker.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QShortcut>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int allResourceTypes = 100;

} // namespace

CompareDialog::CompareDialog(MigrationHost host, ClusterContext* current, QWidget* parent)
    : DialogFrame(tr("Compare clusters and documents"),
                  tr("Brokers, topics with their configuration, users, ACLs, quotas, schemas and connectors "
                     "are compared. Records and passwords are not."),
                  parent),
      host_(std::move(host)) {
    body().addLayout(makePickerRow());
    body().addLayout(makeFilterRow());
    body().addWidget(table_ = new ChangeTable(ChangeMode::comparison, this), 1);
    body().addWidget(brokers_ = new NotesView(tr("Broker differences"), 3, this));
    brokers_->setObjectName(u"brokerDifferences"_s);
    summary_ = withName(addText({}), "summary");
    body().addWidget(notes_ = new NotesView(tr("What was not compared"), 3, this));
    addDialogHelp(*this, u"migration"_s);
    copyButton_ = addButton(tr("Copy as text"), "copyDifferences", [this] { copyDifferences(); });

    for (Side& side : sides_) {
        connect(side.picker, &ClusterPicker::selectionChanged, this, [this, &side] { restartReading(side); });
        connect(side.picker, &ClusterPicker::stateChanged, this, [this, &side] {
            if (side.requested) return;
            read(side);
            compare();
        });
    }
    connect(new QShortcut(Qt::Key_F5, this), &QShortcut::activated, this, &CompareDialog::refresh);
    resizeInCharacters(144, 38);
    if (current) sides_[0].picker->selectCluster(*current);
    sides_[1].picker->selectAnotherCluster(current);
    compare();
}

QLayout* CompareDialog::makePickerRow() {
    auto* row = new QHBoxLayout;

    const auto addSide = [&](Side& side, const QString& title, const QString& name) {
        side.picker = new ClusterPicker(host_, title, ClusterPicker::Documents::offered, this);
        side.picker->setObjectName(name);
        row->addWidget(new QLabel(title, this));
        row->addWidget(side.picker, 1);
    };

    addSide(sides_[0], tr("Left"), u"left"_s);
    row->addWidget(
        makeButton(tr("Swap"), "swap", this, [this] { sides_[0].picker->swapWith(*sides_[1].picker); }));
    addSide(sides_[1], tr("Right"), u"right"_s);

    QPushButton* again = makeButton(tr("Refresh"), "refresh", this, [this] { refresh(); });
    again->setToolTip(tr("Read both sides again (F5)"));
    row->addWidget(again);
    return row;
}

QLayout* CompareDialog::makeFilterRow() {
    auto* row = new QHBoxLayout;
    row->setSpacing(4);

    QList<std::pair<int, QString>> segments{{allResourceTypes, tr("All")}};
    for (const api::ResourceList& list : api::resource_lists()) {
        if (const QString title = resourceFilterTitle(list.type); !title.isEmpty())
            segments.push_back({static_cast<int>(list.type), title});
    }
    types_ = addSegments(*row, segments, allResourceTypes, this);
    row->addStretch();

    row->addWidget(placement_ = withName(new QCheckBox(tr("Placement"), this), "placement"));
    placement_->setToolTip(tr("Also compare the AZ of each broker, and the replicas of each partition"));
    placement_->setChecked(true);
    connect(placement_, &QCheckBox::toggled, this, &CompareDialog::compare);
    row->addSpacing(8);

    row->addWidget(filter_ = new FilterEdit(tr("Filter differences"), this), 1);
    filter_->setObjectName(u"filter"_s);

    connect(types_, &QButtonGroup::idClicked, this, &CompareDialog::showDifferences);
    connect(filter_, &QLineEdit::textChanged, this, &CompareDialog::showDifferences);
    return row;
}

void CompareDialog::refresh() {
    for (Side& side : sides_) {
        if (!side.picker->problem().isEmpty()) side.picker->disconnectContext();
        restartReading(side);
    }
}

void CompareDialog::restartReading(Side& side) {
    side = {side.picker, std::nullopt, {}, false, side.sequence + 1};
    read(side);
    compare();
}

void CompareDialog::read(Side& side) {
    const QString name = side.picker->selectedName();
    if (const QString path = side.picker->document(); !path.isEmpty()) {
        side.requested = true;

        const auto onLoaded = [this, &side, name,
                               sequence = side.sequence](const base::Result<api::ClusterDocument>& document) {
            if (sequence != side.sequence) return;
            if (document)
                side.contents = ComparedSide{name, true, document->resources, {}};
            else
                side.failure = qt(document.error().detail);
            if (document && document->layout) side.contents->brokers = api::brokers_of(*document->layout);
            compare();
        };

        return loadDocumentInPool(host_.migration, path, this, onLoaded);
    }

    SessionBridge* bridge = side.picker->bridge();
    if (!bridge || !side.picker->problem().isEmpty()) return;

    side.requested = true;
    const auto onResponse = [this, &side, name,
                             sequence = side.sequence](Reply<api::ResourcesResponse> reply) {
        if (sequence != side.sequence) return;

        // Unread jobs are whole sections, which the dialog lists as not compared.
        api::ResourcesResponse dump = *reply;
        const auto isOfJobs = [](const api::DumpGap& gap) { return gap.part == api::DumpGap::Part::jobs; };
        if (reply && std::ranges::all_of(dump.gaps, isOfJobs)) api::accept_gaps(dump);

        const auto complete = reply ? api::check_complete(dump, api::DumpUse::document) : base::Result<>();
        if (!complete) {
            side.failure = qt(complete.error().detail);
        } else if (reply) {
            side.contents =
                ComparedSide{name, false, dump.resources, toStringList(dump.warnings), api::brokers_of(dump)};
        } else {
            side.failure = reply.error();
        }

        compare();
    };

    bridge->ask(api::DumpResources{}, this, onResponse);
}

bool CompareDialog::showPendingSide() {
    for (const Side& side : sides_) {
        if (side.contents || side.picker->isConnecting()) continue;
        if (const QString why = side.failure.isEmpty() ? side.picker->problem() : side.failure;
            !why.isEmpty()) {
            table_->showPlaceholder(u"warning"_s, tr("Could not read %1").arg(side.picker->selectedName()),
                                    why);
            return true;
        }
    }

    if (!sides_[0].picker->hasSelection() || !sides_[1].picker->hasSelection()) {
        table_->showPlaceholder(u"cluster"_s, tr("Choose two sides"),
                                tr("Each side can be an open cluster, a saved context or a document."));
        return true;
    }

    for (const Side& side : sides_) {
        if (!side.contents) {
            table_->showPlaceholder(u"clock"_s, tr("Reading %1…").arg(side.picker->selectedName()));
            return true;
        }
    }

    return false;
}

void CompareDialog::findDifferences() {
    const ComparedSide &left = *sides_[0].contents, &right = *sides_[1].contents;
    differences_ = api::compare_resources(left.resources, right.resources);
    brokerDifferences_ = brokerDifferences(left, right);
    comparisonNotes_ = comparisonNotes(left, right);
    if (!placement_->isChecked() || !left.brokers || !right.brokers) return;

    const api::PlacementDifferences placement = api::compare_placement(*left.brokers, *right.brokers);
    api::merge_placement(placement, *differences_);
    brokerDifferences_ << brokerAzDifferences(placement.brokers);
    if (!placement.renumbered.empty()) {
        comparisonNotes_ << tr("These brokers count as the same (left = right): %1.")
                                .arg(qt(api::broker_ids_text(placement.renumbered)));
    }
}

void CompareDialog::compare() {
    differences_.reset();
    brokerDifferences_.clear();
    comparisonNotes_.clear();
    if (!showPendingSide()) findDifferences();

    placement_->setEnabled(std::ranges::none_of(
        sides_, [](const Side& side) { return side.contents && side.contents->isDocument; }));
    notes_->setNotes(comparisonNotes_);
    setOptionalText(summary_,
                    differences_ ? changeCountsText(*differences_, ChangeMode::comparison) : QString());
    showDifferences();
}

std::vector<api::ResourceChange> CompareDialog::filteredDifferences() const {
    std::vector<api::ResourceChange> shown = differences_.value_or(std::vector<api::ResourceChange>());
    const int type = types_->checkedId();
    const QString text = filter_->text().trimmed();
    std::erase_if(shown, [&](const api::ResourceChange& change) {
        return (type != allResourceTypes && type != static_cast<int>(change.type)) ||
               !changeText(change, ChangeMode::comparison).contains(text, Qt::CaseInsensitive);
    });
    return shown;
}

QStringList CompareDialog::filteredBrokerDifferences() const {
    if (types_->checkedId() != allResourceTypes) return {};
    return brokerDifferences_.filter(filter_->text().trimmed(), Qt::CaseInsensitive);
}

void CompareDialog::showDifferences() {
    std::vector<api::ResourceChange> shown = filteredDifferences();
    const QStringList brokers = filteredBrokerDifferences();
    brokers_->setNotes(brokers);
    enableUnless(copyButton_,
                 shown.empty() && brokers.isEmpty() ? tr("There are no differences to copy.") : QString());
    if (!differences_) return;

    const ComparedSide &left = *sides_[0].contents, &right = *sides_[1].contents;
    const QString compared = resourceCountsText(comparedResources(left, right));
    if (differences_->empty() && !brokerDifferences_.isEmpty()) {
        table_->showPlaceholder(u"info"_s, tr("Only the brokers differ"));
    } else if (compared.isEmpty()) {
        table_->showPlaceholder(u"info"_s, tr("Nothing to compare"),
                                tr("No type of resource is available on both sides."));
    } else if (differences_->empty()) {
        table_->showPlaceholder(u"check"_s, tr("No differences"),
                                tr("%1 and %2 have the same %3.").arg(left.name, right.name, compared));
    } else {
        table_->showPlaceholder(u"search"_s, tr("No differences match the filter"),
                                tr("Choose All and clear the filter to see the others."));
    }

    table_->setChanges(std::move(shown));
}

void CompareDialog::copyDifferences() {
    const ComparedSide &left = *sides_[0].contents, &right = *sides_[1].contents;
    QStringList lines{tr("Left: %1. Right: %2.").arg(left.name, right.name)};
    for (const api::ResourceChange& change : filteredDifferences())
        lines << changeText(change, ChangeMode::comparison);
    lines << filteredBrokerDifferences() << comparisonNotes_;
    QGuiApplication::clipboard()->setText(lines.join(u'\n') + u'\n');
}

} // namespace ui
