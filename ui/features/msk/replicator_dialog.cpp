#include "ui/features/msk/replicator_dialog.h"

#include "ui/core/panes/form_dialog.h"
#include "ui/core/style/format.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>
#include <QRegularExpression>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ReplicatorDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::ReplicatorDialog)
};

/// Edits the members of topicReplication or consumerGroupReplication, by their keys.
class ReplicationFields {
public:
    explicit ReplicationFields(QJsonObject initial) : values_(std::move(initial)) {}

    void addPatterns(FormDialog& dialog, const QString& key, const QString& title, const QString& example) {
        QLineEdit* line = dialog.addLine(title, patternsText(key), example);
        line->setObjectName(key);
        patterns_.emplace_back(key, line);
    }
    void addSwitch(FormDialog& dialog, const QString& key, const QString& title) {
        auto* box = new QCheckBox(title, &dialog);
        box->setObjectName(key);
        box->setChecked(values_.value(key).toBool(true));
        dialog.form().addRow(QString(), box);
        switches_.emplace_back(key, box);
    }
    QJsonObject json() const {
        // A comma inside braces belongs to a repetition such as a{1,3}.
        static const QRegularExpression separator(u"\\s*,(?![^{]*\\})\\s*"_s);
        QJsonObject out;
        for (const auto& [key, line] : patterns_)
            out[key] =
                line->text() == patternsText(key)
                    ? values_.value(key).toArray()
                    : QJsonArray::fromStringList(line->text().trimmed().split(separator, Qt::SkipEmptyParts));
        for (const auto& [key, box] : switches_) out[key] = box->isChecked();
        return out;
    }

private:
    QString patternsText(const QString& key) const {
        return values_.value(key).toVariant().toStringList().join(u", "_s);
    }

    QJsonObject values_;
    std::vector<std::pair<QString, QLineEdit*>> patterns_;
    std::vector<std::pair<QString, QCheckBox*>> switches_;
};

ReplicationFields addTopicReplicationFields(FormDialog& dialog, const QJsonObject& initial) {
    ReplicationFields fields(initial);
    fields.addPatterns(dialog, u"topicsToReplicate"_s, ReplicatorDialog::tr("Topics"),
                       u"orders, payments\\..*"_s);
    fields.addPatterns(dialog, u"topicsToExclude"_s, ReplicatorDialog::tr("Excluded topics"), {});
    fields.addSwitch(dialog, u"detectAndCopyNewTopics"_s, ReplicatorDialog::tr("Detect and copy new topics"));
    fields.addSwitch(dialog, u"copyTopicConfigurations"_s, ReplicatorDialog::tr("Copy topic configurations"));
    fields.addSwitch(dialog, u"copyAccessControlListsForTopics"_s, ReplicatorDialog::tr("Copy topic ACLs"));
    return fields;
}

ReplicationFields addGroupReplicationFields(FormDialog& dialog, const QJsonObject& initial) {
    ReplicationFields fields(initial);
    fields.addPatterns(dialog, u"consumerGroupsToReplicate"_s, ReplicatorDialog::tr("Consumer groups"), {});
    fields.addPatterns(dialog, u"consumerGroupsToExclude"_s, ReplicatorDialog::tr("Excluded groups"), {});
    fields.addSwitch(dialog, u"detectAndCopyNewConsumerGroups"_s,
                     ReplicatorDialog::tr("Detect and copy new groups"));
    fields.addSwitch(dialog, u"synchroniseConsumerGroupOffsets"_s,
                     ReplicatorDialog::tr("Synchronize group offsets"));
    return fields;
}

Choice* addReplicatorChoice(FormDialog& dialog, const QString& name, const QString& title,
                            const Choice::Items& items) {
    auto* choice = new Choice(title, items, &dialog);
    choice->setObjectName(name);
    dialog.form().addRow(title, choice);
    return choice;
}

QString replicatorPatternsHint() {
    return ReplicatorDialog::tr("Topics and groups are regular expressions, separated by commas.");
}

} // namespace

QJsonObject replicationInfoOf(const QJsonObject& replicator) {
    return replicator["replicationInfoList"_L1][0].toObject();
}

QString replicatorClusterArn(const QJsonObject& replicator, const QString& side) {
    const QString alias = textAt(replicationInfoOf(replicator), side + u"KafkaClusterAlias"_s);
    for (const QJsonValue cluster : replicator["kafkaClusters"_L1].toArray())
        if (cluster["kafkaClusterAlias"_L1] == alias)
            return textAt(cluster.toObject(), u"amazonMskCluster.mskClusterArn"_s);
    return {};
}

void openCreateReplicatorDialog(AccountPage& page, const QJsonArray& clusters, AccountLink::Done done) {
    auto* dialog = new FormDialog(page.cluster(), ReplicatorDialog::tr("Create a replicator"),
                                  replicatorPatternsHint(), page.window());
    Choice::Items items;
    for (const QJsonValue cluster : clusters)
        items.emplaceBack(cluster["clusterName"_L1].toString(), cluster["clusterArn"_L1].toString());
    QLineEdit* name = dialog->addLine(ReplicatorDialog::tr("Name"), {}, u"orders-to-standby"_s);
    Choice* source = addReplicatorChoice(*dialog, u"source"_s, ReplicatorDialog::tr("Source"), items);
    Choice* target = addReplicatorChoice(*dialog, u"target"_s, ReplicatorDialog::tr("Target"), items);
    const auto keepApart = [](const Choice* chosen, Choice* other) {
        if (other->currentIndex() == chosen->currentIndex())
            other->setCurrentIndex(chosen->currentIndex() == 0 ? 1 : 0);
    };
    source->choose(page.arn());
    keepApart(source, target);
    QObject::connect(source, &Choice::changed, dialog, [=] { keepApart(source, target); });
    QObject::connect(target, &Choice::changed, dialog, [=] { keepApart(target, source); });
    QLineEdit* role =
        dialog->addLine(ReplicatorDialog::tr("Execution role"),
                        u"arn:aws:iam::%1:role/msk-replicator"_s.arg(page.arn().section(u':', 4, 4)), {});
    role->setToolTip(
        ReplicatorDialog::tr("The replicator has the permissions of this IAM role. If the role does "
                             "not exist and the account is not strict, it has the root's."));
    Choice* position = addReplicatorChoice(
        *dialog, u"startingPosition"_s, ReplicatorDialog::tr("Starting position"),
        {{ReplicatorDialog::tr("Latest"), u"LATEST"_s}, {ReplicatorDialog::tr("Earliest"), u"EARLIEST"_s}});
    Choice* naming = addReplicatorChoice(
        *dialog, u"topicNames"_s, ReplicatorDialog::tr("Target topic names"),
        {{ReplicatorDialog::tr("Prefixed with the source's alias"), u"PREFIXED_WITH_SOURCE_CLUSTER_ALIAS"_s},
         {ReplicatorDialog::tr("Identical"), u"IDENTICAL"_s}});
    const QJsonArray everything{u".*"_s};
    const ReplicationFields topics =
        addTopicReplicationFields(*dialog, {{u"topicsToReplicate"_s, everything}});
    const ReplicationFields groups =
        addGroupReplicationFields(*dialog, {{u"consumerGroupsToReplicate"_s, everything}});
    const auto request = [=] {
        QJsonObject topicReplication = topics.json();
        topicReplication["startingPosition"_L1] = QJsonObject{{u"type"_s, qt(position->text())}};
        topicReplication["topicNameConfiguration"_L1] = QJsonObject{{u"type"_s, qt(naming->text())}};
        QJsonArray ends;
        for (const Choice* end : {source, target})
            ends << QJsonObject{{u"amazonMskCluster"_s, QJsonObject{{u"mskClusterArn"_s, qt(end->text())}}}};
        const QJsonObject info{{u"sourceKafkaClusterArn"_s, qt(source->text())},
                               {u"targetKafkaClusterArn"_s, qt(target->text())},
                               {u"targetCompressionType"_s, u"NONE"_s},
                               {u"topicReplication"_s, topicReplication},
                               {u"consumerGroupReplication"_s, groups.json()}};
        return std::pair(u"kafka:CreateReplicator"_s,
                         QJsonObject{{u"replicatorName"_s, name->text().trimmed()},
                                     {u"serviceExecutionRoleArn"_s, role->text().trimmed()},
                                     {u"kafkaClusters"_s, ends},
                                     {u"replicationInfoList"_s, QJsonArray{info}}});
    };
    page.change(dialog, ReplicatorDialog::tr("Create"), request, std::move(done));
}

void openEditReplicatorDialog(AccountPage& page, const QJsonObject& replicator) {
    auto* dialog = new FormDialog(
        page.cluster(), ReplicatorDialog::tr("Edit %1").arg(textAt(replicator, u"replicatorName"_s)),
        replicatorPatternsHint(), page.window());
    const QJsonObject info = replicationInfoOf(replicator);
    const ReplicationFields topics =
        addTopicReplicationFields(*dialog, info["topicReplication"_L1].toObject());
    const ReplicationFields groups =
        addGroupReplicationFields(*dialog, info["consumerGroupReplication"_L1].toObject());
    page.change(dialog, ReplicatorDialog::tr("Save"), [=] {
        return std::pair(
            u"kafka:UpdateReplicationInfo"_s,
            QJsonObject{{u"replicatorArn"_s, textAt(replicator, u"replicatorArn"_s)},
                        {u"currentVersion"_s, textAt(replicator, u"currentVersion"_s)},
                        {u"sourceKafkaClusterArn"_s, replicatorClusterArn(replicator, u"source"_s)},
                        {u"targetKafkaClusterArn"_s, replicatorClusterArn(replicator, u"target"_s)},
                        {u"topicReplication"_s, topics.json()},
                        {u"consumerGroupReplication"_s, groups.json()}});
    });
}

} // namespace ui
