#include "ui/features/scenarios/scenario_card.h"

#include "ui/core/style/format.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/status_pill.h"
#include "ui/features/scenarios/scenario_text.h"

#include <QPlainTextEdit>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QLabel* addResultText(QVBoxLayout& column, const QString& text, style::Text role,
                      style::Tone tone = style::Tone::normal) {
    QLabel* label = makeNote({}, column.parentWidget(), role, tone);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMinimumWidth(1); // A long word must not widen the page.
    column.addWidget(label);
    setOptionalText(label, text.trimmed());
    return label;
}

} // namespace

ScenarioCard::ScenarioCard(const QJsonObject& scenario, QWidget* parent)
    : Card(scenario[u"name"].toString(), parent), verdict_(withName(new StatusPill(this), "scenarioVerdict")),
      failures_(new QVBoxLayout), checks_(new QVBoxLayout) {
    header()->insertWidget(1, verdict_);
    showState(*verdict_, u"running"_s);

    status_ =
        addResultText(*body(), tr("Waiting until the application processes records…"), style::Text::body);
    if (!scenario[u"warning"].toString().isEmpty()) {
        addResultText(*body(),
                      tr("This cluster detects failures faster than MSK. For Kafka's timings, copy the "
                         "command and run it without --data-dir."),
                      style::Text::caption, style::Tone::warning);
    }
    body()->addLayout(failures_);

    auto* columns = new QHBoxLayout;
    auto* steps = new QVBoxLayout;
    body()->addLayout(columns);

    for (QVBoxLayout* list : {steps, checks_}) {
        auto* column = new QVBoxLayout;
        columns->addLayout(column, 1);
        addResultText(*column, list == steps ? tr("Steps") : tr("Checks"), style::Text::strong);
        column->addLayout(list);
        column->addStretch();
    }

    for (const QString& name : scenario[u"steps"].toVariant().toStringList()) steps_ << addRow(*steps, name);
    noChecks_ = addResultText(*checks_, tr("The checks follow the last step."), style::Text::body,
                              style::Tone::muted);
}

void ScenarioCard::showState(StatusPill& pill, const QString& state) {
    const style::Colors& colors = style::colors();
    if (state == "running"_L1) return pill.set(tr("Running"), colors.info);
    if (state == "passed"_L1) return pill.set(tr("Passed"), colors.ok);
    if (state == "failed"_L1) return pill.set(tr("Failed"), colors.bad);
    if (state == "invalid"_L1) return pill.set(tr("Invalid"), colors.warning);
    pill.set(state == "skipped"_L1 ? tr("Skipped") : tr("Pending"), colors.neutral);
}

ScenarioCard::Row ScenarioCard::addRow(QVBoxLayout& list, const QString& title) {
    auto* row = new QGridLayout;
    auto* texts = new QVBoxLayout;
    auto* state = new StatusPill(this);
    list.addLayout(row);

    row->addWidget(state, 0, 0, Qt::AlignTop | Qt::AlignLeft);
    row->addLayout(texts, 0, 1);
    row->setColumnMinimumWidth(0, fontMetrics().horizontalAdvance(tr("Running")) + 36);
    row->setColumnStretch(1, 1);
    texts->setSpacing(0);

    showState(*state, {});
    addResultText(*texts, scenarioText(title), style::Text::body);
    return {state, addResultText(*texts, {}, style::Text::caption, style::Tone::muted)};
}

void ScenarioCard::addCheck(const QJsonObject& check) {
    const QString title = check[u"title"].toString(), state = check[u"state"].toString();
    const Row row = addRow(*checks_, title);
    noChecks_->hide();
    showState(*row.state, state);
    if (state != "failed"_L1) return setOptionalText(row.detail, scenarioText(check[u"detail"].toString()));

    auto* frame = new QFrame(this);
    frame->setProperty("banner", u"bad"_s);
    failures_->addWidget(frame);

    auto* column = new QVBoxLayout(frame);
    addResultText(*column, tr("Failed: %1").arg(scenarioText(title)), style::Text::strong, style::Tone::bad);
    addResultText(*column, check[u"detail"].toString(), style::Text::body);
    if (const QString advice = check[u"advice"].toString(); !advice.isEmpty()) {
        addResultText(*column, tr("Likely cause"), style::Text::strong);
        addResultText(*column, scenarioText(advice), style::Text::body);
    }

    if (check[u"record"].toString().isEmpty()) return;

    auto* record = new QPlainTextEdit(check[u"record"].toString(), frame); // A label cannot wrap JSON.
    record->setAccessibleName(tr("First bad record"));
    record->setReadOnly(true);
    record->setTabChangesFocus(true);
    record->setFont(style::font(style::Text::mono));
    record->setFixedHeight(record->fontMetrics().lineSpacing() * 5 + 24);

    addResultText(*column, record->accessibleName(), style::Text::strong);
    column->addWidget(record);
}

void ScenarioCard::finish(const QString& state, const QString& reason) {
    isFinished_ = true;
    showState(*verdict_, state);
    setOptionalText(status_, scenarioText(reason));
    noChecks_->setText(tr("Nothing was checked."));
    for (const Row& row : steps_.mid(stepsDone_)) showState(*row.state, u"skipped"_s);
}

void ScenarioCard::apply(const QJsonObject& event) {
    if (isFinished_) return;

    const QString name = event[u"event"].toString(), state = event[u"state"].toString();
    const QString elapsed = format::durationMs(1000 * qRound64(event[u"seconds"].toDouble()));

    if (name == "sample"_L1) {
        setSubtitle(tr("%1 · input %2 · output %3 · lag %4")
                        .arg(elapsed, format::recordRate(event[u"input_rate"].toDouble()),
                             format::recordRate(event[u"output_rate"].toDouble()),
                             format::number(qRound64(event[u"lag"].toDouble()))));
    } else if (const int index = event[u"index"].toInt(); name == "step"_L1 && index < steps_.size()) {
        status_->setText(tr("Step %1 of %2").arg(index + 1).arg(steps_.size()));
        showState(*steps_[index].state, state);
        setOptionalText(steps_[index].detail, event[u"detail"].toString());
        stepsDone_ = state == "running"_L1 ? index : index + 1;
    } else if (name == "checking"_L1) {
        status_->setText(tr("Waiting for the recovery, and comparing the records…"));
    } else if (name == "stopping"_L1) {
        status_->setText(tr("Healing the faults…"));
    } else if (name == "check"_L1) {
        addCheck(event);
    } else if (name == "verdict"_L1) {
        setSubtitle(elapsed);
        finish(state, event[u"reason"].toString());
    } else if (name == "exited"_L1) {
        finish(u"invalid"_s, {});
    }
}

} // namespace ui
