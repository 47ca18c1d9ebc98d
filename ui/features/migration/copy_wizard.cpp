#include "ui/features/migration/copy_wizard.h"

#include "ui/core/editors/copy_field.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/features/migration/cluster_picker.h"
#include "ui/features/migration/copy_progress_dialog.h"
#include "ui/features/migration/copy_topics_step.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QSpinBox>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QLabel* makeWizardHint(const QString& text, QWidget* parent) {
    QLabel* hint = makePlainLabel("hint", style::Tone::muted, parent);
    hint->setText(text);
    return hint;
}

QVBoxLayout* beginWizardStep(QWidget* step) {
    auto* column = new QVBoxLayout(step);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    return column;
}

} // namespace

CopyWizard::CopyWizard(MigrationHost host, ClusterContext* current, QWidget* parent)
    : QDialog(parent), host_(std::move(host)) {
    setWindowTitle(tr("Copy topics"));
    QVBoxLayout* column = beginDialog(this, tr("Copy topics to another cluster"));
    column->addWidget(heading_ = makePlainLabel("step", style::Tone::muted, this));
    style::styleLabel(heading_, style::Text::strong, style::Tone::muted);
    column->addWidget(steps_ = new QStackedWidget(this), 1);
    steps_->addWidget(makeClustersStep());
    steps_->addWidget(topics_ = new CopyTopicsStep(this));
    steps_->addWidget(makeOptionsStep());
    steps_->addWidget(makeReviewStep());
    column->addWidget(problem_ = makePlainLabel("problem", style::Tone::warning, this));
    QDialogButtonBox* buttons = addDialogButtons(this, tr("Cancel"), u"migration"_s);
    backButton_ =
        makeDialogButton(tr("Back"), "back", this, [this] { showStep(steps_->currentIndex() - 1); });
    buttons->addButton(backButton_, QDialogButtonBox::ActionRole);
    nextButton_ = addPrimaryButton(buttons, {}, "next", [this] { next(); });

    connect(source_, &ClusterPicker::selectionChanged, this,
            [this] { topics_->setSource(source_->bridge()); });
    connect(topics_, &CopyTopicsStep::changed, this, &CopyWizard::updateControls);
    connect(target_, &ClusterPicker::selectionChanged, this, &CopyWizard::updateControls);
    for (const ClusterPicker* picker : {source_, target_})
        connect(picker, &ClusterPicker::stateChanged, this, &CopyWizard::updateControls);
    resizeInCharacters(this, 104, 30);
    if (current) source_->selectCluster(*current);
    target_->selectAnotherCluster(current);
    showStep(clustersStep);
}

QWidget* CopyWizard::makeClustersStep() {
    auto* step = new QWidget(this);
    source_ = new ClusterPicker(host_, tr("Source"), ClusterPicker::Documents::hidden, step);
    source_->setObjectName(u"source"_s);
    target_ = new ClusterPicker(host_, tr("Target"), ClusterPicker::Documents::hidden, step);
    target_->setObjectName(u"target"_s);
    auto* form = new QFormLayout;
    form->addRow(tr("Source"), source_);
    form->addRow(tr("Target"), target_);
    form->addRow(
        QString(),
        lineOf({makeDialogButton(tr("Swap"), "swap", step, [this] { source_->swapWith(*target_); })}, {}));
    QVBoxLayout* column = beginWizardStep(step);
    column->addLayout(form);
    column->addWidget(makeWizardHint(
        tr("Topics are copied with their configuration and records. Each record keeps its key, headers, "
           "timestamp and partition, and is written exactly once. The source is only read."),
        step));
    column->addStretch();
    step->setFocusProxy(source_);
    return step;
}

QWidget* CopyWizard::makeOptionsStep() {
    auto* step = new QWidget(this);
    QVBoxLayout* column = beginWizardStep(step);
    const auto addOption = [&](const QString& name, const QString& title, const QString& explanation) {
        auto* box = new QCheckBox(title, step);
        box->setObjectName(name);
        QLabel* hint = makeWizardHint(explanation, step);
        hint->setContentsMargins(22, 0, 0, 6);
        column->addWidget(box);
        column->addWidget(hint);
        return box;
    };
    groups_ = addOption(u"groups"_s, tr("Consumer group offsets"),
                        tr("Offsets are translated, so that consumers continue at the same record on the "
                           "target."));
    acls_ = addOption(u"acls"_s, tr("ACLs"), tr("Principals keep their access on the target."));
    schemas_ = addOption(u"schemas"_s, tr("Schemas"),
                         tr("All subjects keep their IDs, so that the copied records can be decoded."));
    follow_ = addOption(u"follow"_s, tr("Follow"), tr("New records are copied until you stop the copy."));
    throttle_ = new QSpinBox(step);
    throttle_->setObjectName(u"throttle"_s);
    throttle_->setAccessibleName(tr("Throttle"));
    throttle_->setRange(0, 100'000);
    throttle_->setSuffix(u" MB/s"_s);
    throttle_->setSpecialValueText(tr("No limit"));
    column->addLayout(lineOf({new QLabel(tr("Throttle"), step), throttle_}, {}));
    column->addStretch();
    step->setFocusProxy(groups_);
    return step;
}

QWidget* CopyWizard::makeReviewStep() {
    auto* step = new QWidget(this);
    QVBoxLayout* column = beginWizardStep(step);
    column->addWidget(review_ = makePlainLabel("review", style::Tone::normal, step));
    column->addWidget(productionWarning_ = makePlainLabel("production", style::Tone::bad, step));
    column->addWidget(
        makeWizardHint(tr("This command starts or resumes the same copy from a terminal:"), step));
    column->addWidget(command_ = new CopyField(tr("command"), CopyField::Lines::many, step), 1);
    command_->setObjectName(u"command"_s);
    command_->findChild<QPlainTextEdit*>()->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    command_->findChild<QPushButton*>()->setAutoDefault(false);
    return step;
}

void CopyWizard::showStep(int step) {
    const QStringList titles{tr("Clusters"), tr("Topics"), tr("Options"), tr("Review")};
    steps_->setCurrentIndex(step);
    heading_->setText(tr("Step %1 of %2: %3").arg(step + 1).arg(titles.size()).arg(titles[step]));
    backButton_->setEnabled(step != clustersStep);
    nextButton_->setText(step == reviewStep ? tr("Start copy") : tr("Next"));
    updateControls();
    (step == reviewStep ? nextButton_ : steps_->currentWidget())->setFocus();
}

void CopyWizard::showReview() {
    const CopyRequest copy = request();
    const auto yesOrNo = [](bool chosen) { return chosen ? tr("yes") : tr("no"); };
    const std::int64_t limit = copy.options.max_bytes_per_second;
    review_->setText(QStringList{
        tr("Copy %1 from %2 to %3.").arg(topics_->summary(), copy.sourceName, copy.targetName), QString(),
        tr("Consumer group offsets: %1").arg(yesOrNo(copy.options.groups)),
        tr("ACLs: %1").arg(yesOrNo(copy.options.acls)), tr("Schemas: %1").arg(yesOrNo(copy.options.schemas)),
        tr("Follow: %1").arg(yesOrNo(copy.options.follow)),
        tr("Throttle: %1").arg(limit > 0 ? format::byteRate(static_cast<double>(limit)) : yesOrNo(false)),
        QString()}
                         .join(u'\n'));
    productionWarning_->setText(tr("The target %1 is a production cluster.").arg(copy.targetName));
    productionWarning_->setVisible(target_->isProduction());
    command_->setText(copyCommandLine(copy));
}

QString CopyWizard::clustersProblem() const {
    if (!source_->hasSelection()) return tr("Choose the source cluster.");
    if (!target_->hasSelection())
        return tr("Choose the target cluster. It must be open, or have a saved context.");
    if (source_->reference() == target_->reference()) return tr("The source and the target must differ.");
    if (target_->isReadOnly())
        return tr("%1 is read-only. To allow changes, open it and click “Read-only” above the page.")
            .arg(target_->selectedName());
    return source_->problem().isEmpty() ? target_->problem() : source_->problem();
}

void CopyWizard::updateControls() {
    QString problem = clustersProblem();
    if (problem.isEmpty() && steps_->currentIndex() != clustersStep) problem = topics_->problem();
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
    enableUnless(nextButton_, problem);
    if (problem.isEmpty() && steps_->currentIndex() == reviewStep) showReview();
}

CopyRequest CopyWizard::request() const {
    CopyRequest copy{
        source_->selectedName(), target_->selectedName(), source_->reference(), target_->reference(), {}};
    copy.options.topic_patterns = topics_->patterns();
    copy.options.groups = groups_->isChecked();
    copy.options.acls = acls_->isChecked();
    copy.options.schemas = schemas_->isChecked();
    copy.options.follow = follow_->isChecked();
    copy.options.max_bytes_per_second = std::int64_t{throttle_->value()} * 1'000'000;
    return copy;
}

void CopyWizard::next() {
    if (steps_->currentIndex() != reviewStep) return showStep(steps_->currentIndex() + 1);
    showIndependentDialog(new CopyProgressDialog(host_.migration, request(), parentWidget()));
    accept();
}

} // namespace ui
