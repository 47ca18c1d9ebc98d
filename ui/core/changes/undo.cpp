#include "ui/core/changes/undo.h"

#include "api/change_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"

#include <QCoreApplication>

namespace ui {
namespace {

struct ChangeUndo {
    Q_DECLARE_TR_FUNCTIONS(ui::ChangeUndo)
};

enum class UndoColumn { key, present, restored };

DataTable* makeUndoTable(const api::Change& change, QWidget* dialog) {
    std::vector<Line> lines;
    for (const api::ChangedValue& value : api::undone_values(change)) {
        Line line(std::ssize(lines));
        line[UndoColumn::key] = {qt(value.key), {}, qt(value.key)};
        line[UndoColumn::present] = {translated(api::new_value_text(value))};
        line[UndoColumn::restored] = {translated(api::old_value_text(change, value))};
        lines.push_back(std::move(line));
    }

    auto* model = new LinesModel({{UndoColumn::key, ChangeUndo::tr("Key")},
                                  {UndoColumn::present, ChangeUndo::tr("Current value")},
                                  {UndoColumn::restored, ChangeUndo::tr("After the undo")}},
                                 dialog);
    model->set(std::move(lines));

    auto* table = new DataTable(QString(), dialog);
    table->setAccessibleName(ChangeUndo::tr("Values to restore"));
    table->setUp(model, false);
    table->setMinimumSize(560, 160);
    return table;
}

void openUndoDialog(ClusterContext& cluster, QWidget* owner, const api::UndoPlan& plan,
                    const std::function<void()>& done) {
    const QString description =
        ChangeUndo::tr("%1, at %2")
            .arg(translated(api::change_title(plan.change)), format::dateTime(plan.change.time_ms));
    auto* dialog =
        new DialogFrame(ChangeUndo::tr("Undo change %1?").arg(plan.change.id), description, owner->window());

    dialog->body().addWidget(makeUndoTable(plan.change, dialog), 1);
    dialog->addText(translated(api::undo_warning(plan)), style::Tone::warning);
    addStakes(*dialog, cluster, plan.inverse);

    if (done) QObject::connect(dialog, &QDialog::accepted, owner, done);
    dialog->addRule([&cluster] { return undoDisabledReason(cluster); });
    withName(dialog, "confirmUndo")
        ->openWithCommand(
            cluster, ChangeUndo::tr("Undo the change"), [plan] { return plan.command(); },
            DialogFrame::danger);
}

} // namespace

void promptUndo(ClusterContext& cluster, QWidget* owner, std::optional<qint64> change,
                std::function<void()> done) {
    const QString title = ChangeUndo::tr("Cannot undo the change");
    if (change == 0) return showMessageBox(owner->window(), title, ChangeUndo::tr("It was not recorded."));

    const auto onPlan = [open = QPointer(&cluster), owner, title,
                         done = std::move(done)](Reply<api::UndoPlan> reply) {
        if (!open) return;
        if (!reply) return showMessageBox(owner->window(), title, reply.error());

        if (const auto* revert = std::get_if<api::ExecutePlan>(&reply->inverse))
            return extensions::showRevertPlan(*open, revert->plan);
        openUndoDialog(*open, owner, *reply, done);
    };
    cluster.bridge().ask(api::PlanUndo{change.value_or(0)}, owner, onPlan);
}

QString undoDisabledReason(const ClusterContext& cluster) {
    return cluster.isReadOnly() ? readOnlyReason(cluster) : notRunningReason(cluster);
}

void addStakes(DialogFrame& dialog, ClusterContext& cluster, api::ReversibleCommand command) {
    QLabel* label = withName(dialog.addText({}, style::Tone::warning), "stakes");

    // Most changes have nothing to count, and the dialog should not flicker for them.
    auto* delay = new QTimer(label);
    delay->setSingleShot(true);
    delay->callOnTimeout(
        label, [label] { setOptionalText(label, ChangeUndo::tr("Counting the affected records…")); });
    delay->start(std::chrono::milliseconds(300));

    const auto show = [label, delay](Reply<api::ChangePreview> reply) {
        delay->stop();
        const api::ChangePreview preview = reply ? *reply : api::ChangePreview{.is_incomplete = true};
        setOptionalText(label, translated(api::preview_text(preview)));
    };
    cluster.bridge().ask(api::PreviewChange{std::move(command)}, label, show);
}

} // namespace ui
