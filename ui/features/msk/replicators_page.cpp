#include "ui/features/msk/replicators_page.h"

#include "ui/core/panes/form_dialog.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/theme.h"
#include "ui/features/msk/replicator_dialog.h"

#include <QDateTime>
#include <QLabel>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The name in "arn:aws:kafka:REGION:ACCOUNT:cluster/NAME/UUID".
LineCell replicatorClusterCell(const QJsonObject& replicator, const QString& side) {
    const QString arn = replicatorClusterArn(replicator, side);
    return {arn.section(u'/', 1, 1), {}, arn};
}

QJsonObject messageLagQuery(const QString& replicatorName) {
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QJsonObject dimension{{u"Name"_s, u"ReplicatorName"_s}, {u"Value"_s, replicatorName}};
    return {{u"Namespace"_s, u"AWS/Kafka"_s},
            {u"MetricName"_s, u"MessageLag"_s},
            {u"Dimensions"_s, QJsonArray{dimension}},
            {u"StartTime"_s, now.addSecs(-10).toString(Qt::ISODate)},
            {u"EndTime"_s, now.addSecs(1).toString(Qt::ISODate)},
            {u"Period"_s, 1},
            {u"Statistics"_s, QJsonArray{u"Maximum"_s}}};
}

std::vector<Line> replicatorDetailLines(const QJsonObject& replicator) {
    std::vector<Line> lines;
    const auto add = [&lines](const QString& title, const QJsonValue& value) {
        lines.push_back({title, {{title, qint64(lines.size())}, {valueText(value), {}, valueText(value)}}});
    };
    const QJsonObject info = replicationInfoOf(replicator);
    const QJsonValue topics = info["topicReplication"_L1], groups = info["consumerGroupReplication"_L1];
    add(ReplicatorsPage::tr("Topics"), topics["topicsToReplicate"_L1]);
    add(ReplicatorsPage::tr("Excluded topics"), topics["topicsToExclude"_L1]);
    add(ReplicatorsPage::tr("Consumer groups"), groups["consumerGroupsToReplicate"_L1]);
    add(ReplicatorsPage::tr("Excluded groups"), groups["consumerGroupsToExclude"_L1]);
    add(ReplicatorsPage::tr("Target topic names"),
        topics["topicNameConfiguration"_L1]["type"_L1] == "IDENTICAL"_L1
            ? ReplicatorsPage::tr("Identical")
            : ReplicatorsPage::tr("Prefixed with “%1.”").arg(textAt(info, u"sourceKafkaClusterAlias"_s)));
    add(ReplicatorsPage::tr("Starting position"), topics["startingPosition"_L1]["type"_L1]);
    add(ReplicatorsPage::tr("Detect and copy new topics"), topics["detectAndCopyNewTopics"_L1]);
    add(ReplicatorsPage::tr("Copy topic configurations"), topics["copyTopicConfigurations"_L1]);
    add(ReplicatorsPage::tr("Copy topic ACLs"), topics["copyAccessControlListsForTopics"_L1]);
    add(ReplicatorsPage::tr("Detect and copy new groups"), groups["detectAndCopyNewConsumerGroups"_L1]);
    add(ReplicatorsPage::tr("Synchronize group offsets"), groups["synchroniseConsumerGroupOffsets"_L1]);
    add(ReplicatorsPage::tr("Execution role"), replicator["serviceExecutionRoleArn"_L1]);
    add(u"ARN"_s, replicator["replicatorArn"_L1]);
    return lines;
}

} // namespace

void readReplicatorLag(AccountLink& account, const QString& name, QObject* context,
                       std::function<void(std::optional<qint64>)> done) {
    account.call(u"monitoring:GetMetricStatistics"_s, messageLagQuery(name), context,
                 [done](const QJsonObject& response) {
                     const QJsonArray points = response["Datapoints"_L1].toArray(); // Oldest first.
                     if (points.isEmpty()) return done(std::nullopt);
                     done(qRound64(points.last()["Maximum"_L1].toDouble()));
                 });
}

ReplicatorsPage::ReplicatorsPage(ClusterContext& cluster, QWidget* parent) : AccountPage(cluster, parent) {
    delete_ = makeButton(tr("Delete…"), "deleteReplicator", this, [this] { confirmDelete(); });
    edit_ = makeButton(tr("Edit…"), "editReplicator", this, [this] {
        if (const Replicator* it = selected()) openEditReplicatorDialog(*this, it->description);
    });
    create_ = makeButton(tr("Create replicator…"), "createReplicator", this, [this] {
        openCreateReplicatorDialog(*this, clusters_, [this](const QJsonObject& response) {
            createdArn_ = textAt(response, u"replicatorArn"_s);
        });
    });
    style::setKind(create_, "primary"_L1);
    QVBoxLayout* column = beginPage(this, u"MSK Replicator"_s, {}, {delete_, edit_, create_});
    column->addWidget(&banner());
    list_ = new TableCard(u"replicators"_s, tr("Replicators"),
                          {{tr("Replicator")},
                           {tr("State")},
                           {tr("Source")},
                           {tr("Target")},
                           {tr("Lag"), true},
                           {tr("Created")}},
                          {-160, 170, 140, 140, 90, 100}, this);
    list_->empty().set(
        u"cloud"_s, tr("No replicators"),
        tr("A replicator continuously copies topics, ACLs and consumer group offsets from one "
           "cluster to another. It needs two local clusters in this AWS account, and copies while "
           "both are running. For an external cluster, use Migration > Copy topics to another "
           "cluster."),
        {});
    column->addWidget(list_, 2);
    column->addWidget(stateReason_ = new QLabel(this));
    stateReason_->setObjectName(u"stateReason"_s);
    stateReason_->setTextFormat(Qt::PlainText);
    stateReason_->setWordWrap(true);
    column->addWidget(details_ = new TableCard(u"replicatorDetails"_s, tr("Replicator details"),
                                               {{tr("Property")}, {tr("Value")}}, {220, -260}, this),
                      3);
    connect(list_, &TableCard::selectionChanged, this, &ReplicatorsPage::showSelected);
    connect(&list_->table(), &DataTable::rowActivated, edit_, &QPushButton::click);
    showSelected();
}

void ReplicatorsPage::listAll(const QString& operation, const QString& key,
                              std::function<void(const QJsonArray&)> done, const QString& token,
                              QJsonArray items) {
    QJsonObject in;
    if (!token.isEmpty()) in["nextToken"_L1] = token;
    callAws(operation, in, [=, this](const QJsonObject& response) {
        QJsonArray all = items;
        for (const QJsonValue item : response[key].toArray()) all << item;
        const QString next = textAt(response, u"nextToken"_s);
        if (next.isEmpty()) return done(all);
        listAll(operation, key, done, next, all);
    });
}

void ReplicatorsPage::refresh() {
    listAll(u"kafka:ListClustersV2"_s, u"clusterInfoList"_s, [this](const QJsonArray& clusters) {
        clusters_ = clusters;
        showSelected();
    });
    listAll(u"kafka:ListReplicators"_s, u"replicators"_s, [this](const QJsonArray& listed) {
        auto before = std::exchange(replicators_, {});
        for (const QJsonValue it : listed) {
            const QString replicatorArn = it["replicatorArn"_L1].toString();
            replicators_[replicatorArn] = before[replicatorArn];
            describe(replicatorArn, it["replicatorName"_L1].toString());
        }
        showList();
    });
}

// Errors are ignored, because a replicator can be deleted after it was listed.
void ReplicatorsPage::describe(const QString& replicatorArn, const QString& name) {
    AccountLink& account = cluster().account();
    account.call(u"kafka:DescribeReplicator"_s, {{u"replicatorArn"_s, replicatorArn}}, this,
                 [this, replicatorArn](const QJsonObject& description) {
                     if (!replicators_.contains(replicatorArn)) return;
                     replicators_[replicatorArn].description = description;
                     showList();
                 });
    readReplicatorLag(account, name, this, [this, replicatorArn](std::optional<qint64> lag) {
        if (!replicators_.contains(replicatorArn)) return;
        replicators_[replicatorArn].lag = lag;
        showList();
    });
}

void ReplicatorsPage::showList() {
    std::vector<Line> lines;
    for (const auto& [key, replicator] : replicators_) {
        const QJsonObject& it = replicator.description;
        if (it.isEmpty()) continue;
        const QString reason = textAt(it, u"stateInfo.message"_s), state = textAt(it, u"replicatorState"_s);
        const bool isStalled = !reason.isEmpty() && state != "FAILED"_L1;
        lines.push_back(
            {key,
             {{textAt(it, u"replicatorName"_s), {}, key},
              {isStalled ? tr("%1, with a problem").arg(state) : state, {}, reason, !reason.isEmpty()},
              replicatorClusterCell(it, u"source"_s),
              replicatorClusterCell(it, u"target"_s),
              countCell(replicator.lag, tr("MessageLag: the offsets that have not been copied yet")),
              timeCell(it["creationTime"_L1])}});
    }
    const bool createdIsListed = std::ranges::count(lines, createdArn_, &Line::key) > 0;
    const QString first = lines.empty() ? QString() : lines.front().key;
    list_->set(std::move(lines));
    if (createdIsListed) list_->select(std::exchange(createdArn_, {}));
    if (list_->key().isEmpty()) list_->select(first);
    showSelected();
}

const ReplicatorsPage::Replicator* ReplicatorsPage::selected() const {
    const auto found = replicators_.find(list_->key());
    return found == replicators_.end() ? nullptr : &found->second;
}

void ReplicatorsPage::showSelected() {
    const Replicator* it = selected();
    const QJsonObject description = it ? it->description : QJsonObject();
    const QString none = it ? QString() : tr("Select a replicator first.");
    enableUnless(edit_, none);
    enableUnless(delete_, none);
    enableUnless(create_, clusters_.size() < 2
                              ? tr("A replicator needs two clusters. Create or open a second local cluster.")
                              : QString());
    const QString reason = textAt(description, u"stateInfo.message"_s);
    stateReason_->setText(u"%1 (%2)"_s.arg(reason, textAt(description, u"stateInfo.code"_s)));
    style::setTone(stateReason_, textAt(description, u"replicatorState"_s) == "FAILED"_L1
                                     ? style::Tone::bad
                                     : style::Tone::warning);
    stateReason_->setVisible(!reason.isEmpty());
    details_->setVisible(it != nullptr);
    if (it) details_->set(replicatorDetailLines(description));
}

void ReplicatorsPage::confirmDelete() {
    const Replicator* it = selected();
    if (!it) return;
    change(
        new FormDialog(cluster(), tr("Delete %1").arg(textAt(it->description, u"replicatorName"_s)),
                       tr("Replication stops. The topics and records that were copied stay on the target."),
                       window()),
        tr("Delete"), [key = list_->key()] {
            return std::pair(u"kafka:DeleteReplicator"_s, QJsonObject{{u"replicatorArn"_s, key}});
        });
}

} // namespace ui
