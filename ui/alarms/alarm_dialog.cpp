#include "ui/alarms/alarm_dialog.h"

#include "ui/dashboards/metric_fields.h"
#include "ui/panes/form_dialog.h"
#include "ui/panes/page_parts.h"
#include "ui/style/format.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct AlarmDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::AlarmDialog)
};

} // namespace

QDialog* editAlarm(ClusterContext& cluster, const view::Alarm& alarm, QWidget* window) {
    auto* dialog = new FormDialog(
        cluster, alarm.name.empty() ? AlarmDialog::tr("Add an alarm") : AlarmDialog::tr("Edit the alarm"),
        AlarmDialog::tr("Its actions run when ALARM begins and when it ends."), window);
    QFormLayout& form = dialog->form();
    QLineEdit* name = dialog->addLine(AlarmDialog::tr("Name"), qt(alarm.name), u"billing-is-late"_s);
    auto* fields = new MetricFields(cluster.bridge(), form, alarm.what, alarm.statistic);
    auto* comparison = new Choice(AlarmDialog::tr("Comparison"),
                                  Choice::numbered({AlarmDialog::tr("above"), AlarmDialog::tr("at least"),
                                                    AlarmDialog::tr("below"), AlarmDialog::tr("at most")}),
                                  dialog);
    comparison->choose(static_cast<int>(alarm.comparison));
    auto* threshold = new QLineEdit(QString::number(alarm.threshold, 'g', 15), dialog);
    threshold->setAccessibleName(AlarmDialog::tr("Threshold"));
    form.addRow(AlarmDialog::tr("Threshold"), lineOf({comparison, threshold}, {}));
    QSpinBox* periods = dialog->makeNumber(AlarmDialog::tr("Periods"), 1, 86'400, alarm.periods);
    QSpinBox* period = dialog->makeNumber(AlarmDialog::tr("Length of a period"), 1, 86'400, alarm.period_s);
    period->setSuffix(u" s"_s);
    form.addRow(AlarmDialog::tr("Periods"),
                lineOf({periods, new QLabel(AlarmDialog::tr("in a row, each of"), dialog), period}, {}));
    auto* notify = new QCheckBox(AlarmDialog::tr("Notify on the desktop"), dialog);
    notify->setChecked(alarm.notify);
    form.addRow(QString(), notify);
    QLineEdit* command = dialog->addLine(AlarmDialog::tr("Command"), qt(alarm.command),
                                         u"echo \"$RIPARIUM_ALARM\" >> ~/alarms.jsonl"_s);
    command->setObjectName(u"shellCommand"_s);
    QLineEdit* webhook =
        dialog->addLine(AlarmDialog::tr("Webhook"), qt(alarm.webhook), u"http://localhost:8080/alarm"_s);
    dialog->ask(AlarmDialog::tr("Save"), "primary"_L1, [=] {
        const auto text = [](const QLineEdit* line) { return line->text().trimmed().toStdString(); };
        bool isNumber = false;
        const double limit = threshold->text().remove(u' ').toDouble(&isNumber);
        return view::SetAlarm{{text(name), fields->selection(), fields->statistic(),
                               static_cast<view::Comparison>(comparison->number()),
                               isNumber ? limit : std::nan(""), period->value(), periods->value(),
                               notify->isChecked(), text(command), text(webhook)},
                              alarm.name};
    });
    return dialog;
}

} // namespace ui
