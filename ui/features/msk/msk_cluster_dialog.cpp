#include "ui/features/msk/msk_cluster_dialog.h"

#include "aws/types/kafka.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/msk/account_page.h"

#include <QCheckBox>
#include <QFile>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSpinBox>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

Choice::Items literalItems(const QStringList& words) {
    Choice::Items items;
    for (const QString& word : words) items.emplaceBack(word, word);
    return items;
}

} // namespace

MskClusterDialog::MskClusterDialog(AccountLink& account, QWidget* parent)
    : QDialog(parent), account_(account), form_(new QFormLayout) {
    setObjectName(u"mskCluster"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    QVBoxLayout* column =
        beginDialog(this, tr("New MSK-style cluster"),
                    tr("Uses MSK's options, rules and defaults. The brokers run on this machine."));
    buildForm();
    column->addLayout(form_);
    column->addWidget(price_ = new QLabel(this));
    column->addWidget(errorLabel_ = new QLabel(this));
    for (QLabel* label : {price_, errorLabel_}) label->setWordWrap(true);
    style::setTone(errorLabel_, style::Tone::bad);
    errorLabel_->hide();
    column->addStretch();
    create_ = endDialog(this, tr("Create and start"), "primary"_L1, [this] {
        static const QRegularExpression fits(u"^[0-9A-Za-z][0-9A-Za-z-]{0,63}$"_s);
        if (!fits.match(name_->text().trimmed()).hasMatch())
            return showMessage(tr(
                "The name must have 1 to 64 letters, digits or hyphens, and must not start with a hyphen."));
        create_->setEnabled(false);
        account_.expectCluster();
        account_.call(
            request(), this, [this](const auto&) { accept(); },
            [this](const QString& why) {
                account_.takeClusterExpected();
                showMessage(why);
            });
    });
    connect(name_, &QLineEdit::textEdited, errorLabel_, &QWidget::hide);
    for (Choice* choice : findChildren<Choice*>())
        connect(choice, &Choice::changed, this, &MskClusterDialog::updateForm);
    for (QSpinBox* box : {brokers_, storage_})
        connect(box, &QSpinBox::valueChanged, this, &MskClusterDialog::updateForm);
    for (QCheckBox* way : {unauthenticated_, iam_, scram_})
        connect(way, &QCheckBox::toggled, errorLabel_, &QWidget::hide);
    // Authentication requires TLS.
    for (QCheckBox* login : {iam_, scram_})
        connect(login, &QCheckBox::toggled, this, [this](bool on) {
            if (on) encryption_->choose(u"TLS"_s);
        });
    name_->selectAll();
    loadOptions();
}

void MskClusterDialog::buildForm() {
    const auto choice = [this](const QString& title, const Choice::Items& items) {
        auto* made = new Choice(title, items, this);
        form_->addRow(title, made);
        return made;
    };
    const auto number = [this](const QString& title, int maximum, int value) {
        auto* box = new QSpinBox(this);
        box->setAccessibleName(title);
        box->setRange(1, maximum);
        box->setValue(value);
        form_->addRow(title, box);
        return box;
    };
    form_->addRow(tr("Cluster name"), name_ = new QLineEdit(u"demo-cluster-1"_s, this));
    name_->setAccessibleName(tr("Cluster name"));
    clusterType_ = choice(tr("Cluster type"), Choice::numbered({tr("Provisioned"), u"Serverless"_s}));
    version_ = choice(tr("Apache Kafka version"), {});
    brokerType_ = choice(tr("Broker size"), {});
    zones_ = choice(tr("Number of zones"), {{u"3"_s, 3}, {u"2"_s, 2}});
    brokers_ = number(tr("Brokers per zone"), 10, 1);
    storage_ = number(tr("Storage per broker"), 16'384, 100);
    storage_->setSuffix(u" GiB"_s);
    form_->addRow(QString(), tiered_ = new QCheckBox(tr("Tiered storage"), this));
    tiered_->setToolTip(u"StorageMode=TIERED"_s);
    unauthenticated_ = new QCheckBox(tr("Unauthenticated"), this);
    unauthenticated_->setChecked(true);
    iam_ = new QCheckBox(u"IAM"_s, this);
    scram_ = new QCheckBox(u"SASL/SCRAM"_s, this);
    form_->addRow(tr("Access control"), lineOf({unauthenticated_, iam_, scram_}, {}));
    encryption_ = choice(tr("Client encryption"), {{tr("TLS and plaintext"), u"TLS_PLAINTEXT"_s},
                                                   {u"TLS"_s, u"TLS"_s},
                                                   {tr("Plaintext"), u"PLAINTEXT"_s}});
    monitoring_ =
        choice(tr("Monitoring"), literalItems({u"DEFAULT"_s, u"PER_BROKER"_s, u"PER_TOPIC_PER_BROKER"_s,
                                               u"PER_TOPIC_PER_PARTITION"_s}));
    form_->addRow(QString(), prometheus_ = new QCheckBox(tr("Open monitoring with Prometheus"), this));
    form_->addRow(tr("Access control"), new QLabel(tr("IAM only, over TLS"), this));
}

void MskClusterDialog::loadOptions() {
    const auto failed = [this](const QString& why) { showMessage(why); };
    account_.call(
        aws::kafka::ListKafkaVersions(), this,
        [this](const auto& response) {
            QStringList names;
            for (const auto& it : *response.kafka_versions)
                if (*it.status == "ACTIVE") names.prepend(qt(*it.version));
            version_->setItems(literalItems(names));
        },
        failed);
    account_.call(
        aws::riparium::GetAccount(), this,
        [this](const auto& response) {
            Choice::Items types;
            for (const auto& it : *response.instance_types)
                types.emplaceBack(tr("%1 · %2 vCPU, %3 GiB, %4 partitions")
                                      .arg(qt(*it.name), format::number(*it.vcpus),
                                           format::number(*it.memory_gib), format::number(*it.partitions)),
                                  qt(*it.name));
            brokerType_->setItems(types);
            brokerType_->choose(u"kafka.m7g.large"_s);
            brokerType_->setMinimumWidth(
                fontMetrics().horizontalAdvance(brokerType_->itemText(brokerType_->count() - 1)) + 48);
        },
        failed);
}

void MskClusterDialog::updateForm() {
    const bool serverless = clusterType_->number() == 1,
               express = brokerType_->text().starts_with("express.");
    for (int row = 2; row < form_->rowCount(); ++row) form_->setRowVisible(row, !serverless);
    form_->setRowVisible(form_->rowCount() - 1, serverless);
    form_->setRowVisible(storage_, !serverless && !express);
    form_->setRowVisible(tiered_, !serverless && !express);
    errorLabel_->hide();
    layout()->activate();
    resize(width(), heightForWidth(width()));
    const aws::riparium::GetEstimate shape{.instance_type = brokerType_->text(),
                                           .brokers = zones_->number() * brokers_->value(),
                                           .volume_size = storage_->value()};
    account_.call(shape, this, [this, serverless](const auto& cost) {
        const auto total = (serverless ? cost.serverless : cost.provisioned)->total;
        style::styleLabel(price_, style::Text::strong);
        price_->setText(tr("On AWS, without traffic: %1 a month").arg(moneyText(total)));
    });
}

aws::AnyRequest MskClusterDialog::request() const {
    std::vector<std::string> subnets;
    for (int zone = 1; zone <= zones_->number(); ++zone)
        subnets.push_back(u"subnet-%1"_s.arg(zone, 17, 10, QChar(u'0')).toStdString());
    aws::kafka::CreateClusterV2 in{.cluster_name = name_->text().trimmed().toStdString()};
    if (clusterType_->number() == 1) {
        auto& serverless = in.serverless.edit();
        serverless.vpc_configs.edit().push_back({.subnet_ids = subnets});
        serverless.client_authentication.edit().sasl.edit().iam.edit().enabled = true;
        return in;
    }
    auto& provisioned = in.provisioned.edit();
    provisioned.kafka_version = version_->text();
    provisioned.number_of_broker_nodes = zones_->number() * brokers_->value();
    provisioned.enhanced_monitoring = monitoring_->text();
    provisioned.encryption_info.edit().encryption_in_transit.edit().client_broker = encryption_->text();
    if (!tiered_->isHidden() && tiered_->isChecked()) provisioned.storage_mode = "TIERED";
    auto& brokers = provisioned.broker_node_group_info.edit();
    brokers = {.client_subnets = subnets, .instance_type = brokerType_->text()};
    if (!storage_->isHidden())
        brokers.storage_info.edit().ebs_storage_info.edit().volume_size = storage_->value();
    auto& prometheus = provisioned.open_monitoring.edit().prometheus.edit();
    prometheus.jmx_exporter.edit().enabled_in_broker = prometheus_->isChecked();
    prometheus.node_exporter.edit().enabled_in_broker = prometheus_->isChecked();
    auto& authentication = provisioned.client_authentication.edit();
    authentication.unauthenticated.edit().enabled = unauthenticated_->isChecked();
    authentication.sasl.edit().iam.edit().enabled = iam_->isChecked();
    authentication.sasl.edit().scram.edit().enabled = scram_->isChecked();
    return in;
}

void MskClusterDialog::showMessage(const QString& problem) {
    create_->setEnabled(true);
    errorLabel_->setText(problem);
    errorLabel_->show();
    resize(width(), std::max(height(), heightForWidth(width())));
}

void importCluster(AccountLink& account, QWidget* window) {
    const QString title = MskClusterDialog::tr("Import a cluster");
    const QStringList filters{
        MskClusterDialog::tr(
            "CloudFormation, Terraform, DescribeClusterV2 (*.yaml *.yml *.json *.template *.tf)"),
        MskClusterDialog::tr("All files (*)")};
    promptOpenPath(window, title, filters, [&account, window, title](const QString& path) {
        const auto refused = [=, &account](const QString& why) {
            account.takeClusterExpected();
            showMessageBox(window, title, MskClusterDialog::tr("%1 was not imported. %2").arg(path, why));
        };
        const auto done = [=](const auto& response) {
            if (const QStringList guesses = qtList(*response.guesses); !guesses.isEmpty())
                showMessageBox(window, title,
                               MskClusterDialog::tr("The cluster is imported as %1.")
                                   .arg(qt(*response.cluster_arn).section(u'/', 1, 1)),
                               u"• "_s + guesses.join(u"\n\n• "_s));
        };
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly)) return refused(file.errorString());
        account.expectCluster();
        account.call(aws::riparium::ImportCluster{QString::fromUtf8(file.read(1 << 20)).toStdString()},
                     window, done, refused);
    });
}

} // namespace ui
