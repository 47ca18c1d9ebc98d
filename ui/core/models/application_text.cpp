#include "ui/core/models/application_text.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct ApplicationText {
    Q_DECLARE_TR_FUNCTIONS(ui::ApplicationText)
};

ClientHealthText missingTopicText(const api::ClientHealth& health) {
    return {
        ApplicationText::tr("Missing topic"),
        ApplicationText::tr("topic %1 does not exist").arg(qt(health.topic)),
        health.auto_creates_topics
            ? ApplicationText::tr(
                  "The client does not ask for automatic creation. Create the topic, or correct its name.")
            : ApplicationText::tr("Automatic creation is off (auto.create.topics.enable). Create the topic, "
                                  "or correct its name.")};
}

} // namespace

QString clientTitle(const std::string& id) {
    constexpr qsizetype maxLength = 100;
    const QString name = id.empty() ? ApplicationText::tr("(no client.id)") : readableName(id);
    return name.size() > maxLength ? name.left(maxLength) + u'…' : name;
}

ClientHealthText textOf(const api::ClientHealth& health) {
    const QString amount = format::number(health.amount), topic = qt(health.topic), group = qt(health.group);
    switch (health.cause) {
    case api::ClientCause::none:
        break;
    case api::ClientCause::denied: {
        if (!health.denial) break;

        api::AccessRefused denial = *health.denial;
        // The caller names the client, so the message names only who it is to the broker.
        denial.client_id.clear();
        if (!denial.principal.empty()) denial.host = denial.principal;
        return {ApplicationText::tr("Denied"), denialMessage(denial), denialRemedy(*health.denial)};
    }
    case api::ClientCause::errors:
        if (health.misses_topic()) return missingTopicText(health);
        return {ApplicationText::tr("Errors"),
                ApplicationText::tr("requests for topic %1 fail with %2")
                    .arg(topic, qt(kafka::name(health.error))),
                qt(kafka::message(health.error))};
    case api::ClientCause::no_response:
        if (topic.isEmpty()) {
            return {ApplicationText::tr("No response"),
                    health.az.empty()
                        ? ApplicationText::tr("its requests go to broker %1, which is unreachable")
                              .arg(health.broker)
                        : ApplicationText::tr("its requests go to broker %1, whose AZ %2 is cut off")
                              .arg(QString::number(health.broker), qt(health.az)),
                    ApplicationText::tr(
                        "It finds the new leaders when its requests time out. To shorten that, lower "
                        "socket.timeout.ms in librdkafka, or request.timeout.ms in Java.")};
        }
        return {ApplicationText::tr("No response"),
                (!health.az.empty()
                     ? ApplicationText::tr("topic %1 does not respond, because AZ %2 is cut off")
                           .arg(topic, qt(health.az))
                 : health.broker >= 0
                     ? ApplicationText::tr("topic %1 does not respond, because broker %2 is unreachable")
                           .arg(topic, QString::number(health.broker))
                     : ApplicationText::tr("topic %1 does not respond").arg(topic)),
                ApplicationText::tr(
                    "Requests to %1 time out until their brokers return or other replicas take over.")
                    .arg(partitionCountText(health.amount))};
    case api::ClientCause::lag_stalled:
        return {ApplicationText::tr("Stalled"),
                ApplicationText::tr("group %1 has stopped, %2 record(s) behind", nullptr,
                                    format::plural(health.amount))
                    .arg(group, amount),
                ApplicationText::tr("It commits nothing. Check whether the consumer is paused or blocked.")};
    case api::ClientCause::lag_growing:
        return {ApplicationText::tr("Lagging"),
                ApplicationText::tr("the lag of group %1 is %2 record(s) and growing", nullptr,
                                    format::plural(health.amount))
                    .arg(group, amount),
                ApplicationText::tr("Add consumers, up to one per partition, or process records faster.")};
    case api::ClientCause::retrying:
        return {ApplicationText::tr("Retrying"),
                ApplicationText::tr("its requests keep reaching brokers that are not the leader"),
                ApplicationText::tr("Look for repeated leader changes in the Timeline.")};
    case api::ClientCause::throttled:
        return {
            ApplicationText::tr("Throttled"),
            ApplicationText::tr("a quota delays its requests by %1").arg(format::durationMs(health.amount)),
            ApplicationText::tr("Raise the quota, or lower the client's rate.")};
    }
    return {health.state == api::ClientState::healthy ? ApplicationText::tr("Healthy")
                                                      : ApplicationText::tr("Disconnected")};
}

QString clientInstanceTitle(const api::ClientName& name) {
    const QString id = clientTitle(name.id);
    if (name.process != 0) return u"%1 (PID %2)"_s.arg(id, QString::number(name.process));
    return name.host.empty() ? id : ApplicationText::tr("%1 at %2").arg(id, qt(name.host));
}

QStringList clientPath(const api::ClientName& name) {
    return {qt(name.id), qt(name.host), QString::number(name.process), qt(name.listener), qt(name.principal)};
}

ProblemText clientProblemText(const api::Problem& problem) {
    const api::ClientHealth& health = problem.client->health;
    const ClientHealthText text = textOf(health);
    const QString title = health.has_exited ? ApplicationText::tr("Client %1 has exited: %2")
                          : health.state == api::ClientState::failing
                              ? ApplicationText::tr("Client %1 is failing: %2")
                              : ApplicationText::tr("Client %1 is degraded: %2");

    ProblemText out{title.arg(clientInstanceTitle(problem.client->name), text.cause), text.remedy, {}};
    if (problem.total > 0)
        out.detail += u" · "_s + ApplicationText::tr("More unhealthy clients: %1").arg(problem.total);

    if (health.misses_topic())
        out.links.push_back({ApplicationText::tr("Create topic…"), Remedy::create_topic, {}});
    out.links.push_back({ApplicationText::tr("Show client"), Remedy::client, {}});
    if (health.denial) out.links.push_back({ApplicationText::tr("Show denied requests"), Remedy::denied, {}});
    if (!health.group.empty()) out.links.push_back({ApplicationText::tr("Show group"), Remedy::group, {}});
    return out;
}

ProblemText groupProblemText(const api::Problem& problem) {
    std::vector<std::string> ids;
    for (const api::StalledGroup& group : problem.groups) ids.push_back(group.id);
    const QString names = firstNamesText(ids, problem.total);
    const int count = static_cast<int>(ids.size()) + problem.total;
    const ProblemLink link{count == 1 ? ApplicationText::tr("Show group")
                                      : ApplicationText::tr("Show groups"),
                           Remedy::group,
                           {}};

    if (api::is_notice(problem)) {
        return {ApplicationText::tr("%n group(s) without members, more than a day behind", nullptr, count),
                ApplicationText::tr("%1 · Delete the groups that are no longer used.").arg(names),
                {link}};
    }
    if (count > 1) return {ApplicationText::tr("%n group(s) stalled", nullptr, count), names, {link}};

    const api::StalledGroup& group = problem.groups.front();
    if (!group.blocked.empty()) {
        std::vector<std::string> partitions;
        for (const api::PartitionKey& key : group.blocked)
            partitions.push_back(key.topic + '-' + std::to_string(key.partition));

        return {
            ApplicationText::tr("Group %1 has stalled in %2, with a lag of %3")
                .arg(names, firstNamesText(partitions), format::number(group.lag)),
            ApplicationText::tr(
                "It commits in its other partitions. Check whether the consumer fails on the next record."),
            {link}};
    }

    return {
        ApplicationText::tr("Group %1 has stalled, with a lag of %2").arg(names, format::number(group.lag)),
        group.members > 0
            ? ApplicationText::tr("It commits nothing. Check whether the consumer is paused or blocked.")
            : ApplicationText::tr(
                  "It has no members, and records keep arriving. Start its consumer, or delete the group."),
        {link}};
}

QString firstNamesText(const std::vector<std::string>& names, int unnamed) {
    constexpr std::size_t maxNames = 3;
    constexpr qsizetype maxLength = 100;

    QStringList shown;
    for (const std::string& name : std::span(names).first(std::min(names.size(), maxNames)))
        shown << readableName(name).left(maxLength);

    const QString list = shown.join(u", "_s);
    const qint64 others = std::ssize(names) - shown.size() + unnamed;
    return others == 0 ? list : ApplicationText::tr("%1 and %2 more").arg(list, format::number(others));
}

} // namespace ui
