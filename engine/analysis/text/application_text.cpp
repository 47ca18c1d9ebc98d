#include "analysis/text/application_text.h"

#include "analysis/text/cluster_text.h"
#include "analysis/text/denial_text.h"

namespace api {

namespace {

ClientHealthText missing_topic_text(const ClientHealth& health) {
    return {
        Text("Missing topic"), Text("topic %1 does not exist", health.topic),
        health.auto_creates_topics
            ? Text("The client does not ask for automatic creation. Create the topic, or correct its name.")
            : Text("Automatic creation is off (auto.create.topics.enable). Create the topic, or correct its "
                   "name.")};
}

Text unresponsive_topic_text(const ClientHealth& health) {
    const Text topic = Text::verbatim(health.topic);
    const Text subject =
        health.state == ClientState::degraded ? Text("part of topic %1", topic) : Text("topic %1", topic);

    if (!health.az.empty()) return Text("%1 does not respond, because AZ %2 is cut off", subject, health.az);
    if (health.broker >= 0)
        return Text("%1 does not respond, because broker %2 is unreachable", subject, health.broker);
    return Text("%1 does not respond", subject);
}

ClientHealthText no_response_text(const ClientHealth& health) {
    const Text title = health.state == ClientState::degraded ? Text("Partial outage") : Text("No response");
    if (!health.topic.empty()) {
        return {title, unresponsive_topic_text(health),
                Text("Requests to %1 time out until their brokers return or other replicas take over.",
                     partition_count_text(health.amount))};
    }

    return {title,
            health.az.empty()
                ? Text("its requests go to broker %1, which is unreachable", health.broker)
                : Text("its requests go to broker %1, whose AZ %2 is cut off", health.broker, health.az),
            Text("It finds the new leaders when its requests time out. To shorten that, lower "
                 "socket.timeout.ms in librdkafka, or request.timeout.ms in Java.")};
}

} // namespace

ClientHealthText client_health_text(const ClientHealth& health) {
    const Text amount = Text::number(health.amount), topic = Text::verbatim(health.topic),
               group = Text::verbatim(health.group);
    switch (health.cause) {
    case ClientCause::none:
        break;

    case ClientCause::denied: {
        if (!health.denial) break;

        AccessRefused denial = *health.denial;
        // The caller names the client, so the message names only who it is to the broker.
        denial.client_id.clear();
        if (!denial.principal.empty()) denial.host = denial.principal;
        return {Text("Denied"), denial_message(denial), denial_remedy(*health.denial)};
    }
    case ClientCause::errors:
        if (health.misses_topic()) return missing_topic_text(health);
        return {Text("Errors"), Text("requests for topic %1 fail with %2", topic, kafka::name(health.error)),
                Text::verbatim(kafka::message(health.error))};

    case ClientCause::no_response:
        return no_response_text(health);

    case ClientCause::lag_growing:
        return {Text("Lagging"),
                Text::plural(health.amount, "the lag of group %1 is %2 record and growing",
                             "the lag of group %1 is %2 records and growing", group, amount),
                Text("Add consumers, up to one per partition, or process records faster.")};

    case ClientCause::retrying:
        return {Text("Retrying"), Text("its requests keep reaching brokers that are not the leader"),
                Text("Look for repeated leader changes in the events.")};

    case ClientCause::throttled:
        return {Text("Throttled"), Text("a quota delays its requests by %1", Text::duration(health.amount)),
                Text("Raise the quota, or lower the client's rate.")};
    }
    return {health.state == ClientState::healthy ? Text("Healthy") : Text("Disconnected")};
}

Text client_title(const ClientName& name) {
    const Text id = name.id.empty() ? Text("(no client.id)") : short_name(name.id);
    if (name.process != 0) return Text("%1 (PID %2)", id, name.process);
    return name.host.empty() ? id : Text("%1 at %2", id, name.host);
}

Description group_state_text(StalledGroup::State state) {
    switch (state) {
    case StalledGroup::State::stalled:
        return {Text("stalled"), Text("Its next record has waited for over a minute. Check whether the "
                                      "consumer is paused, or fails on that record.")};

    case StalledGroup::State::out_of_range:
        return {Text("out of range"),
                Text("It has committed records that the log does not have, so it may skip new ones. "
                     "Reset its offsets.")};

    case StalledGroup::State::stopped:
        return {Text("stopped"),
                Text("It has no members, and records are waiting. Start its consumer, or delete the group.")};

    case StalledGroup::State::abandoned:
        return {Text("stopped"),
                Text("Records have waited for over a day. Delete the groups that are no longer used.")};

    case StalledGroup::State::unknown:
        break;
    }
    return {Text("not checked"), Text("It does not advance, and its next record could not be read. Check the "
                                      "permission Read on the topic.")};
}

} // namespace api
