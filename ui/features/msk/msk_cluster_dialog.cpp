#include "ui/features/msk/msk_cluster_dialog.h"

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

QJsonObject enabled(bool on) {
    return {{u"enabled"_s, on}};
}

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
            u"kafka:CreateClusterV2"_s, request(), this, [this](const QJsonObject&) { accept(); },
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
        u"kafka:ListKafkaVersions"_s, {}, this,
        [this](const QJsonObject& response) {
            QStringList names;
            for (const QJsonValue it : response["kafkaVersions"_L1].toArray())
                if (it["status"_L1] == "ACTIVE"_L1) names.prepend(it["version"_L1].toString());
            version_->setItems(literalItems(names));
        },
        failed);
    account_.call(
        u"riparium:GetAccount"_s, {}, this,
        [this](const QJsonObject& response) {
            Choice::Items types;
            for (const QJsonValue it : response["instanceTypes"_L1].toArray())
                types.emplaceBack(tr("%1 · %2 vCPU, %3 GiB, %4 partitions")
                                      .arg(it["name"_L1].toString(), valueText(it["vcpus"_L1]),
                                           valueText(it["memoryGib"_L1]), valueText(it["partitions"_L1])),
                                  it["name"_L1].toString());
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
    const QJsonObject shape{{u"instanceType"_s, qt(brokerType_->text())},
                            {u"brokers"_s, zones_->number() * brokers_->value()},
                            {u"volumeSize"_s, storage_->value()}};
    account_.call(u"riparium:GetEstimate"_s, shape, this, [this, serverless](const QJsonObject& cost) {
        const QJsonValue total = valueAt(cost, serverless ? u"serverless.total"_s : u"provisioned.total"_s);
        style::styleLabel(price_, style::Text::strong);
        price_->setText(tr("On AWS, without traffic: %1 a month").arg(moneyText(total)));
    });
}

QJsonObject MskClusterDialog::request() const {
    QJsonArray subnets;
    for (int zone = 1; zone <= zones_->number(); ++zone)
        subnets.append(u"subnet-%1"_s.arg(zone, 17, 10, QChar(u'0')));
    QJsonObject in{{u"clusterName"_s, name_->text().trimmed()}};
    if (clusterType_->number() == 1) {
        in["serverless"_L1] = QJsonObject{
            {u"vpcConfigs"_s, QJsonArray{QJsonObject{{u"subnetIds"_s, subnets}}}},
            {u"clientAuthentication"_s, QJsonObject{{u"sasl"_s, QJsonObject{{u"iam"_s, enabled(true)}}}}}};
        return in;
    }
    QJsonObject brokers{{u"instanceType"_s, qt(brokerType_->text())}, {u"clientSubnets"_s, subnets}};
    if (!storage_->isHidden())
        brokers["storageInfo"_L1] =
            QJsonObject{{u"ebsStorageInfo"_s, QJsonObject{{u"volumeSize"_s, storage_->value()}}}};
    const QJsonObject exporter{{u"enabledInBroker"_s, prometheus_->isChecked()}};
    QJsonObject provisioned{
        {u"brokerNodeGroupInfo"_s, brokers},
        {u"kafkaVersion"_s, qt(version_->text())},
        {u"numberOfBrokerNodes"_s, zones_->number() * brokers_->value()},
        {u"enhancedMonitoring"_s, qt(monitoring_->text())},
        {u"openMonitoring"_s, QJsonObject{{u"prometheus"_s, QJsonObject{{u"jmxExporter"_s, exporter},
                                                                        {u"nodeExporter"_s, exporter}}}}},
        {u"encryptionInfo"_s,
         QJsonObject{{u"encryptionInTransit"_s, QJsonObject{{u"clientBroker"_s, qt(encryption_->text())}}}}},
        {u"clientAuthentication"_s,
         QJsonObject{{u"unauthenticated"_s, enabled(unauthenticated_->isChecked())},
                     {u"sasl"_s, QJsonObject{{u"iam"_s, enabled(iam_->isChecked())},
                                             {u"scram"_s, enabled(scram_->isChecked())}}}}}};
    if (!tiered_->isHidden() && tiered_->isChecked()) provisioned["storageMode"_L1] = u"TIERED"_s;
    in["provisioned"_L1] = provisioned;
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
        const auto done = [=](const QJsonObject& response) {
            if (const QStringList guesses = response["guesses"_L1].toVariant().toStringList();
                !guesses.isEmpty())
                showMessageBox(window, title,
                               MskClusterDialog::tr("The cluster is imported as %1.")
                                   .arg(response["clusterArn"_L1].toString().section(u'/', 1, 1)),
                               u"• "_s + guesses.join(u"\n\n• "_s));
        };
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly)) return refused(file.errorString());
        account.expectCluster();
        account.call(u"riparium:ImportCluster"_s, {{u"text"_s, QString::fromUtf8(file.read(1 << 20))}},
                     window, done, refused);
    });
}

} // namespace ui
