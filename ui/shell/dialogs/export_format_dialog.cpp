#include "ui/shell/dialogs/export_format_dialog.h"

#include "ui/core/panes/dialog_frame.h"

#include <QButtonGroup>
#include <QCoreApplication>
#include <QRadioButton>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct ExportFormats {
    Q_DECLARE_TR_FUNCTIONS(ui::ExportFormats)
};

void addFormatNote(QVBoxLayout& column, const QString& text, style::Tone tone) {
    if (text.isEmpty()) return;
    auto* note = new QLabel(text);
    note->setTextFormat(Qt::PlainText);
    note->setWordWrap(true);
    note->setIndent(24);
    style::setTone(note, tone);
    column.addWidget(note);
}

QRadioButton* addExportFormat(QVBoxLayout& column, const ActionInfo& format, const ClusterContext& cluster) {
    const QString disabledReason = format.disabledReason ? format.disabledReason(&cluster) : QString();

    auto* button = new QRadioButton(format.shortTitle);
    button->setObjectName(format.id);
    button->setAccessibleDescription(format.exportNote);
    button->setEnabled(disabledReason.isEmpty());
    button->setToolTip(disabledReason);

    auto* lines = new QVBoxLayout;
    column.addLayout(lines);
    lines->setSpacing(2);
    lines->addWidget(button);
    addFormatNote(*lines, format.exportNote, style::Tone::muted);
    addFormatNote(*lines, disabledReason, style::Tone::warning);
    return button;
}

void promptExportFormat(const PaneRegistry& registry, ClusterContext& cluster, QWidget* window) {
    auto* dialog = new DialogFrame(ExportFormats::tr("Export %1").arg(cluster.name()), {}, window);

    auto* formats = new QButtonGroup(dialog);
    for (const ActionInfo* action : registry.actionsByGroup()) {
        if (action->exportNote.isEmpty() || !action->appliesTo(&cluster)) continue;

        QRadioButton* button = addExportFormat(dialog->body(), *action, cluster);
        formats->addButton(button);
        if (button->isEnabled() && !formats->checkedButton()) button->setChecked(true);
    }

    dialog->addRule([formats] {
        return formats->checkedButton() ? QString() : ExportFormats::tr("No format is available.");
    });
    dialog->resizeInCharacters(92);

    withName(dialog, "exportFormats")
        ->openWithAction(cluster, ExportFormats::tr("Continue"), [dialog, formats, &cluster] {
            dialog->accept();
            cluster.run(formats->checkedButton()->objectName());
        });
}

} // namespace

void addExportAction(PaneRegistry& registry) {
    registry.add(ActionInfo{.id = u"cluster.export"_s,
                            .title = ExportFormats::tr("Export…"),
                            .menu = u"file"_s,
                            .group = 1,
                            .run = [&registry](ClusterContext* cluster, QWidget* window) {
                                promptExportFormat(registry, *cluster, window);
                            }});
}

} // namespace ui
