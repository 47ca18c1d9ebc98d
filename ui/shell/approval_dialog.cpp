#include "ui/shell/approval_dialog.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/style/theme.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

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
        return ApprovalDialog::tr("Accept connections from other machines (after a restart)");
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
    auto* dialog = new QDialog(window);
    dialog->setObjectName(u"approvalDialog"_s);
    dialog->setWindowTitle(ApprovalDialog::tr("Approvals"));
    dialog->setMinimumWidth(dialog->fontMetrics().averageCharWidth() * 100);
    QVBoxLayout* column = beginDialog(
        dialog, dialog->windowTitle(),
        ApprovalDialog::tr(
            "The cluster's files ask for these actions, which run with your user's rights. Check only "
            "those that you trust. An action is blocked again when its value changes."));
    auto* list = new QWidget(dialog);
    auto* rows = new QVBoxLayout(list);
    rows->setContentsMargins(0, 0, 0, 0);
    std::vector<std::pair<QCheckBox*, api::ApprovalStatus>> choices;
    for (const api::ApprovalStatus& status : statuses)
        choices.emplace_back(addApprovalRow(*rows, status), status);
    rows->addStretch();
    auto* scroll = new QScrollArea(dialog);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setWidget(list);
    list->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);
    column->addWidget(scroll, 1);
    auto* failure = new QLabel(dialog);
    failure->setWordWrap(true);
    style::setTone(failure, style::Tone::bad);
    failure->hide();
    column->addWidget(failure);
    // Use the "danger" kind so that Enter cancels instead of approving.
    QPushButton* save = endDialog(dialog, ApprovalDialog::tr("Save approvals"), "danger"_L1, [=] {
        for (const auto& [box, status] : choices)
            if (const auto stored = port.set(status.approval, box->isChecked()); !stored) {
                failure->setText(QString::fromStdString(stored.error().detail));
                return failure->show();
            }
        dialog->accept();
    });
    save->setObjectName(u"saveApprovals"_s);
    openDialog(cluster, dialog);
    return dialog;
}

} // namespace ui
