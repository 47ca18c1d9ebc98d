#include "ui/features/msk/msk_page.h"

#include "ui/core/editors/copy_field.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/features/msk/configurations_tab.h"
#include "ui/features/msk/msk_cluster_options.h"
#include "ui/features/msk/scram_secrets_tab.h"

#include <QGridLayout>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class MskOperationColumn { started, operation, state, steps };
enum class MskTagColumn { key, value };

struct MskFactGroup {
    QString title;
    QList<std::pair<QString, QString>> facts; ///< A label and a path in the DescribeClusterV2 response.
};

QList<MskFactGroup> mskFactGroups() {
    const QString cluster = u"provisioned."_s, brokers = cluster + u"brokerNodeGroupInfo."_s,
                  access = cluster + u"clientAuthentication."_s, encryption = cluster + u"encryptionInfo."_s;
    return {{MskPage::tr("Brokers and storage"),
             {{MskPage::tr("Broker type"), brokers + u"instanceType"_s},
              {MskPage::tr("Brokers"), cluster + u"numberOfBrokerNodes"_s},
              {MskPage::tr("GiB per broker"), brokers + u"storageInfo.ebsStorageInfo.volumeSize"_s},
              {MskPage::tr("Storage mode"), cluster + u"storageMode"_s},
              {MskPage::tr("Zones"), brokers + u"zoneIds"_s},
              {MskPage::tr("Subnets"), brokers + u"clientSubnets"_s}}},
            {MskPage::tr("Access control"),
             {{MskPage::tr("Unauthenticated access"), access + u"unauthenticated.enabled"_s},
              {u"IAM"_s, access + u"sasl.iam.enabled"_s},
              {u"IAM"_s, u"serverless.clientAuthentication.sasl.iam.enabled"_s},
              {u"SASL/SCRAM"_s, access + u"sasl.scram.enabled"_s},
              {MskPage::tr("Client certificates"), access + u"tls.enabled"_s}}},
            {MskPage::tr("Encryption"),
             {{MskPage::tr("Client connections"), encryption + u"encryptionInTransit.clientBroker"_s},
              {MskPage::tr("Inter-broker TLS"), encryption + u"encryptionInTransit.inCluster"_s},
              {MskPage::tr("KMS key"), encryption + u"encryptionAtRest.dataVolumeKMSKeyId"_s}}},
            {MskPage::tr("Monitoring and configuration"),
             {{MskPage::tr("CloudWatch metrics"), cluster + u"enhancedMonitoring"_s},
              {u"Prometheus"_s, cluster + u"openMonitoring.prometheus.jmxExporter.enabledInBroker"_s},
              {MskPage::tr("Configuration"), cluster + u"currentBrokerSoftwareInfo.configurationArn"_s},
              {MskPage::tr("Cluster version"), u"currentVersion"_s}}}};
}

QString mskFactText(const QString& path, const base::Json& value) {
    const QString text = valueText(value);
    if (path == "currentVersion"_L1) return text; // An ID without digits only looks like a constant.

    return text == "TLS_PLAINTEXT"_L1 ? MskPage::tr("TLS or plaintext")
           : text == "TLS"_L1         ? text
                                      : awsConstantText(text);
}

QFormLayout* beginMskFacts(Card* card) {
    auto* form = new FormLayout;
    form->setVerticalSpacing(6);
    card->body()->addLayout(form);
    card->body()->addStretch();
    return form;
}

/// Turns "bootstrapBrokerStringPublicSaslIam" into "Public SASL/IAM".
QString bootstrapListenerLabel(QString key) {
    key.remove("bootstrapBrokerString"_L1);
    return key.isEmpty() ? MskPage::tr("plaintext")
                         : key.toUpper().replace("SASL"_L1, "SASL/"_L1).replace("PUBLIC"_L1, "Public "_L1);
}

} // namespace

MskPage::MskPage(ClusterContext& cluster, QWidget* parent)
    : AccountPage(cluster, parent), tabs_(makeTabs("mskTabs", this)) {
    monitoring_ =
        makeButton(tr("Monitoring level…"), "monitoringLevel", this, [this] { editMonitoringLevel(); });
    QVBoxLayout* column = beginPage(this, {}, {monitoring_});
    monitoring_->hide(); // Until the cluster is known to be provisioned.
    column->addWidget(&banner());

    column->addWidget(header_ = withName(new DetailPane(this), "mskHeader"));
    header_->setHeading(cluster.name());
    header_->body()->addWidget(stateReason_ = makeNote({}, this, style::Text::body, style::Tone::bad));
    stateReason_->hide();
    column->addWidget(tabs_, 1);

    const auto add = [this](QWidget* tab, const char* name, const QString& title) {
        tab->setObjectName(QLatin1StringView(name));
        tabs_->addTab(tab, title);
    };

    add(buildSummary(), "summary", tr("Summary"));
    add(buildOperations(), "operations", tr("Operations"));
    add(configurations_ = new ConfigurationsTab(*this), "configurations", tr("Configurations"));
    add(secrets_ = new ScramSecretsTab(*this), "secrets", tr("SCRAM secrets"));
    add(buildTags(), "tags", tr("Tags"));
    add(buildExport(), "export", tr("Export"));

    connect(tabs_, &QTabWidget::currentChanged, this, &AccountPage::poll);
}

void MskPage::open(const QStringList& path) {
    for (int i = 0; i < tabs_->count(); ++i)
        if (tabs_->widget(i)->objectName() == path.value(0)) tabs_->setCurrentIndex(i);
}

QWidget* MskPage::buildSummary() {
    auto* tab = new QScrollArea(this);
    QVBoxLayout* column = beginScrolling(tab);

    auto* copyCard = new Card(tab);
    copyForm_ = beginMskFacts(copyCard);
    column->addWidget(copyCard);

    auto* grid = new QGridLayout;
    column->addLayout(grid);
    column->addStretch(1);

    for (const MskFactGroup& group : mskFactGroups()) {
        auto* card = new Card(group.title, tab);
        QFormLayout* form = beginMskFacts(card);
        for (const auto& [title, path] : group.facts) {
            form->addRow(makeLabel(title, card, style::Text::body, style::Tone::muted),
                         facts_[path] = new ElidedLabel(card));
            facts_[path]->setObjectName(path);

            QWidget* label = form->labelForField(facts_[path]);
            label->setToolTip(u"DescribeClusterV2: clusterInfo."_s + path);
            label->setMinimumWidth(
                std::max(label->sizeHint().width(), fontMetrics().averageCharWidth() * 24));
        }

        const int index = grid->count();
        grid->addWidget(card, index / 2, index % 2);
        grid->setColumnStretch(index % 2, 1);
    }

    for (Card* card : tab->findChildren<Card*>()) card->hide(); // Until the cluster is described.
    return tab;
}

QWidget* MskPage::buildOperations() {
    auto* tab = new QWidget(this);
    operations_ = new TableCard(u"mskOperations"_s, tr("Operations"),
                                {{MskOperationColumn::started, tr("Started")},
                                 {MskOperationColumn::operation, tr("Operation")},
                                 {MskOperationColumn::state, tr("State")},
                                 {MskOperationColumn::steps, tr("Steps")}},
                                tab);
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
        tags_ = new TableCard(u"mskTags"_s, tr("Tags"),
                              {{MskTagColumn::key, tr("Key")}, {MskTagColumn::value, tr("Value")}}, tab),
        1);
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
    column->addWidget(exportNote_ = makeNote({}, tab));
    column->addWidget(exported_ = new CopyField(tr("the exported text"), CopyField::Lines::many, tab), 1);
    exported_->setObjectName(u"exported"_s);

    connect(exportFormat_, &Choice::changed, this, &MskPage::exportText);
    return tab;
}

void MskPage::refresh() {
    callAws(aws::riparium::GetAccount(), [this](const auto& account) { endpoint_ = qt(*account.endpoint); });
    callAws(aws::kafka::ListClusterOperations{arn()},
            [this](const auto& response) { showOperations(response); });

    callAws(aws::kafka::DescribeClusterV2{arn()}, [this](const auto& response) {
        clusterInfo_ = *response.cluster_info;
        showCluster();
        if (configurations_->isVisible()) configurations_->refresh(clusterInfo_);
        if (secrets_->isVisible()) secrets_->refresh();
        if (exportFormat_->isVisible()) exportText();

        cluster().account().call(
            aws::kafka::GetBootstrapBrokers{arn()}, this,
            [this](const auto& brokers) { showCopyFields(brokers); },
            [this](const QString&) { showCopyFields({}); });
    });
}

void MskPage::showCluster() {
    QStringList summary{awsConstantText(qt(*clusterInfo_.cluster_type)), region()};
    if (clusterInfo_.provisioned.is_set()) {
        summary.insert(1, u"Apache Kafka "_s +
                              qt(*clusterInfo_.provisioned->current_broker_software_info->kafka_version));
    }
    header_->setHeading(qt(*clusterInfo_.cluster_name), summary.join(u" · "_s));

    monitoring_->setVisible(clusterInfo_.provisioned.is_set());
    tabs_->setTabVisible(tabs_->indexOf(secrets_), clusterInfo_.provisioned.is_set());

    const LineCell state = clusterStateCell(*clusterInfo_.state, *clusterInfo_.state_info->code);
    header_->setStatus(state.text, *state.pill);
    setOptionalText(stateReason_, qt(*clusterInfo_.state_info->message));

    const base::JsonObject info = base::to_json(clusterInfo_);
    std::map<QWidget*, bool> hasFacts; // By card.
    for (const auto& [path, label] : facts_) {
        const base::Json* value = base::value_at(info, path.toStdString());
        if (value) label->setText(mskFactText(path, *value));
        label->parentWidget()->findChild<QFormLayout*>()->setRowVisible(label, value != nullptr);
        hasFacts[label->parentWidget()] |= value != nullptr;
    }

    for (const auto& [card, isShown] : hasFacts) card->setVisible(isShown);

    std::vector<Line> tagged;
    for (const auto& [key, value] : *clusterInfo_.tags) {
        Line line(qt(key));
        line[MskTagColumn::key] = {qt(key)};
        line[MskTagColumn::value] = {qt(value)};
        tagged.push_back(std::move(line));
    }
    tags_->set(std::move(tagged));
}

void MskPage::showCopyFields(const aws::kafka::GetBootstrapBrokers::Response& brokers) {
    QList<std::pair<QString, QString>> texts{{u"ARN"_s, qt(arn())}};
    for (const auto& member : base::to_json(brokers)) {
        texts.emplaceBack(tr("Bootstrap brokers, %1").arg(bootstrapListenerLabel(qt(member.key()))),
                          valueText(member.value()));
    }

    if (!endpoint_.isEmpty()) {
        texts.emplaceBack(
            tr("AWS CLI command"),
            u"aws --endpoint-url %1 --region %2 kafka describe-cluster-v2 --cluster-arn %3"_s.arg(
                endpoint_, region(), qt(arn())));
    }

    for (const auto& [label, text] : texts) {
        CopyField*& field = copyFields_[label];
        if (!field) {
            QLabel* title = makeLabel(label, this, style::Text::body, style::Tone::muted);
            copyForm_->addRow(title, field = new CopyField(label, CopyField::Lines::one));
            title->setMinimumHeight(field->sizeHint().height()); // Centers it beside the field.
        }
        field->setText(text);
    }

    for (const auto& [label, field] : copyFields_) {
        copyForm_->setRowVisible(field,
                                 std::ranges::count(texts, label, &std::pair<QString, QString>::first) > 0);
    }
    copyForm_->parentWidget()->show();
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
                         awsConstantText(qt(*step.step_name));
        }
        const QString error = qt(*it.error_info->error_string),
                      details = error.isEmpty() ? steps.join(u"  "_s) : error;

        Line line(qt(*it.operation_arn));
        line[MskOperationColumn::started] = timeCell(it.creation_time->ms);
        line[MskOperationColumn::operation] = {
            awsConstantText(qt(*it.operation_type)), {}, qt(*it.operation_type)};
        line[MskOperationColumn::state] = awsStateCell(*it.operation_state);
        line[MskOperationColumn::steps] = {details, {}, details, !error.isEmpty()};
        lines.push_back(std::move(line));
    }
    operations_->set(std::move(lines));
}

void MskPage::editMonitoringLevel() {
    auto* dialog =
        new DialogFrame(tr("Monitoring level"),
                        tr("Each level adds CloudWatch metrics. On AWS, only DEFAULT is free."), window());
    const Choice* level = dialog->form().addChoice(tr("Monitoring level"), monitoringLevelItems(),
                                                   qt(*clusterInfo_.provisioned->enhanced_monitoring));

    change(dialog, tr("Save"), [this, level] {
        return aws::kafka::UpdateMonitoring{.cluster_arn = arn(),
                                            .current_version = *clusterInfo_.current_version,
                                            .enhanced_monitoring = level->text()};
    });
}

void MskPage::addTag() {
    auto* dialog = new DialogFrame(tr("Add a tag"), tr("A tag with the same key is replaced."), window());
    QLineEdit *key = dialog->form().addLine(tr("Key"), {}, u"team"_s),
              *value = dialog->form().addLine(tr("Value"), {}, u"payments"_s);
    change(dialog, tr("Add"), [=, this] {
        return aws::kafka::TagResource{arn(),
                                       {{key->text().trimmed().toStdString(), value->text().toStdString()}}};
    });
}

void MskPage::removeTag() {
    const std::string key = tags_->key().name().toStdString();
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

    if (!cluster().isRunning()) {
        return show({}, tr("Start the cluster first. The export includes its topics and users."),
                    style::Tone::muted);
    }

    const auto onExported = [show](const auto& response) {
        const QString validationError = qt(*response.objection);
        show(qt(*response.text),
             validationError.isEmpty() ? tr("Creates this cluster on AWS with its topics and users. "
                                            "Only Terraform also creates the ACLs. "
                                            "Passwords are not included.")
                                       : tr("AWS would reject this cluster: %1").arg(validationError),
             validationError.isEmpty() ? style::Tone::muted : style::Tone::warning);
    };

    cluster().account().call(aws::riparium::ExportCluster{arn(), exportFormat_->text()}, this, onExported,
                             [show](const QString& why) { show({}, why, style::Tone::bad); });
}

} // namespace ui
