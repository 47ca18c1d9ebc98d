#include "ui/shell/migration/clone_dialog.h"

#include "api/documents/dump_gaps.h"
#include "api/documents/placement.h"
#include "ui/core/help/guide_window.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/shell/migration/resource_text.h"

#include <QDir>
#include <QProgressBar>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int cloneProgressSteps = 1000;

std::vector<std::string> clonedTopicPatterns(const api::ClusterResources& clone) {
    if (!clone.topics) return {};
    // Beyond this, matching the names is slow. The wildcard also selects system topics such as _schemas.
    constexpr std::size_t maxNamedTopics = 400;
    if (clone.topics->size() > maxNamedTopics) return {".*"};
    QStringList names;
    for (const api::TopicSpec& topic : *clone.topics) names << qt(topic.name);
    return patternsForTopics(names);
}

} // namespace

CloneDialog::CloneDialog(ClusterContext& source, MigrationHost host, QWidget* parent)
    : DialogFrame(
          tr("Clone %1 locally").arg(source.name()),
          tr("A new local cluster gets the same brokers, topics, replica placement, configuration and "
             "ACLs, so that you can rehearse a failure on it. The original is only read."),
          parent),
      source_(source), host_(std::move(host)) {
    body().addWidget(form_ = makeForm());
    contents_ = withName(addText({}), "contents");
    body().addWidget(notes_ = new NotesView(tr("What is adapted"), 5, this));
    body().addWidget(banner_ = new Banner(this));
    body().addStretch();

    status_ = withName(addText({}), "status");
    body().addWidget(progress_ = new QProgressBar(this));
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));

    addDialogHelp(*this, u"migration"_s);
    openButton_ = addButton(tr("Open the clone"), "openClone", [this] { openClone(); });
    addRule([this] { return clone_ ? QString() : tr("The cluster has not been read yet."); });
    withName(setSubmit(tr("Create and start"), [this] { start(); }), "clone");
    for (QWidget* later : std::initializer_list<QWidget*>{progress_, openButton_}) later->hide();

    connect(name_, &QLineEdit::textChanged, this, [this](const QString& name) {
        if (!folderEditedByUser_) folder_->setText(u"~/Riparium/"_s + name.trimmed());
    });
    connect(folder_, &QLineEdit::textEdited, this, [this] { folderEditedByUser_ = true; });

    name_->setText(localClusterName(qt(source.bridge().cluster().name)).left(48) + u"-clone"_s);
    name_->setFocus();

    resizeInCharacters(96, 30);
    read();
}

QWidget* CloneDialog::makeForm() {
    auto* page = new QWidget(this);
    FormLayout& rows = addForm(page);
    name_ = withName(rows.addLine(tr("Name")), "name");
    folder_ = withName(rows.addPath(tr("Data folder"), FormLayout::Path::folder), "folder");
    if (source_.bridge().cluster().security.at_rest) addMasterKeyField(rows);

    copyRecords_ = withName(
        rows.addCheck(tr("Copy the newest records of each topic, and the lag of each group")), "copyRecords");
    records_ = withName(rows.addNumber(tr("Records per topic"), {1, 100'000'000}, 1000), "records");
    if (!masterKey_) rows.setHint(records_, tr("The records are stored on this computer, unencrypted."));
    keptFields_ = addKeptFieldsField(rows);
    masks_ = addMasksField(rows);

    rows.onChange([this, &rows] {
        rows.setFieldVisible(records_, copyRecords_->isChecked());
        rows.setFieldVisible(keptFields_, copyRecords_->isChecked());
        rows.setFieldVisible(masks_, copyRecords_->isChecked());
    });

    connect(copyRecords_, &QCheckBox::toggled, this, &CloneDialog::showNotes);

    rows.addRule(copyRecords_, [this] {
        const auto readable = api::check_records_readable(dump_);
        return readable || !copyRecords_->isChecked() ? QString() : qt(readable.error().detail);
    });
    rows.addRule(name_, [this] {
        if (!clone_) return QString();
        const auto problems = api::problems_of(cloneLayout());
        return problems.empty() ? QString() : qt(problems.front().message);
    });
    rows.addRule(folder_, [this] {
        if (!QDir::isAbsolutePath(expandUserPath(folder_->text())))
            return tr("Enter the full path of a folder.");
        return QFileInfo::exists(documentPath())
                   ? tr("%1 already exists. Choose another name or folder.").arg(documentPath())
                   : QString();
    });

    return page;
}

void CloneDialog::addMasterKeyField(FormLayout& rows) {
    masterKey_ = withName(rows.addPath(tr("Master key"), FormLayout::Path::file), "masterKey");
    rows.setHint(masterKey_, tr("The clone is encrypted like the original. A missing key file is created."));

    rows.addRule(masterKey_, [this] {
        const QFileInfo file(expandUserPath(masterKey_->text()));
        return file.isAbsolute() && !file.isDir() && file.dir().exists()
                   ? QString()
                   : tr("Enter the full path of a key file in an existing folder.");
    });
}

void CloneDialog::read() {
    banner_->progress(tr("Reading the resources of %1…").arg(source_.name()));
    source_.bridge().ask(api::DumpResources{}, this, [this](Reply<api::ResourcesResponse> reply) {
        if (reply) return showDump(*reply);
        banner_->showMessage(Banner::Kind::bad, tr("Could not read the resources: %1").arg(reply.error()),
                             tr("Retry"), [this] { read(); });
    });
}

void CloneDialog::showDump(const api::ResourcesResponse& dump) {
    if (const auto complete = api::check_complete(dump, api::DumpUse::clone); !complete) {
        return banner_->showMessage(Banner::Kind::bad, qt(complete.error().detail), tr("Retry"),
                                    [this] { read(); });
    }

    api::LocalDocument clone = api::clone_of(dump, "clone");
    if (!clone.document.layout) {
        return banner_->showMessage(Banner::Kind::bad, tr("%1 reported no brokers.").arg(source_.name()),
                                    tr("Retry"), [this] { read(); });
    }
    banner_->hide();
    topicPatterns_ = clonedTopicPatterns(clone.document.resources);
    dump_ = dump;
    clone_ = std::move(clone);
    showNotes();
    validate();
}

QStringList CloneDialog::adaptations() const {
    QStringList notes = toStringList(dump_.warnings) + toStringList(clone_->notes);
    notes << qt(api::omitted_groups_note(dump_, copyRecords_->isChecked()));
    notes.removeAll(QString());
    notes.removeDuplicates();
    return notes;
}

void CloneDialog::showNotes() {
    if (!clone_) return;

    const QStringList notes = (job_ ? job_->warnings() : QStringList()) + adaptations();
    notes_->setNotes(notes);

    const api::ClusterLayout& shape = *clone_->document.layout;
    const QStringList parts{tr("%n AZ(s)", nullptr, static_cast<int>(shape.azs.size())),
                            tr("%n broker(s)", nullptr, static_cast<int>(shape.broker_count())),
                            resourceCountsText(clone_->document.resources)};
    setOptionalText(contents_, (notes.isEmpty() ? tr("The clone gets %1. Nothing has to be adapted.")
                                                : tr("The clone gets %1. It differs from the original:"))
                                   .arg(parts.join(u", "_s)));
}

api::ClusterLayout CloneDialog::cloneLayout() const {
    api::ClusterLayout named = *clone_->document.layout;
    named.name = name_->text().trimmed().toStdString();
    return named;
}

QString CloneDialog::documentPath() const {
    return expandUserPath(folder_->text()) + u'/' + name_->text().trimmed() + u".riparium"_s;
}

void CloneDialog::start() {
    cancelling_ = false;
    // The input can be corrected for as long as no cluster has been created.
    if (!job_ || job_->step() == CloneJob::Step::create) {
        delete job_;
        CloneRequest request{{cloneLayout(), clone_->document.resources},
                             documentPath(),
                             source_.reference(),
                             topicPatterns_,
                             std::nullopt};
        request.placement = clone_->placement;
        if (masterKey_) request.masterKey = expandUserPath(masterKey_->text());
        if (copyRecords_->isChecked()) {
            request.newestRecords = records_->value();
            request.copiesGroups = api::omitted_groups_note(dump_, true).empty();
            request.keptFields = fieldNamesOf(*keptFields_);
            request.masks = fieldNamesOf(*masks_);
        }

        job_ = new CloneJob(host_, std::move(request), this);
        connect(job_, &CloneJob::changed, this, &CloneDialog::showJob);
    }

    job_->run();
}

QString CloneDialog::stepText() const {
    if (cancelling_) return tr("Cancelling…");
    switch (job_->step()) {
    case CloneJob::Step::create:
    case CloneJob::Step::start:
        return tr("Starting the local cluster…");
    case CloneJob::Step::apply:
        return tr("Creating the topics, ACLs and quotas, and placing the replicas…");
    case CloneJob::Step::copy:
    case CloneJob::Step::done:
        break;
    }

    const api::CopyProgress& copy = job_->copyProgress();
    return copy.retrying.empty() ? copyStatusText(copy) + u' ' + copyFiguresText(copy, std::nullopt)
                                 : tr("Retrying: %1").arg(qt(copy.retrying));
}

void CloneDialog::showJob() {
    const bool running = job_->isRunning(), done = job_->step() == CloneJob::Step::done;
    const bool created = job_->step() != CloneJob::Step::create;
    const api::CopyProgress& copy = job_->copyProgress();
    if (done && job_->warnings().isEmpty()) return openClone();

    form_->setEnabled(!running && !created);
    status_->setText(stepText());
    status_->setVisible(running);

    const CopyTotals totals = copyTotals(copy);
    progress_->setRange(0, totals.total > 0 ? cloneProgressSteps : 0);
    progress_->setValue(static_cast<int>(totals.fraction() * cloneProgressSteps));
    progress_->setVisible(running);

    submitButton()->setVisible(!running && !done);
    if (created) submitButton()->setText(job_->failure().isEmpty() ? tr("Resume") : tr("Retry"));
    openButton_->setVisible(!running && job_->clone());
    dismissButton()->setText(running || !created ? tr("Cancel") : tr("Close"));
    validate();

    if (running) return banner_->hide();
    if (done) {
        showNotes();
        banner_->showMessage(Banner::Kind::warning,
                             tr("The clone is ready, but there are warnings at the top of the list."));
    } else if (job_->failure().isEmpty()) {
        banner_->showMessage(Banner::Kind::info,
                             tr("Cancelled. The local cluster exists, but is incomplete."));
    } else {
        banner_->showMessage(Banner::Kind::bad, job_->failure());
    }
}

void CloneDialog::openClone() {
    accept();
    if (ClusterContext* clone = job_->clone()) clone->go(u"home"_s);
}

void CloneDialog::reject() {
    if (!job_ || !job_->isRunning() || cancelling_) return DialogFrame::reject();
    cancelling_ = true;
    job_->cancel();
    showJob();
}

} // namespace ui
