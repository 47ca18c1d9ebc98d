#include "ui/features/migration/apply_dialog.h"

#include "api/analysis/destructive_configs.h"
#include "api/analysis/resource_diff.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/features/migration/change_table.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QShortcut>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

using PlanAction = api::ResourceChange::Action;

int countPlanSteps(const std::vector<api::ResourceChange>& plan) {
    return static_cast<int>(plan.size()) - countChanges(plan, PlanAction::keep);
}

/// Also counts the updates that remove an override, a limit or a credential.
int countPlanDeletions(const std::vector<api::ResourceChange>& plan) {
    return static_cast<int>(std::ranges::count_if(plan, api::deletes_something));
}

/// Returns the part of the step that deletes something. With `withRetention`, that includes the changes to an
/// existing topic that can delete records.
std::optional<api::ResourceChange> destructivePart(api::ResourceChange step, bool withRetention) {
    if (step.action == PlanAction::remove) return step;
    if (step.action != PlanAction::update) return std::nullopt;
    std::erase_if(step.fields, [withRetention](const api::FieldChange& change) {
        const std::string_view field = change.field;
        const bool isRetention =
            field.starts_with(api::config_field_prefix) &&
            api::can_delete_records(field.substr(api::config_field_prefix.size()), change.after.value_or(""));
        return change.after && !(withRetention && isRetention);
    });
    if (step.fields.empty()) return std::nullopt;
    return step;
}

/// Adds a scrolling list to the confirmation that is open over `owner`, below its `consequences`.
void listInConfirmation(QWidget& owner, const QString& consequences, const QStringList& lines) {
    QDialog* dialog = owner.findChildren<QDialog*>(u"confirmDeletion"_s).back();
    auto* column = static_cast<QVBoxLayout*>(dialog->layout());
    auto* list = new NotesView(ApplyDialog::tr("Changes to confirm"), 8, dialog);
    for (QLabel* label : dialog->findChildren<QLabel*>())
        if (label->text() == consequences) column->insertWidget(column->indexOf(label) + 1, list);
    list->setNotes(lines);
    dialog->adjustSize();
}

} // namespace

ApplyDialog::ApplyDialog(ClusterContext& cluster, MigrationPort port, QWidget* parent)
    : QDialog(parent), cluster_(cluster), port_(std::move(port)) {
    setWindowTitle(tr("Apply document"));
    QVBoxLayout* column = beginDialog(
        this, tr("Apply a document to %1").arg(cluster.name()),
        tr("The plan makes the cluster's topics, users, ACLs, quotas, schemas and connectors match "
           "the document. Nothing changes until you apply it."));
    inputs_ = new QWidget(this);
    path_ = new QLineEdit(inputs_);
    path_->setObjectName(u"documentPath"_s);
    path_->setAccessibleName(tr("Document"));
    path_->setPlaceholderText(tr("Path of a YAML or JSON document"));
    prune_ = new QCheckBox(tr("Prune: delete the resources that the document does not declare"), inputs_);
    prune_->setObjectName(u"prune"_s);
    prune_->setToolTip(tr("Only the lists that the document contains are pruned."));
    QPushButton* choose = makeDialogButton(tr("Choose…"), "chooseDocument", inputs_, [this] {
        promptOpenPath(this, tr("Choose a document"), documentFilters(),
                       [this](const QString& path) { load(path); });
    });
    QPushButton* reloadButton = makeDialogButton(tr("Reload"), "reload", inputs_, [this] { reload(); });
    reloadButton->setToolTip(tr("Read the document and the cluster again (F5)"));
    auto* grid = new QGridLayout(inputs_);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(path_, 0, 0);
    grid->addWidget(choose, 0, 1);
    grid->addWidget(reloadButton, 0, 2);
    grid->addWidget(prune_, 1, 0, 1, 3);
    setTabOrder(reloadButton, prune_);
    column->addWidget(inputs_);
    column->addWidget(banner_ = makePlainBanner(this));
    column->addWidget(table_ = new ChangeTable(ChangeMode::plan, this), 1);
    column->addWidget(summary_ = makePlainLabel("summary", style::Tone::normal, this));
    column->addWidget(refusal_ = makePlainLabel("refusal", style::Tone::warning, this));
    // Apply is never the default button, because Enter in the path field loads the document.
    applyButton_ = makeDialogButton({}, "applyDocument", this, [this] { confirmAndApply(); });
    addDialogButtons(this, tr("Close"), u"cluster-documents"_s)
        ->addButton(applyButton_, QDialogButtonBox::ApplyRole);

    connect(path_, &QLineEdit::returnPressed, this, &ApplyDialog::reload);
    connect(path_, &QLineEdit::textEdited, this, [this] {
        resources_.reset();
        discardPlan();
        table_->showPlaceholder(u"document"_s, tr("Press Enter to read the document"));
    });
    connect(prune_, &QCheckBox::toggled, this, &ApplyDialog::plan);
    connect(new QShortcut(Qt::Key_F5, this), &QShortcut::activated, reloadButton, &QPushButton::click);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this, &ApplyDialog::updateControls);
    resizeInCharacters(this, 140, 36);
    reload();
}

void ApplyDialog::load(const QString& path) {
    path_->setText(path);
    reload();
}

void ApplyDialog::reload() {
    resources_.reset();
    discardPlan();
    banner_->hide();
    if (path_->text().trimmed().isEmpty())
        return table_->showPlaceholder(u"document"_s, tr("Choose a document"),
                                       tr("To get a first one, use File > Export."));
    table_->showPlaceholder(u"clock"_s, tr("Reading the document…"));
    loadDocumentInPool(port_, expandUserPath(path_->text()), this,
                       [this, sequence = planSequence_](const base::Result<api::ClusterDocument>& document) {
                           if (sequence == planSequence_) onDocumentLoaded(document);
                       });
}

void ApplyDialog::onDocumentLoaded(const base::Result<api::ClusterDocument>& document) {
    if (!document) {
        banner_->showMessage(Banner::Kind::bad, qt(document.error().detail));
        return table_->showPlaceholder(u"warning"_s, tr("The document cannot be used"),
                                       tr("Nothing was changed. Correct the file, then reload it."));
    }
    resources_ = document->resources;
    plan();
}

void ApplyDialog::discardPlan() {
    plan_.reset();
    ++planSequence_;
    updateControls();
}

void ApplyDialog::plan() {
    if (!resources_) return;
    discardPlan();
    table_->showPlaceholder(u"clock"_s, tr("Planning…"));
    const auto onResponse = [this, sequence = planSequence_](const api::ResponseBody& response) {
        if (sequence != planSequence_) return;
        if (const auto* planned = response.get_if<api::PlanResponse>()) return showPlan(planned->changes);
        if (const auto* failed = response.get_if<api::Failed>())
            table_->showPlaceholder(u"warning"_s, tr("Could not plan the changes"), failureMessage(*failed));
    };
    cluster_.bridge().submit(api::PlanResources{*resources_, prune_->isChecked()}, this, onResponse);
}

void ApplyDialog::showPlan(std::vector<api::ResourceChange> changes) {
    const QString declared = resourceCountsText(*resources_);
    table_->showPlaceholder(
        u"check"_s, tr("No changes"),
        declared.isEmpty()
            ? tr("The document declares no topics, users, ACLs, quotas, schemas or connectors.")
            : tr("%1 matches the document: %2.").arg(cluster_.name(), declared));
    table_->setChanges(changes);
    plan_ = std::move(changes);
    updateControls();
}

QString ApplyDialog::applyDisabledReason() const {
    if (cluster_.isReadOnly()) return readOnlyReason(cluster_);
    if (!cluster_.isRunning()) return notRunningReason(cluster_);
    if (!plan_) return {};
    const auto impossible = std::ranges::find(*plan_, PlanAction::impossible, &api::ResourceChange::action);
    if (impossible == plan_->end()) return {};
    return tr("The plan cannot be applied. %1 %2: %3")
        .arg(resourceTypeName(impossible->type), qt(impossible->name), qt(impossible->note));
}

void ApplyDialog::updateControls() {
    const QString refusal = applyDisabledReason();
    refusal_->setText(refusal);
    refusal_->setVisible(!refusal.isEmpty());
    summary_->setText(plan_ ? changeCountsText(*plan_, ChangeMode::plan) : QString());
    summary_->setVisible(!summary_->text().isEmpty());
    const int deletions = plan_ ? countPlanDeletions(*plan_) : 0;
    applyButton_->setText(deletions > 0 ? tr("Apply with %n deletion(s)…", nullptr, deletions) : tr("Apply"));
    style::setKind(applyButton_, deletions > 0 ? "danger"_L1 : "primary"_L1);
    enableUnless(applyButton_, !refusal.isEmpty()            ? refusal
                               : applying_                   ? tr("The plan is being applied.")
                               : !plan_                      ? tr("Choose a valid document first.")
                               : countPlanSteps(*plan_) == 0 ? tr("There is nothing to change.")
                                                             : QString());
    inputs_->setEnabled(!applying_);
}

void ApplyDialog::confirmAndApply() {
    QStringList names, lines;
    for (const api::ResourceChange& step : *plan_)
        if (const auto part = destructivePart(step, cluster_.isProduction())) {
            names << qt(part->name);
            lines << changeText(*part, ChangeMode::plan);
        }
    if (lines.isEmpty()) return apply();
    Deletion deletion{
        .name = names.size() == 1 ? names.front() : cluster_.name(),
        .title = tr("Apply these changes to %1?").arg(cluster_.name()),
        .consequences = tr("Changing a topic’s retention or cleanup policy can delete records permanently."),
        .actionText = tr("Apply")};
    if (const int deletions = countPlanDeletions(*plan_); deletions > 0) {
        deletion.title = tr("Apply %n deletion(s) to %1?", nullptr, deletions).arg(cluster_.name());
        const QString effects =
            tr("Deleted topics lose their records permanently. Deleted users, ACLs, quotas and settings "
               "affect clients at once.");
        deletion.consequences =
            lines.size() > deletions ? QString(effects + u' ' + deletion.consequences) : effects;
        deletion.actionText = tr("Apply and delete");
    }
    confirmDeletion(cluster_, this, deletion, [this, sequence = planSequence_] {
        if (sequence == planSequence_) apply();
    });
    listInConfirmation(*this, deletion.consequences, lines);
}

void ApplyDialog::apply() {
    applying_ = true;
    banner_->progress(tr("Applying the plan…"));
    updateControls();
    const auto onResponse = [this](const api::ResponseBody& response) {
        applying_ = false;
        if (const auto* done = response.get_if<api::PlanResponse>())
            banner_->showMessage(Banner::Kind::info,
                                 tr("Applied %n change(s).", nullptr, countPlanSteps(done->changes)));
        else if (const auto* failed = response.get_if<api::Failed>())
            banner_->showMessage(Banner::Kind::bad, tr("The plan was not completed: %1\nThe table shows what "
                                                       "remains to be done.")
                                                        .arg(failureMessage(*failed)));
        plan();
    };
    cluster_.bridge().submit(api::ApplyResources{*resources_, prune_->isChecked(), plan_}, this, onResponse);
}

} // namespace ui
