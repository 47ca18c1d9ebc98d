#include "ui/features/msk/msk_page.h"

#include "ui/core/panes/form_dialog.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/copy_field.h"
#include "ui/features/msk/configurations_tab.h"

#include <QDateTime>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The summary rows: a label and a path in the DescribeClusterV2 response.
QList<std::pair<QString, QString>> consoleSummaryFields() {
    const QString brokers = u"provisioned.brokerNodeGroupInfo."_s,
                  authPrefix = u"provisioned.clientAuthentication."_s,
                  encryption = u"provisioned.encryptionInfo."_s;
    return {{MskPage::tr("State"), u"state"_s},
            {MskPage::tr("State reason"), u"stateInfo.message"_s},
            {u"ARN"_s, u"clusterArn"_s},
            {MskPage::tr("Cluster type"), u"clusterType"_s},
            {MskPage::tr("Apache Kafka version"), u"provisioned.currentBrokerSoftwareInfo.kafkaVersion"_s},
            {MskPage::tr("Broker type"), brokers + u"instanceType"_s},
            {MskPage::tr("Brokers"), u"provisioned.numberOfBrokerNodes"_s},
            {MskPage::tr("GiB per broker"), brokers + u"storageInfo.ebsStorageInfo.volumeSize"_s},
            {MskPage::tr("Storage mode"), u"provisioned.storageMode"_s},
            {MskPage::tr("Zones"), brokers + u"zoneIds"_s},
            {MskPage::tr("Subnets"), brokers + u"clientSubnets"_s},
            {MskPage::tr("Unauthenticated access"), authPrefix + u"unauthenticated.enabled"_s},
            {u"IAM"_s, authPrefix + u"sasl.iam.enabled"_s},
            {u"IAM"_s, u"serverless.clientAuthentication.sasl.iam.enabled"_s},
            {u"SASL/SCRAM"_s, authPrefix + u"sasl.scram.enabled"_s},
            {MskPage::tr("Client certificates"), authPrefix + u"tls.enabled"_s},
            {MskPage::tr("Client encryption"), encryption + u"encryptionInTransit.clientBroker"_s},
            {MskPage::tr("Inter-broker TLS"), encryption + u"encryptionInTransit.inCluster"_s},
            {MskPage::tr("KMS key"), encryption + u"encryptionAtRest.dataVolumeKMSKeyId"_s},
            {MskPage::tr("Monitoring"), u"provisioned.enhancedMonitoring"_s},
            {u"Prometheus"_s, u"provisioned.openMonitoring.prometheus.jmxExporter.enabledInBroker"_s},
            {MskPage::tr("Configuration"), u"provisioned.currentBrokerSoftwareInfo.configurationArn"_s},
            {MskPage::tr("Current version"), u"currentVersion"_s}};
}

/// Converts a path to the AWS CLI's --query syntax.
QString toCliQuery(const QString& path) {
    QStringList parts = path.split(u'.');
    for (QString& part : parts) part[0] = part[0].toUpper();
    return parts.join(u'.');
}

/// Turns "bootstrapBrokerStringPublicSaslIam" into "Public SASL/IAM".
QString bootstrapListenerLabel(QString key) {
    key.remove("bootstrapBrokerString"_L1);
    return key.isEmpty() ? MskPage::tr("plaintext")
                         : key.toUpper().replace("SASL"_L1, "SASL/"_L1).replace("PUBLIC"_L1, "Public "_L1);
}

QLabel* mutedLabel(const QString& text, QWidget* parent) {
    auto* label = new QLabel(text, parent);
    label->setWordWrap(true);
    style::setTone(label, style::Tone::muted);
    return label;
}

} // namespace

MskPage::MskPage(ClusterContext& cluster, QWidget* parent)
    : AccountPage(cluster, parent), tabs_(new QTabWidget(this)) {
    QVBoxLayout* column = beginPage(this, u"Amazon MSK"_s, {}, {});
    column->addWidget(&banner());
    column->addWidget(tabs_, 1);
    tabs_->setDocumentMode(true);
    const auto add = [this](QWidget* tab, const char* name, const QString& title) {
        tab->setObjectName(QLatin1StringView(name));
        tabs_->addTab(tab, title);
    };
    add(buildSummary(), "summary", tr("Summary"));
    add(buildOperations(), "operations", tr("Operations"));
    add(configurations_ = new ConfigurationsTab(*this), "configurations", tr("Configurations"));
    add(buildTags(), "tags", tr("Tags"));
    add(buildExport(), "export", tr("Export"));
    connect(tabs_, &QTabWidget::currentChanged, this, &AccountPage::poll);
    command_->hide();
}

void MskPage::open(const QStringList& path) {
    for (int i = 0; i < tabs_->count(); ++i)
        if (tabs_->widget(i)->objectName() == path.value(0)) tabs_->setCurrentIndex(i);
}

QWidget* MskPage::buildSummary() {
    auto* tab = new QWidget(this);
    QVBoxLayout* column = beginTab(tab);
    column->addWidget(summaryTable_ = new TableCard(u"mskFacts"_s, tr("Summary"),
                                                    {{tr("Property")}, {tr("Value")}, {tr("API call")}},
                                                    {190, -260, 160}, tab),
                      1);
    column->addWidget(
        command_ = new CopyField(tr("the AWS CLI command for this value"), CopyField::Lines::one, tab));
    command_->setObjectName(u"command"_s);
    summaryTable_->empty().set(u"cluster"_s, tr("Loading…"), {}, {});
    connect(summaryTable_, &TableCard::selectionChanged, this, &MskPage::showCommand);
    return tab;
}

QWidget* MskPage::buildOperations() {
    auto* tab = new QWidget(this);
    operations_ = new TableCard(u"mskOperations"_s, tr("Operations"),
                                {{tr("Started")}, {tr("Operation")}, {tr("State")}, {tr("Steps")}},
                                {100, 260, 170, -200}, tab);
    operations_->empty().set(u"log"_s, tr("No operations yet"),
                             tr("Updates through the API appear here, such as adding brokers, applying a "
                                "configuration or a reboot."),
                             {});
    beginTab(tab)->addWidget(operations_);
    return tab;
}

QWidget* MskPage::buildTags() {
    auto* tab = new QWidget(this);
    QVBoxLayout* column = beginTab(tab);
    removeTag_ = makeButton(tr("Remove"), "removeTag", tab, [this] { removeTag(); });
    column->addLayout(
        lineOf({}, {removeTag_, makeButton(tr("Add tag…"), "addTag", tab, [this] { addTag(); })}));
    column->addWidget(
        tags_ = new TableCard(u"mskTags"_s, tr("Tags"), {{tr("Key")}, {tr("Value")}}, {220, -260}, tab), 1);
    tags_->empty().set(u"info"_s, tr("No tags"), tr("Tags are included in every export."), {});
    const auto follow = [this] {
        enableUnless(removeTag_, tags_->key().isEmpty() ? tr("Select a tag first.") : QString());
    };
    connect(tags_, &TableCard::selectionChanged, this, follow);
    follow();
    return tab;
}

QWidget* MskPage::buildExport() {
    auto* tab = new QWidget(this);
    exportFormat_ = new Choice(tr("Tool"),
                               {{u"CloudFormation"_s, u"cloudformation"_s},
                                {u"Terraform"_s, u"terraform"_s},
                                {u"AWS CLI"_s, u"cli"_s},
                                {u"boto3"_s, u"boto3"_s}},
                               tab);
    exportFormat_->setObjectName(u"tool"_s);
    save_ = makeButton(tr("Save as file…"), "saveExport", tab, [this] {
        const QStringList suffixes{u".yaml"_s, u".tf"_s, u".sh"_s, u".py"_s};
        saveAs(this, cluster().name() + suffixes[exportFormat_->currentIndex()], exported_->text().toUtf8());
    });
    QVBoxLayout* column = beginTab(tab);
    column->addLayout(lineOf({exportFormat_}, {save_}));
    column->addWidget(exportNote_ = mutedLabel({}, tab));
    column->addWidget(exported_ = new CopyField(tr("the exported text"), CopyField::Lines::many, tab), 1);
    exported_->setObjectName(u"exported"_s);
    connect(exportFormat_, &Choice::changed, this, &MskPage::exportText);
    return tab;
}

void MskPage::refresh() {
    callAws(aws::riparium::GetAccount(), [this](const auto& account) {
        endpoint_ = qt(*account.endpoint);
        command_->setVisible(!endpoint_.isEmpty());
    });
    callAws(aws::kafka::ListClusterOperations{arn()},
            [this](const auto& response) { showOperations(response); });
    callAws(aws::kafka::DescribeClusterV2{arn()}, [this](const auto& response) {
        clusterInfo_ = *response.cluster_info;
        if (configurations_->isVisible()) configurations_->refresh(clusterInfo_);
        if (exportFormat_->isVisible()) exportText();
        cluster().account().call(
            aws::kafka::GetBootstrapBrokers{arn()}, this, [this](const auto& brokers) { showFacts(brokers); },
            [this](const QString&) { showFacts({}); });
    });
}

void MskPage::showFacts(const aws::kafka::GetBootstrapBrokers::Response& brokers) {
    // The rows are looked up by AWS's names, which their commands also show.
    const base::JsonObject info = base::to_json(clusterInfo_);
    std::map<QString, base::Json> bootstrap;
    for (const auto& member : base::to_json(brokers)) bootstrap[qt(member.key())] = member.value();
    std::vector<Line> lines;
    const auto add = [&](const QString& title, const base::Json& value, const QString& call,
                         const QString& command, const QString& query) {
        const bool isBad = query == "ClusterInfo.StateInfo.Message"_L1;
        lines.push_back(
            {query,
             {{title, qint64(lines.size())}, {valueText(value), {}, valueText(value), isBad}, {call}}});
        commands_[query] = u"aws --endpoint-url %1 --region %5 kafka %2 --cluster-arn %3 --query %4"_s.arg(
            endpoint_, command, qt(arn()), query, region());
    };
    for (const auto& [title, path] : consoleSummaryFields()) {
        if (const base::Json* value = base::value_at(info, path.toStdString()))
            add(title, *value, u"DescribeClusterV2"_s, u"describe-cluster-v2"_s,
                u"ClusterInfo."_s + toCliQuery(path));
        if (path != "clusterArn"_L1) continue;
        for (const auto& [key, addresses] : bootstrap)
            add(tr("Bootstrap, %1").arg(bootstrapListenerLabel(key)), addresses, u"GetBootstrapBrokers"_s,
                u"get-bootstrap-brokers"_s, toCliQuery(key));
    }
    summaryTable_->set(std::move(lines));
    if (summaryTable_->key().isEmpty()) summaryTable_->select(u"ClusterInfo.State"_s);
    showCommand();
    std::vector<Line> tagged;
    for (const auto& [key, value] : *clusterInfo_.tags) tagged.push_back({qt(key), {{qt(key)}, {qt(value)}}});
    tags_->set(std::move(tagged));
}

void MskPage::showCommand() {
    if (const QString& line = commands_[summaryTable_->key()]; line != command_->text())
        command_->setText(line);
}

void MskPage::showOperations(const aws::kafka::ListClusterOperations::Response& response) {
    std::vector<Line> lines;
    for (const auto& it : *response.cluster_operation_info_list) {
        QStringList steps;
        for (const auto& step : *it.operation_steps) {
            const QString state = qt(*step.step_info->step_status);
            steps << (state == "COMPLETED"_L1     ? u"✓ "_s
                      : state == "IN_PROGRESS"_L1 ? u"▸ "_s
                                                  : u"· "_s) +
                         qt(*step.step_name);
        }
        const QString error = qt(*it.error_info->error_string),
                      details = error.isEmpty() ? steps.join(u"  "_s) : error;
        lines.push_back({qt(*it.operation_arn),
                         {timeCell(it.creation_time->ms),
                          {qt(*it.operation_type)},
                          {qt(*it.operation_state), {}, {}, !error.isEmpty()},
                          {details, {}, details, !error.isEmpty()}}});
    }
    operations_->set(std::move(lines));
}

void MskPage::addTag() {
    auto* dialog =
        new FormDialog(cluster(), tr("Add a tag"), tr("A tag with the same key is replaced."), window());
    QLineEdit *key = dialog->addLine(tr("Key"), {}, u"team"_s),
              *value = dialog->addLine(tr("Value"), {}, u"payments"_s);
    change(dialog, tr("Add"), [=, this] {
        return aws::kafka::TagResource{arn(),
                                       {{key->text().trimmed().toStdString(), value->text().toStdString()}}};
    });
}

void MskPage::removeTag() {
    const std::string key = tags_->key().toStdString();
    const aws::kafka::TagResource again{arn(), {{key, clusterInfo_.tags.edit()[key]}}};
    change(aws::kafka::UntagResource{arn(), {key}}, [this, key, again](const auto&) {
        banner().showMessage(Banner::Kind::info, tr("Removed tag %1.").arg(qt(key)), tr("Undo"),
                             [this, again] { change(again); });
    });
}

void MskPage::exportText() {
    const auto show = [this](const QString& text, const QString& remark, style::Tone tone) {
        if (text != exported_->text()) exported_->setText(text);
        exportNote_->setText(remark);
        style::setTone(exportNote_, tone);
        enableUnless(save_, text.isEmpty() ? remark : QString());
    };
    if (!cluster().isRunning())
        return show({}, tr("Start the cluster first. The export includes its topics, users and ACLs."),
                    style::Tone::muted);
    const auto onExported = [show](const auto& response) {
        const QString validationError = qt(*response.objection);
        show(qt(*response.text),
             validationError.isEmpty() ? tr("Creates this cluster on AWS with its topics, users and ACLs. "
                                            "Passwords are not included.")
                                       : tr("AWS would reject this cluster: %1").arg(validationError),
             validationError.isEmpty() ? style::Tone::muted : style::Tone::warning);
    };
    cluster().account().call(aws::riparium::ExportCluster{arn(), exportFormat_->text()}, this, onExported,
                             [show](const QString& why) { show({}, why, style::Tone::bad); });
}

} // namespace ui
