#include "ui/shell/approval_dialog.h"

#include "ui/core/panes/dialog_frame.h"
#include "ui/core/widgets/layouts.h"

#include <QCoreApplication>
#include <QPlainTextEdit>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ApprovalDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::ApprovalDialog)
};

QString approvalTitle(api::ApprovalKind kind) {
    switch (kind) {
    case api::ApprovalKind::command:
        return ApprovalDialog::tr("Run this shell command when an alarm changes state");
    case api::ApprovalKind::declared_connector:
        return ApprovalDialog::tr("Run this connector, which can read and write your files");
    case api::ApprovalKind::remote_store:
        return ApprovalDialog::tr("Copy records to this remote store (needed to start)");
    case api::ApprovalKind::webhook:
        return ApprovalDialog::tr("Call this webhook when an alarm changes state");
    case api::ApprovalKind::log_folder:
        return ApprovalDialog::tr("Write broker logs to this folder");
    case api::ApprovalKind::reach:
        return ApprovalDialog::tr(
            "Accept connections from other machines, or send clients to them (after a restart)");
    case api::ApprovalKind::symlink:
        return ApprovalDialog::tr("Write through this symbolic link (needed to start)");
    case api::ApprovalKind::cluster:
        return ApprovalDialog::tr("Let the account manage the cluster in this folder");
    case api::ApprovalKind::connectors:
        return ApprovalDialog::tr("Run the connectors in this topic, which can read your files and run code");
    }
    return {};
}

/// Adds a check box and the whole value below it, as plain text.
QCheckBox* addApprovalRow(QVBoxLayout& rows, const api::ApprovalStatus& status) {
    auto* box = new QCheckBox(approvalTitle(status.approval.kind));
    box->setChecked(status.approved);

    auto* value = new QPlainTextEdit(QString::fromStdString(status.display_value));
    value->setAccessibleName(box->text());
    value->setReadOnly(true);
    value->setTabChangesFocus(true);
    value->setFont(style::font(style::Text::mono));
    value->setWordWrapMode(QTextOption::WrapAnywhere);

    const int lines = status.display_value.size() > 70 ? 4 : 1;
    value->setFixedHeight(value->fontMetrics().lineSpacing() * lines + 24);

    rows.addWidget(box);
    rows.addWidget(value);
    rows.addSpacing(4);
    return box;
}

} // namespace

QDialog* openApprovalDialog(ClusterContext& cluster, const ApprovalPort& port,
                            const ApprovalPort::Statuses& statuses, QWidget* window) {
    auto* dialog = new DialogFrame(
        ApprovalDialog::tr("Approvals"),
        ApprovalDialog::tr(
            "The cluster's files ask for these actions, which run with your user's rights. Check only "
            "those that you trust. An action is blocked again when its value changes."),
        window);

    auto* list = new QWidget(dialog);
    QVBoxLayout* rows = beginColumn(list, 6);
    std::vector<std::pair<QCheckBox*, api::ApprovalStatus>> choices;
    for (const api::ApprovalStatus& status : statuses)
        choices.emplace_back(addApprovalRow(*rows, status), status);
    rows->addStretch();

    dialog->body().addWidget(makeScrollArea(list, dialog), 1);
    dialog->resizeInCharacters(100, std::min(14 + 5 * static_cast<int>(statuses.size()), 36));

    const auto save = [=] {
        for (const auto& [box, status] : choices) {
            if (const auto stored = port.set(status.approval, box->isChecked()); !stored)
                return dialog->showError(QString::fromStdString(stored.error().detail));
        }
        dialog->accept();
    };

    withName(dialog, "approvalDialog")
        ->openWithAction(cluster, ApprovalDialog::tr("Save approvals"), save, DialogFrame::danger);
    withName(dialog->submitButton(), "saveApprovals");
    return dialog;
}

} // namespace ui
