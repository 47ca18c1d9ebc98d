#include "ui/features/records/record_panes.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/panes/reasons.h"
#include "ui/features/records/produce_dock.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/records/send_many_dialog.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct RecordPanes {
    Q_DECLARE_TR_FUNCTIONS(ui::RecordPanes)
};

} // namespace

void addRecordPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"produce"_s,
                          .title = RecordPanes::tr("Produce"),
                          .help = "records.md#produce-records",
                          .area = PaneArea::panel,
                          .order = 15,
                          .icon = u"send"_s,
                          .create = makePage<ProduceDock>,
                          .keywords = u"send, publish, message, tombstone"_s,
                          .needs = &api::Capabilities::produce});

    registry.add(
        ActionInfo{.id = u"produce.show"_s,
                   .title = RecordPanes::tr("Produce a record"),
                   .menu = u"data"_s,
                   .icon = u"send"_s,
                   .shortcut = QKeySequence(u"Ctrl+Shift+P"_s),
                   .disabledReason = [](const ClusterContext* cluster) { return readOnlyReason(*cluster); },
                   .run = [](ClusterContext*, QWidget* window) { showPanelTab(window, u"produce"_s); }});

    registry.add(ActionInfo{
        .id = u"produce.file"_s,
        .title = RecordPanes::tr("Produce from a file…"),
        .menu = u"data"_s,
        .icon = u"document"_s,
        .disabledReason = [](const ClusterContext* cluster) { return produceDisabledReason(*cluster); },
        .run =
            [](ClusterContext* cluster, QWidget* window) {
                const QString topic = ProduceDraft::of(*cluster).topic();
                showDialog(*cluster, new SendManyDialog(*cluster, topic, QString(), window));
            }});
}

} // namespace ui
