#include "ui/features/migration/clone_dialog.h"

#include "api/analysis/resource_diff.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/features/migration/resource_text.h"

#include <QCheckBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QSpinBox>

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
    : QDialog(parent), source_(source), host_(std::move(host)) {
    setWindowTitle(tr("Clone locally"));
    QVBoxLayout* column = beginDialog(
        this, tr("Clone %1 locally").arg(source.name()),
        tr("A new local cluster gets the same AZs, topics, configuration and ACLs, so that you can "
           "rehearse a failure on it. The original is only read."));
    column->addWidget(form_ = makeForm());
    column->addWidget(problem_ = makePlainLabel("problem", style::Tone::bad, this));
    column->addWidget(contents_ = makePlainLabel("contents", style::Tone::normal, this));
    column->addWidget(notes_ = new NotesView(tr("What is adapted"), 5, this));
    column->addWidget(banner_ = makePlainBanner(this));
    column->addStretch();
    column->addWidget(status_ = makePlainLabel("status", style::Tone::normal, this));
    column->addWidget(progress_ = new QProgressBar(this));
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    QDialogButtonBox* buttons = addDialogButtons(this, tr("Cancel"), u"migration"_s);
    dismissButton_ = buttons->findChild<QPushButton*>(u"dismiss"_s);
    openButton_ = makeDialogButton(tr("Open the clone"), "openClone", this, [this] { openClone(); });
    buttons->addButton(openButton_, QDialogButtonBox::ActionRole);
    cloneButton_ = addPrimaryButton(buttons, tr("Create and start"), "clone", [this] { start(); });
    for (QWidget* later : std::initializer_list<QWidget*>{status_, progress_, openButton_}) later->hide();

    connect(name_, &QLineEdit::textChanged, this, [this](const QString& name) {
        if (!folderEditedByUser_) folder_->setText(u"~/Riparium/"_s + name.trimmed());
        updateControls();
    });
    connect(folder_, &QLineEdit::textEdited, this, [this] { folderEditedByUser_ = true; });
    connect(folder_, &QLineEdit::textChanged, this, &CloneDialog::updateControls);
    connect(copyRecords_, &QCheckBox::toggled, records_, &QWidget::setEnabled);
    name_->setText(localClusterName(qt(source.bridge().cluster().name)).left(48) + u"-clone"_s);
    name_->setFocus();
    resizeInCharacters(this, 96, 30);
    read();
}

QWidget* CloneDialog::makeForm() {
    auto* form = new QWidget(this);
    name_ = new QLineEdit(form);
    name_->setObjectName(u"name"_s);
    folder_ = new QLineEdit(form);
    folder_->setObjectName(u"folder"_s);
    folder_->setAccessibleName(tr("Data folder"));
    auto* place = new QHBoxLayout;
    place->addWidget(folder_, 1);
    place->addWidget(makeDialogButton(tr("Choose…"), "chooseFolder", form, [this] { chooseFolder(); }));
    copyRecords_ = new QCheckBox(tr("Copy the newest records of each topic:"), form);
    copyRecords_->setObjectName(u"copyRecords"_s);
    copyRecords_->setToolTip(tr("The records are stored on this computer, unencrypted."));
    records_ = new QSpinBox(form);
    records_->setObjectName(u"records"_s);
    records_->setAccessibleName(tr("Records per topic"));
    records_->setRange(1, 100'000'000);
    records_->setValue(1000);
    records_->setEnabled(false);
    auto* rows = new QFormLayout(form);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addRow(tr("Name"), name_);
    rows->addRow(tr("Data folder"), place);
    rows->addRow(tr("Records"), lineOf({copyRecords_, records_}, {}));
    return form;
}

void CloneDialog::chooseFolder() {
    auto* dialog = new QFileDialog(this, tr("Data folder"), QDir::homePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        folderEditedByUser_ = true;
        folder_->setText(path);
    });
    dialog->open();
}

void CloneDialog::read() {
    banner_->progress(tr("Reading the resources of %1…").arg(source_.name()));
    source_.bridge().submit(api::DumpResources{}, this, [this](const api::ResponseBody& response) {
        if (const auto* dump = response.get_if<api::ResourcesResponse>()) return showDump(*dump);
        if (const auto* failed = response.get_if<api::Failed>())
            banner_->showMessage(Banner::Kind::bad,
                                 tr("Could not read the resources: %1").arg(failureMessage(*failed)),
                                 tr("Retry"), [this] { read(); });
    });
}

void CloneDialog::showDump(const api::ResourcesResponse& dump) {
    api::LocalDocument clone = api::clone_of(dump, "clone");
    QStringList notes = toStringList(dump.warnings) + toStringList(clone.notes);
    notes.removeDuplicates();
    notes_->setNotes(notes);
    if (!clone.document.layout)
        return banner_->showMessage(Banner::Kind::bad, tr("%1 reported no brokers.").arg(source_.name()),
                                    tr("Retry"), [this] { read(); });
    banner_->hide();
    topicPatterns_ = clonedTopicPatterns(clone.document.resources);
    document_ = std::move(clone.document);
    const api::ClusterLayout& shape = *document_->layout;
    const QStringList parts{tr("%n AZ(s)", nullptr, static_cast<int>(shape.azs.size())),
                            tr("%n broker(s)", nullptr, static_cast<int>(shape.broker_count())),
                            resourceCountsText(document_->resources)};
    contents_->setText((notes.isEmpty() ? tr("The clone gets %1. Nothing has to be adapted.")
                                        : tr("The clone gets %1. It differs from the original:"))
                           .arg(parts.join(u", "_s)));
    updateControls();
}

api::ClusterLayout CloneDialog::cloneLayout() const {
    api::ClusterLayout named = *document_->layout;
    named.name = name_->text().trimmed().toStdString();
    return named;
}

QString CloneDialog::documentPath() const {
    return expandUserPath(folder_->text()) + u'/' + name_->text().trimmed() + u".riparium"_s;
}

QString CloneDialog::inputProblem() const {
    if (!document_) return {};
    if (const auto problems = api::problems_of(cloneLayout()); !problems.empty())
        return qt(problems.front().message);
    if (!QDir::isAbsolutePath(expandUserPath(folder_->text()))) return tr("Enter the full path of a folder.");
    if (QFileInfo::exists(documentPath()))
        return tr("%1 already exists. Choose another name or folder.").arg(documentPath());
    return {};
}

void CloneDialog::updateControls() {
    const QString problem = inputProblem();
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
    enableUnless(cloneButton_, document_ ? problem : tr("The cluster has not been read yet."));
}

void CloneDialog::start() {
    cancelling_ = false;
    // The input can be corrected for as long as no cluster has been created.
    if (!job_ || job_->step() == CloneJob::Step::create) {
        delete job_;
        CloneRequest request{{cloneLayout(), document_->resources},
                             documentPath(),
                             source_.reference(),
                             topicPatterns_,
                             std::nullopt};
        if (copyRecords_->isChecked()) request.newestRecords = records_->value();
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
        return tr("Creating the topics, ACLs and quotas…");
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
    if (done && copy.warnings.empty()) return openClone();
    form_->setEnabled(!running && !created);
    status_->setText(stepText());
    status_->setVisible(running);
    const CopyTotals totals = copyTotals(copy);
    progress_->setRange(0, totals.total > 0 ? cloneProgressSteps : 0);
    progress_->setValue(static_cast<int>(totals.fraction() * cloneProgressSteps));
    progress_->setVisible(running);
    cloneButton_->setVisible(!running && !done);
    if (created) cloneButton_->setText(job_->failure().isEmpty() ? tr("Resume") : tr("Retry"));
    openButton_->setVisible(!running && job_->clone());
    dismissButton_->setText(running || !created ? tr("Cancel") : tr("Close"));
    if (running) return banner_->hide();
    if (done) {
        notes_->setNotes(toStringList(copy.warnings));
        banner_->showMessage(Banner::Kind::warning, tr("The clone is ready, but copying gave warnings."));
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
    if (!job_ || !job_->isRunning() || cancelling_) return QDialog::reject();
    cancelling_ = true;
    job_->cancel();
    showJob();
}

} // namespace ui
