#include "app/ctl/scenarios/verdict.h"

#include "app/ctl/commands/client_health_text.h"
#include "app/ctl/output.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

// This marks the texts that the window translates, for lupdate. The command line does not use Qt.
#define QT_TRANSLATE_NOOP(context, text) text

namespace ctl {

namespace {

constexpr const char* acks_advice = QT_TRANSLATE_NOOP(
    "ui::ScenarioText", "The producer does not wait for the replicas, so a record is lost if its leader "
                        "fails. Set acks=all, with min.insync.replicas=2 on the topic.");
constexpr const char* bad_record_advice = QT_TRANSLATE_NOOP(
    "ui::ScenarioText",
    "The application cannot get past a record that it cannot read. Catch the error for each record, and skip "
    "the record or send it to a dead letter topic. In Kafka Streams, set deserialization.exception.handler.");

CheckResult concluded(CheckResult check, ScenarioState state, std::string detail, std::string advice = {},
                      std::string record = {}) {
    return {std::move(check.name), std::move(check.title), state,
            std::move(detail),     std::move(advice),      std::move(record)};
}

/// A producer with acks=all was never told that a truncated record was written, and sends it again.
std::int64_t lost_without_acks_all(const ScenarioEvidence& seen) {
    std::int64_t lost = 0;
    for (const auto& [topic, records] : seen.truncated)
        if (seen.weak_acks.contains(topic)) lost += records;
    return lost;
}

CheckResult check_alive(const ScenarioEvidence& seen) {
    const CheckResult check{"alive", QT_TRANSLATE_NOOP("ui::ScenarioText", "The application stays alive")};
    if (!seen.has_command) {
        return concluded(check, ScenarioState::skipped,
                         QT_TRANSLATE_NOOP("ui::ScenarioText", "No command was given."));
    }
    if (seen.unexpected_end.empty()) return check;

    const char* advice =
        !seen.bad_record.empty() ? bad_record_advice
        : seen.was_restarted
            ? QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "It may be unable to start while a broker is down. List a broker of each AZ "
                                "in bootstrap.servers, and retry after a timeout.")
            : QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "It probably treats a temporary error as fatal. Retry after timeouts and "
                                "failed commits, and keep delivery.timeout.ms at 120000 or more.");
    return concluded(check, ScenarioState::failed,
                     fmt::format("It {}.\n{}", seen.unexpected_end, seen.last_output), advice,
                     seen.bad_record);
}

CheckResult check_progress(const ScenarioEvidence& seen) {
    const CheckResult check{"progress",
                            QT_TRANSLATE_NOOP("ui::ScenarioText", "The application keeps working")};
    if (seen.stalled_step.empty()) {
        return concluded(check, ScenarioState::passed,
                         fmt::format("client.id: {:.500}", fmt::to_string(fmt::join(seen.client_ids, ", "))));
    }

    const char* advice =
        !seen.bad_record.empty() ? bad_record_advice
        : seen.is_throttled
            ? QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "It is still throttled, because one request far exceeded a quota. Lower "
                                "fetch.max.bytes or batch.size, or raise --recovery-timeout.")
        : !seen.is_connected
            ? QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "It is connected to no live broker, so it probably knows only the failed "
                                "one. List a broker of each AZ in bootstrap.servers.")
            : QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "It probably still waits for a failed broker or a former member of its "
                                "group. Lower request.timeout.ms (socket.timeout.ms in librdkafka), "
                                "metadata.max.age.ms and session.timeout.ms.");

    return concluded(check, ScenarioState::failed,
                     fmt::format("It processed no record in the step \"{}\".", seen.stalled_step), advice,
                     seen.bad_record);
}

CheckResult check_lag(const ScenarioEvidence& seen) {
    const CheckResult check{"lag", QT_TRANSLATE_NOOP("ui::ScenarioText", "The lag returns to zero")};
    if (!seen.final_lag) {
        return concluded(check, ScenarioState::skipped,
                         QT_TRANSLATE_NOOP("ui::ScenarioText", "No consumer group was running at the end."));
    }
    if (*seen.final_lag == 0) {
        return concluded(check, ScenarioState::passed,
                         fmt::format("It took {:.1f} s.", seen.recovery_seconds));
    }

    const char* advice =
        seen.bad_record.empty()
            ? QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "The consumer has stopped, is too slow, or does not commit. Keep polling "
                                "after an error, and commit the last offsets too, by hand or with "
                                "enable.auto.commit. If it is slower than the load, lower --rate.")
            : QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "The consumer may be stuck at the bad record. Skip such a record, or send it "
                                "to a dead letter topic. Commit its offset too. If the consumer is slower "
                                "than the load, lower --rate.");

    return concluded(check, ScenarioState::failed,
                     fmt::format("After {:.0f} s, the lag is {}.", seen.recovery_seconds,
                                 pluralize(*seen.final_lag, "record")),
                     advice, seen.bad_record);
}

CheckResult check_loss(const ScenarioEvidence& seen) {
    const CheckResult check{"no_loss",
                            QT_TRANSLATE_NOOP("ui::ScenarioText", "No acknowledged record is lost")};

    const std::int64_t lost = seen.lost_committed + lost_without_acks_all(seen);
    if (lost == 0 && seen.weak_acks.empty()) return check;
    if (lost == 0) {
        return concluded(check, ScenarioState::passed,
                         fmt::format("But {} is written with acks={}, so a broker failure can lose records.",
                                     seen.weak_acks.begin()->first, seen.weak_acks.begin()->second));
    }

    return concluded(
        check, ScenarioState::failed,
        fmt::format("The cluster lost {}.", pluralize(lost, "acknowledged record")),
        seen.lost_committed == 0
            ? acks_advice
            : QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "A replica that lacked them became the leader. Use a replication factor of "
                                "3, min.insync.replicas=2 and unclean.leader.election.enable=false. If all "
                                "replicas can lose power at once, also set flush.messages=1."),
        seen.first_missing);
}

const char* missing_advice(const ScenarioEvidence& seen) {
    if (lost_without_acks_all(seen) > 0) return acks_advice;
    if (!seen.bad_record.empty()) return bad_record_advice;
    if (seen.final_lag > 0)
        return QT_TRANSLATE_NOOP("ui::ScenarioText", "The application has not caught up. Fix its lag first.");

    if (seen.was_restarted && !seen.was_killed) {
        return QT_TRANSLATE_NOOP(
            "ui::ScenarioText",
            "It probably ignores failed sends, or ends with unsent records. Commit only after flush() has "
            "reported no error, and keep delivery.timeout.ms at 120000 or more.");
    }
    if (seen.was_killed) {
        return QT_TRANSLATE_NOOP("ui::ScenarioText",
                                 "It probably commits offsets before their outputs are acknowledged. Set "
                                 "enable.auto.commit=false, and commit after flush() has reported no error.");
    }

    return QT_TRANSLATE_NOOP(
        "ui::ScenarioText",
        "It probably ignores failed sends. Check the result of each send before you commit, and keep "
        "delivery.timeout.ms at 120000 or more. If it drops records on purpose, pass --where.");
}

CheckResult check_delivery(const Scenario& scenario, const ScenarioEvidence& seen) {
    const bool is_exact = scenario.checks.delivery == DeliveryGuarantee::exactly_once,
               has_input = !scenario.topics.input.empty();
    const CheckResult check{
        "delivery", !is_exact   ? QT_TRANSLATE_NOOP("ui::ScenarioText", "Each input appears at least once")
                    : has_input ? QT_TRANSLATE_NOOP("ui::ScenarioText", "Each input appears exactly once")
                                : QT_TRANSLATE_NOOP("ui::ScenarioText", "Each output appears only once")};
    if (!seen.delivery) {
        return concluded(
            check, ScenarioState::skipped,
            has_input && !scenario.topics.output.empty()
                ? QT_TRANSLATE_NOOP("ui::ScenarioText", "The records were not compared.")
                : QT_TRANSLATE_NOOP("ui::ScenarioText", "It needs --input-topic and --output-topic."));
    }

    const DeliveryFindings& found = *seen.delivery;
    const std::string detail =
        fmt::format("{}: {} missing, {} duplicated.", pluralize(found.inputs, "record"), found.missing.count,
                    found.duplicated.count);
    if (found.missing.count > 0)
        return concluded(check, ScenarioState::failed, detail, missing_advice(seen), seen.first_missing);
    if (!is_exact || found.duplicated.count == 0) return concluded(check, ScenarioState::passed, detail);

    return concluded(
        check, ScenarioState::failed, detail,
        seen.dropped_responses
            ? QT_TRANSLATE_NOOP("ui::ScenarioText",
                                "The producer sent records again that were already written. Set "
                                "enable.idempotence=true, and leave retries to the client.")
            : QT_TRANSLATE_NOOP(
                  "ui::ScenarioText",
                  "Records were processed again. Write outputs and offsets in one transaction, with "
                  "transactional.id, or with processing.guarantee=exactly_once_v2 in Kafka Streams."),
        seen.first_duplicated);
}

CheckResult check_order(const ScenarioEvidence& seen) {
    const CheckResult check{"order",
                            QT_TRANSLATE_NOOP("ui::ScenarioText", "The records of each key stay in order")};
    if (seen.delivery->reordered.count == 0) return check;

    return concluded(
        check, ScenarioState::failed,
        fmt::format("{} came after a later one.", pluralize(seen.delivery->reordered.count, "record")),
        QT_TRANSLATE_NOOP("ui::ScenarioText",
                          "A retry overtook later records, or records were processed in parallel. Set "
                          "enable.idempotence=true, and process each key in sequence."),
        seen.first_reordered);
}

CheckResult check_rebalances(const ScenarioEvidence& seen, std::int64_t limit) {
    const CheckResult check{"rebalances",
                            QT_TRANSLATE_NOOP("ui::ScenarioText", "There is no rebalance storm")};

    for (const auto& [group, times] : seen.rebalances) {
        for (auto first = times.begin(); first != times.end(); ++first) {
            if (const auto count = std::upper_bound(first, times.end(), *first + 60) - first; count > limit) {
                return concluded(
                    check, ScenarioState::failed,
                    fmt::format("The group {} had {} within a minute.", group, pluralize(count, "rebalance")),
                    QT_TRANSLATE_NOOP("ui::ScenarioText",
                                      "Members keep leaving and joining. Keep one consumer open across "
                                      "errors, and raise max.poll.interval.ms or lower max.poll.records."));
            }
        }
    }
    return check;
}

/// A denial explains why the application has stopped better than the general advice does.
CheckResult with_denial(CheckResult check, const ScenarioEvidence& seen) {
    if (check.state != ScenarioState::failed || !seen.denial) return check;

    check.detail.insert(0, denial_line(seen));
    if (seen.bad_record.empty()) {
        check.advice =
            seen.denial->operation
                ? QT_TRANSLATE_NOOP(
                      "ui::ScenarioText",
                      "The cluster denied one of its requests. Allow it in the ACLs or the IAM policy.")
                : QT_TRANSLATE_NOOP("ui::ScenarioText", "The cluster refused its login. Fetch a fresh token "
                                                        "or password for each login, not only at the start.");
    }
    return check;
}

} // namespace

std::string denial_line(const ScenarioEvidence& evidence) {
    if (!evidence.denial) return {};
    return fmt::format("The client {} {}\n", evidence.denial->client_id,
                       client_denial_text(*evidence.denial));
}

const char* state_name(ScenarioState state) {
    return std::array{"skipped", "passed", "invalid", "failed"}.at(static_cast<std::size_t>(state));
}

std::vector<CheckResult> evaluate_checks(const Scenario& scenario, const ScenarioEvidence& evidence) {
    const ScenarioChecks& checks = scenario.checks;
    std::vector<CheckResult> results;

    if (checks.alive) results.push_back(with_denial(check_alive(evidence), evidence));
    if (evidence.was_awaited) results.push_back(with_denial(check_progress(evidence), evidence));
    if (checks.lag) results.push_back(with_denial(check_lag(evidence), evidence));
    if (checks.no_loss) results.push_back(check_loss(evidence));
    if (checks.delivery != DeliveryGuarantee::none) results.push_back(check_delivery(scenario, evidence));
    if (checks.order && evidence.delivery && !scenario.topics.input.empty())
        results.push_back(check_order(evidence));
    results.push_back(check_rebalances(evidence, checks.max_rebalances));

    return results;
}

std::string missing_evidence(const Scenario& scenario, const ScenarioEvidence& evidence) {
    if (!evidence.other_writer.empty()) {
        return fmt::format(
            "The client {} also writes to {}, so the faults and the outputs may be its own. Stop it first.",
            evidence.other_writer, scenario.topics.output);
    }
    if (!evidence.only_fetched || evidence.final_lag || !scenario.checks.lag ||
        !scenario.checks.commands.empty())
        return {};

    return QT_TRANSLATE_NOOP("ui::ScenarioText",
                             "Only fetches were seen, which a client library continues even if the "
                             "application hangs. Commit offsets, name the output topic, or add --check.");
}

std::string limits_of_pass(const Scenario& scenario, const ScenarioEvidence& evidence) {
    const bool follows_records = evidence.delivery && !scenario.topics.input.empty() &&
                                 scenario.checks.delivery != DeliveryGuarantee::none;
    if (follows_records || !scenario.checks.commands.empty()) return {};
    return QT_TRANSLATE_NOOP("ui::ScenarioText",
                             "Inputs and outputs were not compared, so the application may still drop or "
                             "repeat records. Name both topics, or add --check.");
}

} // namespace ctl
