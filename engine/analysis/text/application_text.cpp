#include "analysis/text/application_text.h"

#include "analysis/text/cluster_text.h"
#include "analysis/text/denial_text.h"

#include <cmath>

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

Text group_lag_sentence(const GroupProgress& progress) {
    if (progress.lag.value_or(0) == 0) return {};

    const Text records = Text::number(*progress.lag);
    return progress.is_lag_estimate
               ? Text::plural(*progress.lag, "About %1 record behind.", "About %1 records behind.", records)
               : Text::plural(*progress.lag, "%1 record behind.", "%1 records behind.", records);
}

Description group_outlook_text(const GroupProgress& progress) {
    switch (progress.state) {
    case GroupState::current:
        return {Text("Current"), Text("It reads the records as they arrive.")};
    case GroupState::behind:
        if (progress.read_rate == 0) return {Text("Behind"), Text("It is not committing.")};
        return {Text("Behind"), progress.never_catches_up
                                    ? Text("It reads as fast as records arrive, so it never catches up.")
                                    : Text("Whether it is catching up is not known yet.")};
    case GroupState::catching_up:
        return {Text("Catching up"), progress.catch_up_seconds
                                         ? Text("At this pace it is current in about %1.",
                                                catch_up_text(*progress.catch_up_seconds))
                                         : Text("Its time to catch up is not known yet.")};
    case GroupState::falling_behind:
        return {Text("Falling behind"),
                progress.never_catches_up
                    ? Text("Records arrive faster than it reads them, so it never catches up.")
                    : Text("Its pace since the rebalance is not known yet.")};
    case GroupState::stalled:
        return {Text("Stalled"), group_state_text(StalledGroup::State::stalled).detail};
    case GroupState::stopped:
        return {Text("Stopped"), Text("It has no members.")};
    case GroupState::unknown:
        break;
    }
    return {Text("Unknown"), Text("Its lag is not known, because a commit or the end of a log is missing.")};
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
        return {Text("Falling behind"),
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
        return {Text("stalled"),
                Text("Its next record has waited for over a minute. Check whether the group is rebalancing, "
                     "or the consumer is paused or fails on that record.")};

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

Description group_progress_text(const GroupProgress& progress, std::optional<std::int64_t> age_ms) {
    Description text = group_outlook_text(progress);
    if (progress.state == GroupState::current) return text;

    const Text age =
        age_ms >= 1000 ? Text("The next record is %1 old.", Text::duration(*age_ms / 1000 * 1000)) : Text();
    text.detail = Text::join({group_lag_sentence(progress), age, text.detail});
    return text;
}

Text catch_up_text(double seconds) {
    constexpr double minute = 60, hour = 3600, century = 100 * 365 * 24 * hour;
    const double step = seconds < minute       ? 1
                        : seconds < 5 * minute ? 10
                        : seconds < 2 * hour   ? minute
                        : seconds < 24 * hour  ? 10 * minute
                                               : hour;
    const double rounded = std::clamp(std::round(seconds / step) * step, 1.0, century);
    return Text::duration(std::llround(rounded * 1000));
}

Text advice_text(const GroupAdvice& advice) {
    if (advice.kind == GroupAdvice::Kind::one_member_has_all_partitions)
        return Text("%1 has all partitions. More members would share the work.", Text::name(advice.subject));
    return Text("%1 has most of the lag. More members do not help, because only one can read it.",
                advice.subject);
}

Text advice_text(const ClientFinding& finding) {
    const Text amount = Text::number(finding.amount);
    switch (finding.kind) {
    case ClientFinding::Kind::no_acks_all:
        return Text("It produces with acks=%1, so records are lost if the leader fails. Set acks=all.",
                    amount);
    case ClientFinding::Kind::old_protocol:
        return Text("It uses %1 version %2, which predates Kafka 2.1. Update the client library.",
                    finding.subject, amount);
    case ClientFinding::Kind::tiny_batches:
        return Text("Every batch holds one record (%1/s). Raise linger.ms, and do not wait for each "
                    "record, to get fewer requests and better compression.",
                    amount);
    case ClientFinding::Kind::rebalance_storm:
        break;
    }
    return Text("Group %1 keeps rebalancing (%2/min). See the causes on its page, and check "
                "max.poll.interval.ms and group.instance.id.",
                finding.subject, amount);
}

} // namespace api
