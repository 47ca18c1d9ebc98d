#include "ui/features/pipelines/function_fields.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/components/component_monitor.h"
#include "ui/features/components/install_dialog.h"

#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

namespace ui {

using namespace Qt::StringLiterals;

QComboBox* makeEditableChoice(const char* name, const QString& title, QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->setObjectName(QLatin1StringView(name));
    box->setAccessibleName(title);
    box->setEditable(true);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setCompleter(nullptr); // It would turn the new name "order" into "orders".
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    return box;
}

void setSuggestions(QComboBox& box, const QStringList& items) {
    const QSignalBlocker blocker(box);
    const QString text = box.currentText();
    box.clear();
    box.addItems(items);
    box.setCurrentIndex(box.findText(text));
    box.setEditText(text);
}

FunctionFields::FunctionFields(ClusterContext& cluster, QFormLayout& rows, const QString& title,
                               bool optional)
    : QObject(rows.parentWidget()), cluster_(cluster), rows_(rows) {
    QWidget* owner = rows.parentWidget();
    Choice::Items kinds{{tr("Local command"), int(FunctionForm::Kind::command)},
                        {tr("Local URL"), int(FunctionForm::Kind::url)},
                        {tr("Function in the AWS emulator"), int(FunctionForm::Kind::emulator)}};
    if (optional) kinds.prepend({tr("None"), int(FunctionForm::Kind::none)});
    rows.addRow(title, kind_ = new Choice(title, kinds, owner));
    kind_->setObjectName(u"functionKind"_s);
    rows.addRow(tr("Function name"), name_ = makeEditableChoice("functionName", tr("Function name"), owner));
    rows.addRow(tr("Command"), location_ = new QLineEdit(owner));
    location_->setObjectName(u"functionLocation"_s);
    rows.addRow(tr("Timeout"), timeout_ = new QSpinBox(owner));
    timeout_->setRange(1, 86'400); // More than AWS allows, for debugging.
    timeout_->setValue(FunctionForm().timeoutSeconds);
    timeout_->setSuffix(u" s"_s);
    timeout_->setAccessibleName(tr("Timeout"));
    timeout_->setToolTip(tr("Allow enough time for breakpoints if the handler runs under a debugger."));
    rows.addRow(QString(), hint_ = new QLabel(owner));
    hint_->setWordWrap(true);
    style::styleLabel(hint_, style::Text::caption, style::Tone::muted);
    install_ = makeButton(tr("Install the AWS emulator…"), "installEmulator", owner, [this] {
        promptInstall(cluster_.account(), install_, awsEmulatorComponent,
                      tr("The AWS emulator runs Lambda functions."), [this] { showKind(); });
    });
    install_->setAutoDefault(false);
    install_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    rows.addRow(QString(), install_);
    connect(kind_, &Choice::changed, this, &FunctionFields::showKind);
    connect(name_, &QComboBox::textActivated, this, [this](const QString& name) {
        if (form().isLocal()) showLocalFunction(name);
    });
    showKind();
    loadLocalFunctions();
}

FunctionForm FunctionFields::form() const {
    const QString name = name_->currentText().trimmed();
    const auto known = std::ranges::find(localFunctions_, name, &FunctionForm::name);
    return {kind(), name, location_->text().trimmed(), timeout_->value(),
            known == localFunctions_.end() ? QString() : known->roleArn};
}

bool FunctionFields::showsStoredFunction() const {
    return std::ranges::count(localFunctions_, form()) > 0;
}

void FunctionFields::editLocal(const QString& name) {
    name_->setEditText(name);
    name_->setEnabled(false);
    kind_->removeItem(kind_->findData(int(FunctionForm::Kind::emulator)));
}

void FunctionFields::choose(const QString& name) {
    name_->setEditText(chosenName_ = name);
    kind_->choose(int(FunctionForm::Kind::emulator));
}

void FunctionFields::showKind() {
    const bool isLocal = form().isLocal(), isUrl = kind() == FunctionForm::Kind::url;
    rows_.setRowVisible(name_, kind() != FunctionForm::Kind::none);
    rows_.setRowVisible(hint_, kind() != FunctionForm::Kind::none);
    rows_.setRowVisible(location_, isLocal);
    rows_.setRowVisible(timeout_, isLocal);
    rows_.setRowVisible(install_, false);
    if (kind() == FunctionForm::Kind::emulator) return loadEmulatorFunctions();
    const QString label = isUrl ? u"URL"_s : tr("Command");
    static_cast<QLabel*>(rows_.labelForField(location_))->setText(label);
    location_->setAccessibleName(label);
    location_->setPlaceholderText(isUrl ? u"http://localhost:8080/"_s : u"python3 ~/handler.py"_s);
    hint_->setText(isUrl ? tr("Each event is sent as a POST. The response's body is the function's result.")
                         : tr("The command reads one event from standard input and prints its result."));
    QStringList names;
    for (const FunctionForm& function : localFunctions_) names << function.name;
    setSuggestions(*name_, names);
}

void FunctionFields::loadLocalFunctions() {
    cluster_.account().call(aws::riparium::ListLocalFunctions{}, this, [this](const auto& response) {
        localFunctions_ = parseLocalFunctions(response);
        if (!chosenName_.isEmpty()) showLocalFunction(chosenName_);
        if (!form().isLocal()) return;
        showKind();
        if (location_->text().isEmpty()) showLocalFunction(form().name);
    });
}

void FunctionFields::showLocalFunction(const QString& name) {
    const auto found = std::ranges::find(localFunctions_, name, &FunctionForm::name);
    if (found == localFunctions_.end()) return;
    kind_->choose(int(found->kind));
    location_->setText(found->location);
    timeout_->setValue(found->timeoutSeconds);
}

void FunctionFields::loadEmulatorFunctions() {
    // The user may have chosen another kind by the time that a response arrives.
    const auto show = [this](const QString& hint, const QStringList& names = {}, bool needsInstall = false) {
        if (kind() != FunctionForm::Kind::emulator) return;
        hint_->setText(hint);
        setSuggestions(*name_, names);
        if (name_->currentText().isEmpty()) name_->setEditText(names.value(0));
        rows_.setRowVisible(install_, needsInstall);
    };
    const auto listed = [show](const aws::riparium::FunctionList& response) {
        QStringList names;
        for (const auto& it : *response.functions) names << qt(*it.name);
        show(tr("Create functions with the AWS CLI, an SDK or Terraform."), names);
    };
    const auto described = [this, show, listed](const UpstreamStatus& upstream) {
        if (upstream.needsInstall) return show(tr("The AWS emulator is not installed."), {}, true);
        cluster_.account().call(aws::riparium::ListFunctions{}, this, listed, show);
    };
    show(tr("Loading the functions…"));
    describeUpstream(cluster_.account(), this, described, show);
}

} // namespace ui
