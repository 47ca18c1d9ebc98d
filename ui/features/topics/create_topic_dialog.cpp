#include "ui/features/topics/create_topic_dialog.h"

#include "ui/core/models/event_text.h"
#include "ui/core/models/topic_rules.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/pair_table.h"
#include "ui/features/configuration/config_rules.h"
#include "ui/features/configuration/quantity_edit.h"
#include "ui/features/storage/tiering_fields.h"
#include "ui/features/storage/topic_tiering.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QScreen>
#include <QScrollArea>
#include <QSlider>
#include <QSpinBox>
#include <QVBoxLayout>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 hour = 3'600'000, day = 24 * hour;
constexpr qint64 mebi = 1LL << 20, gibi = 1LL << 30;

void showMessage(QLabel* label, const QString& text, style::Tone tone) {
    label->setText(text);
    style::setTone(label, tone);
}

} // namespace

CreateTopicDialog::CreateTopicDialog(ClusterContext& cluster, QWidget* parent)
    : QDialog(parent), cluster_(cluster) {
    setWindowTitle(tr("Create topic"));
    auto* content = new QWidget;
    content->setProperty("ground", u"none"_s);
    column_ = new QVBoxLayout(content);
    column_->setContentsMargins(20, 18, 20, 6);
    column_->setSpacing(3);
    buildFields();
    column_->addStretch();
    fields_ = new QScrollArea(this);
    fields_->setWidgetResizable(true);
    fields_->setFrameShape(QFrame::NoFrame);
    fields_->setFocusPolicy(Qt::NoFocus);
    fields_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    fields_->setWidget(content);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    create_ = buttons->addButton(tr("Create topic"), QDialogButtonBox::AcceptRole);
    style::setKind(create_, "primary"_L1);
    create_->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &CreateTopicDialog::create);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    errorLabel_ = new QLabel(this);
    errorLabel_->setWordWrap(true);
    style::setTone(errorLabel_, style::Tone::bad);
    errorLabel_->hide();
    auto* foot = new QVBoxLayout;
    foot->setContentsMargins(20, 6, 20, 16);
    foot->setSpacing(10);
    foot->addWidget(errorLabel_);
    foot->addWidget(buttons);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    whole->addWidget(fields_, 1);
    whole->addLayout(foot);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &CreateTopicDialog::check);
    resizeTimer_.setSingleShot(true);
    connect(&resizeTimer_, &QTimer::timeout, this, &CreateTopicDialog::growToFit);
    content->installEventFilter(this);
    check();
    ensurePolished();
    constexpr int wide = 560;
    const int wanted = column_->totalHeightForWidth(wide) + foot->sizeHint().height();
    resize(wide, std::min(wanted, screen()->availableGeometry().height()));
    name_->setFocus();
}

// growToFit() is deferred, because resizing the window during a layout pass would re-enter the layout.
bool CreateTopicDialog::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) {
        const auto* resized = static_cast<QResizeEvent*>(event);
        if (resized->oldSize().height() != resized->size().height()) resizeTimer_.start(0);
    }
    return QDialog::eventFilter(watched, event);
}

void CreateTopicDialog::growToFit() {
    const int missing = fields_->widget()->height() - fields_->viewport()->height();
    const int room = screen()->availableGeometry().bottom() - frameGeometry().bottom();
    if (missing > 0 && room > 0) resize(width(), height() + std::min(missing, room));
    // On a small screen, keep the edited row and its error visible.
    if (overrides_->isAncestorOf(focusWidget()))
        fields_->ensureWidgetVisible(overrides_, 0, overridesHint_->height() + column_->spacing());
}

QLabel* CreateTopicDialog::addField(const QString& title, QWidget* field, QLayout* line) {
    auto* caption = new QLabel(title, this);
    style::styleLabel(caption, style::Text::caption, style::Tone::muted);
    caption->setBuddy(field);
    if (field->accessibleName().isEmpty()) field->setAccessibleName(title);
    auto* hint = new QLabel(this);
    hint->setWordWrap(true);
    style::styleLabel(hint, style::Text::caption, style::Tone::muted);
    hint->setMinimumHeight(hint->fontMetrics().height());
    column_->addWidget(caption);
    if (line)
        column_->addLayout(line);
    else
        column_->addWidget(field);
    column_->addWidget(hint);
    column_->addSpacing(4);
    return hint;
}

void CreateTopicDialog::buildFields() {
    name_ = new QLineEdit(this);
    name_->setMaxLength(300);
    name_->setPlaceholderText(tr("orders"));
    nameHint_ = addField(tr("Name"), name_);
    connect(name_, &QLineEdit::textChanged, this, &CreateTopicDialog::check);
    buildPartitions();
    buildConfigs();
    overrides_ = new PairTable(tr("Additional configuration"), tr("Key"), false, this);
    overrides_->makeRoomFor(u"message.timestamp.before.max.ms"_s); // The longest common key.
    column_->addWidget(overrides_);
    overridesHint_ = new QLabel(this);
    overridesHint_->setWordWrap(true);
    style::styleLabel(overridesHint_, style::Text::caption, style::Tone::bad);
    column_->addWidget(overridesHint_);
    connect(overrides_, &PairTable::changed, this, &CreateTopicDialog::check);
}

void CreateTopicDialog::buildPartitions() {
    partitions_ = new QSpinBox(this);
    partitions_->setRange(1, maxPartitions);
    partitions_->setValue(defaultPartitions(cluster_.bridge().brokers().size()));
    slider_ = new QSlider(Qt::Horizontal, this);
    slider_->setRange(1, 48);
    slider_->setAccessibleName(tr("Partitions"));
    slider_->setValue(partitions_->value());
    connect(slider_, &QSlider::valueChanged, this, [this](int value) {
        // When the slider is at its maximum, keep a larger number that was typed into the spin box.
        if (value < slider_->maximum() || partitions_->value() < value) partitions_->setValue(value);
    });
    connect(partitions_, &QSpinBox::valueChanged, this, [this](int value) {
        slider_->setValue(std::min(value, slider_->maximum()));
        check();
    });
    auto* line = new QHBoxLayout;
    line->addWidget(partitions_);
    line->addWidget(slider_, 1);
    partitionsHint_ = addField(tr("Partitions"), partitions_, line);

    replication_ = new QSpinBox(this);
    const int maxFactor = cluster_.bridge().cluster().max_replication_factor;
    replication_->setRange(1, std::max(1, maxFactor));
    replication_->setValue(
        std::clamp(cluster_.bridge().cluster().default_replication_factor, 1, std::max(1, maxFactor)));
    auto* alone = new QHBoxLayout;
    alone->addWidget(replication_);
    alone->addStretch(1);
    replicationHint_ = addField(tr("Replication factor"), replication_, alone);
    replication_->setEnabled(maxFactor > 1);
    const auto explain = [this, maxFactor] {
        const int replicas = replication_->value();
        replicationHint_->setText(
            maxFactor <= 1  ? tr("There is one broker: each partition has one replica.")
            : replicas == 1 ? tr("One replica: a partition is offline while its broker is down.")
                            : tr("Replicas on %1 brokers, spread across AZs where possible.").arg(replicas));
    };
    connect(replication_, &QSpinBox::valueChanged, this, explain);
    explain();
}

void CreateTopicDialog::buildConfigs() {
    retentionTime_ = new QuantityEdit(Quantity::duration, {hour, day, 3 * day, 7 * day, 30 * day, -1}, this);
    retentionTime_->setAccessibleName(tr("Retention"));
    retentionSize_ = new QuantityEdit(Quantity::bytes, {100 * mebi, gibi, 10 * gibi, -1}, this);
    retentionSize_->setAccessibleName(tr("Retention size per partition"));
    auto* retention = new QHBoxLayout;
    retention->addWidget(retentionTime_, 1);
    retention->addWidget(new QLabel(tr("and at most"), this));
    retention->addWidget(retentionSize_, 1);
    retention->addWidget(new QLabel(tr("per partition"), this));
    retentionHint_ = addField(tr("Retention"), retentionTime_, retention);

    cleanup_ = new QComboBox(this);
    cleanup_->addItem(tr("delete: remove old records by time and size"), u"delete"_s);
    cleanup_->addItem(tr("compact: keep the newest record of each key"), u"compact"_s);
    cleanup_->addItem(tr("compact and delete: both"), u"compact,delete"_s);
    buildTiering();
    messageSize_ = new QuantityEdit(Quantity::bytes, {mebi, 5 * mebi, 10 * mebi, 50 * mebi}, this);
    messageHint_ = addField(tr("Max message size"), messageSize_);
    for (QuantityEdit* edit : {retentionTime_, retentionSize_, messageSize_})
        connect(edit, &QuantityEdit::changed, this, &CreateTopicDialog::check);
}

void CreateTopicDialog::buildTiering() {
    tiered_ = new QCheckBox(tr("Tiered storage"), this);
    tiered_->setObjectName(u"tieredTopic"_s);
    auto* line = new QHBoxLayout;
    line->setSpacing(12);
    line->addWidget(cleanup_, 1);
    line->addWidget(tiered_);
    addField(tr("Cleanup policy"), cleanup_, line)->hide();
    column_->addWidget(tiering_ = new TieringFields(nullptr, this));
    tiering_->hide();
    const auto followPolicy = [this] {
        enableUnless(tiered_,
                     tieringUnavailableReason(cluster_, cleanup_->currentData().toString().toStdString()),
                     tr("Move old segments to the remote store (remote.storage.enable). The retention then "
                        "covers both tiers."));
        if (!tiered_->isEnabled()) tiered_->setChecked(false);
    };
    followPolicy();
    connect(cleanup_, &QComboBox::currentIndexChanged, this, followPolicy);
    connect(tiered_, &QCheckBox::toggled, tiering_, &QWidget::setVisible);
    connect(tiered_, &QCheckBox::toggled, this, &CreateTopicDialog::check);
    connect(tiering_, &TieringFields::changed, this, &CreateTopicDialog::check);
}

QString CreateTopicDialog::overridesProblem() const {
    if (tiered_->isChecked() && !tiering_->problem().isEmpty()) return tiering_->problem();
    for (const PairTable::Pair& pair : overrides_->pairs()) {
        if (pair.key.trimmed().isEmpty()) return tr("A setting needs a key.");
        api::ConfigEntry entry;
        entry.name = pair.key.trimmed().toStdString();
        const QString value = pair.value.value_or(QString());
        if (const QStringList choices = choicesOf(entry); !choices.isEmpty() && !choices.contains(value))
            return tr("%1 must be one of %2.").arg(pair.key, choices.join(u", "_s));
    }
    return {};
}

QString CreateTopicDialog::problem() const {
    if (requestInFlight_) return tr("Creating the topic…");
    const NameValidation verdict = validateTopicName(name_->text(), cluster_.bridge().topics());
    if (verdict.kind == NameValidation::Kind::wrong)
        return verdict.message.isEmpty() ? tr("Type a name first.") : verdict.message;
    for (const QuantityEdit* edit : {retentionTime_, retentionSize_, messageSize_})
        if (!edit->isValid()) return edit->hint();
    return overridesProblem();
}

void CreateTopicDialog::check() {
    const NameValidation verdict = validateTopicName(name_->text(), cluster_.bridge().topics());
    const bool wrong = verdict.kind == NameValidation::Kind::wrong && !name_->text().isEmpty();
    style::setStyleProperty(name_, "invalid", wrong);
    if (verdict.message.isEmpty())
        showMessage(nameHint_, tr("Letters, digits, “.”, “_” and “-”, at most 249."), style::Tone::muted);
    else
        showMessage(nameHint_, verdict.message, wrong ? style::Tone::bad : style::Tone::warning);
    showMessage(partitionsHint_,
                partitionsHint(partitions_->value(), static_cast<int>(cluster_.bridge().brokers().size())),
                style::Tone::muted);
    const bool retentionFine = retentionTime_->isValid() && retentionSize_->isValid();
    const QStringList hints{retentionTime_->hint(), retentionSize_->hint()};
    showMessage(retentionHint_, QStringList(hints.filter(QRegularExpression(u"."_s))).join(u" · "_s),
                retentionFine ? style::Tone::muted : style::Tone::bad);
    showMessage(messageHint_, messageSize_->hint(),
                messageSize_->isValid() ? style::Tone::muted : style::Tone::bad);
    overridesHint_->setText(overridesProblem());
    overridesHint_->setVisible(!overridesHint_->text().isEmpty());
    errorLabel_->hide();
    const QString reason = problem();
    create_->setEnabled(reason.isEmpty());
    create_->setToolTip(reason);
}

api::CreateTopic CreateTopicDialog::command() const {
    api::CreateTopic command;
    command.name = name_->text().toStdString();
    command.partitions = partitions_->value();
    command.replication_factor = static_cast<std::int16_t>(replication_->value());
    const auto put = [&](const char* key, const QuantityEdit* edit) {
        if (const auto value = edit->value()) command.configs[key] = std::to_string(*value);
    };
    put("retention.ms", retentionTime_);
    put("retention.bytes", retentionSize_);
    put("max.message.bytes", messageSize_);
    if (tiered_->isChecked()) {
        command.configs["remote.storage.enable"] = "true";
        for (const auto& [key, value] : tiering_->changes())
            if (value) command.configs[key] = *value;
    }
    if (cleanup_->currentIndex() > 0)
        command.configs["cleanup.policy"] = cleanup_->currentData().toString().toStdString();
    for (const PairTable::Pair& pair : overrides_->pairs())
        command.configs[pair.key.trimmed().toStdString()] =
            pair.value.value_or(QString()).trimmed().toStdString();
    return command;
}

void CreateTopicDialog::create() {
    if (!problem().isEmpty()) return;
    requestInFlight_ = true;
    create_->setEnabled(false);
    cluster_.bridge().submit(command(), this,
                             [this](const api::ResponseBody& response) { onResponse(response); });
}

void CreateTopicDialog::onResponse(const api::ResponseBody& response) {
    requestInFlight_ = false;
    if (const auto* failed = response.get_if<api::Failed>()) {
        check();
        showError(*failed);
        return;
    }
    const QString name = name_->text();
    accept();
    cluster_.go(u"topic"_s, {name});
}

void CreateTopicDialog::showError(const api::Failed& failed) {
    const QString message = failureMessage(failed);
    switch (failed.code) {
    case kafka::ErrorCode::invalid_topic_exception:
    case kafka::ErrorCode::topic_already_exists:
        showMessage(nameHint_, message, style::Tone::bad);
        return;
    case kafka::ErrorCode::invalid_partitions:
        showMessage(partitionsHint_, message, style::Tone::bad);
        return;
    case kafka::ErrorCode::invalid_replication_factor:
        showMessage(replicationHint_, message, style::Tone::bad);
        return;
    case kafka::ErrorCode::invalid_config:
        overridesHint_->setText(message);
        overridesHint_->show();
        return;
    default:
        errorLabel_->setText(message);
        errorLabel_->show();
    }
}

} // namespace ui
