#include "ui/features/load_generators/producer_dialog.h"

#include "api/rows/schema_registry_row.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/features/load_generators/start_dialog.h"
#include "ui/features/records/editor/schema_picker.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>
#include <array>

namespace ui {

using namespace Qt::StringLiterals;
using api::Delivery;

namespace {

struct DeliveryOption {
    Delivery delivery;
    std::int16_t acks;
};
/// In the order of the combo box.
constexpr std::array<DeliveryOption, 5> delivery_options{{{Delivery::idempotent, -1},
                                                          {Delivery::transactional, -1},
                                                          {Delivery::plain, -1},
                                                          {Delivery::plain, 1},
                                                          {Delivery::plain, 0}}};

} // namespace

ProducerDialog::ProducerDialog(ClusterContext& cluster, QWidget* parent)
    : QDialog(parent), cluster_(cluster) {
    setWindowTitle(tr("Start a producer"));
    auto* column =
        beginDialog(this, windowTitle(),
                    tr("A real Kafka client produces sample orders to a topic and reports the results."));
    topic_ = makeTopicBox(cluster_, this);
    name_ = new QLineEdit(u"order-service"_s, this);
    name_->setMaxLength(100);
    rate_ = makeNumberBox(0, 1'000'000, 100, tr(" records/s"), tr("unlimited"), this);
    recordSize_ =
        makeNumberBox(0, api::ProducerPlan::max_size, 0, tr(" bytes"), tr("natural order size"), this);
    keyCount_ = makeNumberBox(0, 10'000'000, 1000, tr(" distinct keys"), tr("none"), this);
    deliveryTimeout_ = makeNumberBox(1, 3600, 120, tr(" s"), {}, this);
    buildComboBoxes();
    auto* form = new QFormLayout;
    form->setVerticalSpacing(8);
    form->addRow(tr("Topic"), topic_);
    form->addRow(tr("Name"), name_);
    form->addRow(tr("Rate"), rate_);
    form->addRow(tr("Value subject"), subject_);
    setTabOrder(rate_, subject_);
    const bool hasRegistry = cluster_.bridge().cluster().features.get<api::SchemaRegistryRow>().kind !=
                             api::SchemaRegistryRow::Kind::none;
    form->setRowVisible(subject_, hasRegistry);
    if (hasRegistry) fillSubjects(cluster_.bridge(), subject_);
    form->addRow(tr("Record size"), recordSize_);
    form->addRow(tr("Keys"), keyCount_);
    form->addRow(tr("Delivery"), delivery_);
    form->addRow(tr("Compression"), compression_);
    form->addRow(tr("Delivery timeout"), deliveryTimeout_);
    column->addLayout(form);
    errorLabel_ = addErrorLabel(column, this);
    start_ = endDialog(this, tr("Start"), "primary"_L1, [this] { start(); });
    connect(topic_, &QComboBox::currentTextChanged, this, &ProducerDialog::check);
    connect(name_, &QLineEdit::textChanged, this, &ProducerDialog::check);
    connect(recordSize_, &QSpinBox::valueChanged, this, &ProducerDialog::check);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ProducerDialog::check);
    check();
}

void ProducerDialog::buildComboBoxes() {
    delivery_ = new QComboBox(this);
    delivery_->addItems({tr("idempotent: once and in order"), tr("transactional: all or nothing"),
                         tr("acks=all: duplicates possible"), tr("acks=1: leader only"),
                         tr("acks=0: no acknowledgement")});
    compression_ = new QComboBox(this);
    compression_->addItems({tr("none"), u"gzip"_s, u"snappy"_s, u"lz4"_s, u"zstd"_s});
    subject_ = new QComboBox(this);
    subject_->setEditable(true);
    subject_->setInsertPolicy(QComboBox::NoInsert);
    subject_->lineEdit()->setPlaceholderText(tr("none: sample orders"));
    subject_->setToolTip(tr("Produce random records of this subject's latest schema"));
    connect(subject_, &QComboBox::editTextChanged, this, &ProducerDialog::check);
}

api::StartLoadGenerators ProducerDialog::command() const {
    const DeliveryOption& option = delivery_options[static_cast<std::size_t>(delivery_->currentIndex())];
    api::ProducerPlan plan;
    plan.topic = topic_->currentText().trimmed().toStdString();
    plan.rate = rate_->value();
    plan.value_subject = subject_->currentText().trimmed().toStdString();
    plan.size = plan.value_subject.empty() ? recordSize_->value() : 0;
    plan.keys = keyCount_->value();
    plan.acks = option.acks;
    plan.delivery = option.delivery;
    plan.compression = static_cast<api::Compression>(compression_->currentIndex());
    plan.timeout_ms = deliveryTimeout_->value() * 1000;
    return {name_->text().trimmed().toStdString(), plan, 1};
}

void ProducerDialog::check() {
    const bool hasSchema = !subject_->currentText().trimmed().isEmpty();
    enableUnless(recordSize_, hasSchema ? tr("The schema determines the size.") : QString());
    const int size = hasSchema ? 0 : recordSize_->value();
    QString reason = produceDisabledReason(cluster_);
    if (reason.isEmpty() && topic_->currentText().trimmed().isEmpty()) reason = tr("Choose a topic first.");
    if (reason.isEmpty() && name_->text().trimmed().isEmpty()) reason = tr("Enter a name first.");
    if (reason.isEmpty() && size > 0 && size < api::ProducerPlan::min_size)
        reason = tr("The minimum record size is %1 bytes.").arg(api::ProducerPlan::min_size);
    enableUnless(start_, reason);
}

void ProducerDialog::start() {
    if (start_->isEnabled()) submitStart(cluster_, command(), this, errorLabel_);
}

} // namespace ui
