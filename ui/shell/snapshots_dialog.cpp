#include "ui/shell/snapshots_dialog.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/clusters/open_clusters.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/table_card.h"

#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class SnapshotColumn { name, time, size };

Line snapshotLine(const api::Snapshot& snapshot) {
    Line line(qt(snapshot.name));
    line[SnapshotColumn::name] = {qt(snapshot.name)};
    if (!snapshot.damage.empty()) {
        line[SnapshotColumn::time] = {.text = qt(snapshot.damage), .isBad = true};
        return line;
    }

    line[SnapshotColumn::time] = {format::timeWithDate(snapshot.time_ms, wallMs()), qint64{snapshot.time_ms}};
    line[SnapshotColumn::size] = {format::bytes(snapshot.bytes), qint64{snapshot.bytes},
                                  SnapshotsDialog::tr("Of all replicas, including the files that it shares")};
    return line;
}

} // namespace

SnapshotsDialog::SnapshotsDialog(ClusterContext& cluster, QWidget* parent)
    : DialogFrame(
          tr("Snapshots of %1").arg(cluster.name()),
          tr("A snapshot has the layout, records, groups, schemas, users, ACLs and settings of one instant."),
          parent),
      cluster_(cluster), name_(new QLineEdit(this)),
      list_(new TableCard(u"snapshots"_s, tr("Snapshots"),
                          {{SnapshotColumn::name, tr("Name")},
                           {SnapshotColumn::time, tr("Time")},
                           {SnapshotColumn::size, tr("Size"), true}},
                          this)),
      take_(makePrimaryButton(tr("Take snapshot"), "takeSnapshot", this, [this] { take(); })) {
    name_->setAccessibleName(tr("Name"));
    name_->setPlaceholderText(tr("Name (optional)"));
    list_->empty().offer(u"clock"_s, tr("No snapshots yet"));

    auto* row = new QHBoxLayout;
    row->addWidget(name_, 1);
    row->addWidget(take_);
    body().addLayout(row);
    body().addWidget(list_, 1);
    outcome_ = addText({});

    const auto role = QDialogButtonBox::ResetRole;
    forSelection_ = {addButton(
                         tr("Restore…"), "restoreSnapshot", [this] { confirmRestore(); }, role),
                     addButton(
                         tr("Export…"), "exportSnapshot", [this] { confirmExport(); }, role),
                     addButton(tr("Delete…"), "deleteSnapshot", [this] { confirmDelete(); }, role)};
    setEnterButton(take_);
    resizeInCharacters(76, 24);

    connect(list_, &TableCard::selectionChanged, this, &SnapshotsDialog::updateButtons);
    updateButtons();
    load();
}

QString SnapshotsDialog::selectedName() const {
    return list_->key().as<QString>().value_or(QString());
}

void SnapshotsDialog::updateButtons() {
    take_->setEnabled(!isBusy());
    for (QPushButton* button : std::as_const(forSelection_))
        button->setEnabled(!isBusy() && !selectedName().isEmpty());
}

void SnapshotsDialog::load(const QString& selected) {
    cluster_.bridge().ask(api::ListSnapshots{}, this, [this, selected](Reply<api::SnapshotsResponse> reply) {
        if (!reply) return showError(reply.error());

        list_->set(reply->snapshots | std::views::transform(snapshotLine) | std::ranges::to<std::vector>());
        if (!selected.isEmpty()) list_->select(selected);
        list_->ensureSelection();
        updateButtons();
    });
}

void SnapshotsDialog::send(api::Command command, const QString& activity, const QString& done) {
    beginWork(activity);
    outcome_->hide();
    updateButtons();

    cluster_.bridge().submit(std::move(command), this, [this, done](const api::ResponseBody& body) {
        const auto* failure = body.get_if<api::Failed>();
        const auto* saved = body.get_if<api::Snapshot>();
        showError(failure ? qt(failure->detail) : QString());

        outcome_->setText(saved ? done.arg(qt(saved->name)) : done);
        outcome_->setVisible(!failure);
        if (saved) name_->clear();
        updateButtons();
        load(saved ? qt(saved->name) : QString());
    });
}

void SnapshotsDialog::take() {
    send(api::CreateSnapshot{name_->text().trimmed().toStdString()}, tr("Saving…"),
         tr("Saved the snapshot %1."));
}

/// The clients are listed anew, because the dialog may have been open for long.
void SnapshotsDialog::confirmRestore() {
    const auto ask = [this, name = selectedName()](Reply<api::SnapshotsResponse> reply) {
        if (!reply) return showError(reply.error());

        QStringList notes;
        for (const api::Text& note : api::restore_consequences(*reply)) notes << translated(note);
        confirmAction(cluster_, this, tr("Restore the snapshot %1?").arg(name), notes.join(u"\n\n"_s),
                      tr("Restore"), danger, [this, name] {
                          send(api::RestoreSnapshot{name.toStdString()}, tr("Restoring…"),
                               tr("Restored. To undo that, restore %1."));
                      });
    };
    cluster_.bridge().ask(api::ListSnapshots{}, this, ask);
}

void SnapshotsDialog::confirmExport() {
    const QString name = selectedName(), ending = QString::fromLatin1(api::snapshot_file_ending);
    auto* dialog = new DialogFrame(
        tr("Export the snapshot %1").arg(name),
        tr("Whoever has the file can read all records, unless the cluster is encrypted."), this);
    auto* secrets = new QCheckBox(tr("Include private keys and passwords"), dialog);
    dialog->body().addWidget(secrets);

    dialog->openWithAction(cluster_, tr("Choose a file…"), [=, this] {
        const auto write = [=, this, withSecrets = secrets->isChecked()](const QString& path,
                                                                         const QString&) {
            send(api::ExportSnapshot{name.toStdString(), path.toStdString(), withSecrets}, tr("Exporting…"),
                 tr("Exported to %1.").arg(path));
        };
        dialog->accept();
        promptSavePath(this, tr("Export the snapshot %1").arg(name), name + ending,
                       {tr("Snapshots (*%1)").arg(ending)}, write);
    });
}

void SnapshotsDialog::confirmDelete() {
    const QString name = selectedName();
    const Deletion deletion{name, tr("Delete the snapshot %1?").arg(name), tr("This cannot be undone."),
                            tr("Delete snapshot")};
    confirmDeletion(cluster_, this, deletion, [this, name] {
        send(api::DeleteSnapshot{name.toStdString()}, tr("Deleting…"),
             tr("Deleted the snapshot %1.").arg(name));
    });
}

void addSnapshotActions(PaneRegistry& registry) {
    const auto add = [&](const QString& id, const QString& title, bool takesOne) {
        const auto run = [takesOne](ClusterContext* cluster, QWidget* window) {
            auto* dialog = new SnapshotsDialog(*cluster, window);
            openDialog(*cluster, dialog);
            if (takesOne) dialog->take();
        };
        registry.add(ActionInfo{.id = id,
                                .title = title,
                                .menu = u"cluster"_s,
                                .group = 3,
                                .run = run,
                                .keywords = u"backup, checkpoint, restore, roll back, go back"_s,
                                .offeredFor = OfferedFor::local});
    };
    add(u"snapshot.take"_s, SnapshotsDialog::tr("Take snapshot"), true);
    add(u"snapshot.list"_s, SnapshotsDialog::tr("Snapshots…"), false);
}

void openSnapshotFile(OpenClusters& clusters, const QString& file, QWidget* window) {
    const QFileInfo info(file);
    const QString stem = info.absoluteDir().filePath(info.completeBaseName());
    QString folder = stem + u".data"_s;
    for (int number = 2; QFileInfo::exists(folder); ++number)
        folder = u"%1-%2.data"_s.arg(stem, QString::number(number));

    auto* progress =
        new DialogFrame(SnapshotsDialog::tr("Open the snapshot %1").arg(info.fileName()),
                        SnapshotsDialog::tr("It becomes a new cluster in %1.").arg(folder), window);
    const DialogFrame::Completion finish = progress->beginWork(SnapshotsDialog::tr("Unpacking…"));
    progress->openStandalone();

    clusters.factory().importSnapshot(
        file, folder, &clusters, [&clusters, folder, finish](const base::Result<>& done) {
            finish(done ? QString() : qt(done.error().detail));
            if (ClusterContext* cluster = done ? clusters.open(folder) : nullptr) {
                cluster->go(u"home"_s);
                cluster->start();
            }
        });
}

} // namespace ui
