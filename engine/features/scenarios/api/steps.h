#pragma once
// The steps of a scenario. The comment of each shows its form in a file, where an enumerator is spelled as in
// its enum_names(). Values; any thread. Source: decision 0174.
//
// The name of an AZ, a topic or a client can be a variable, such as $AZ1 or $OUTPUT_TOPIC. A step whose
// variable is empty is skipped.

#include "api/rows/faults.h"
#include "features/scenarios/api/command_step.h"
#include "features/scenarios/api/text.h"

#include <array>
#include <variant>

namespace scenarios {

/// The ID that a file spells $BROKER: the leader of a partition that the application uses.
inline constexpr std::int32_t application_broker = -1;

/// `wait: 10s`
struct WaitStep {
    base::Duration time{};
};

/// `fault: KIND`, with an optional `id: LABEL`. The kinds are those of api::FaultKind:
///
///   node-killed, node-stopped, node-frozen, volume-lost, disk-full   node (a broker's or controller's ID)
///   disk-slow                  node, delay
///   az-cut                     az
///   power-lost                 az (default: all)
///   link                       az, to_az, cut, latency, loss, bandwidth (one direction)
///   remote-store-slow          delay
///   remote-store-unavailable
///   rule                       api, topic, client_id, broker, delay, error, close, drop_response, and one
///                              of every, nth and percent
struct FaultStep {
    api::FaultRow fault{}; ///< Its key and time are not used. `power_lost` uses `az`, and no node.
    std::string id{};      ///< For a later HealStep.
};

/// `heal: all`, or `heal: LABEL` for the faults of one step.
struct HealStep {
    std::string id{}; ///< Empty for all.
};

/// `rolling_restart: 5s` restarts each broker, and keeps it down for that time.
struct RollingRestartStep {
    base::Duration hold{};
};

/// `await: CONDITION`
struct AwaitStep {
    enum class Condition {
        fenced,  ///< A broker is fenced.
        leaders, ///< Each partition that can have a running leader has one.
        in_sync, ///< All replicas are in their ISRs.
        rules,   ///< Each fault rule has been triggered.
    };
    Condition condition = Condition::in_sync;
};
constexpr auto enum_names(AwaitStep::Condition) {
    return std::array{"fenced", "leaders", "in-sync", "rules"};
}

/// `app: ACTION`
struct AppStep {
    enum class Action {
        kill, ///< This and the next four act on all instances.
        freeze,
        thaw,
        start,
        restart,        ///< SIGTERM, and a start.
        await,          ///< Waits until the application processes records.
        await_failover, ///< The same during a fault. After a minute, the run goes on anyway.
        scale_out,      ///< Adds an instance while records are in flight.
        scale_in,       ///< Stops one with SIGTERM while records are in flight.
        deploy,         ///< Replaces each instance in turn, with SIGTERM while records are in flight.
        replace_frozen, ///< Freezes one that holds records, and thaws it after another has processed them.
    };
    Action action = Action::kill;
};
constexpr auto enum_names(AppStep::Action) {
    return std::array{"kill",           "freeze",    "thaw",     "start",  "restart",       "await",
                      "await-failover", "scale-out", "scale-in", "deploy", "replace-frozen"};
}

/// `crash: MOMENT` kills an instance at that moment, starts it again, and waits until it works.
struct CrashStep {
    enum class Moment {
        after_commit,   ///< Its commit is applied, and nothing that it sent later.
        before_commit,  ///< Its writes are applied, and their commit is not.
        in_transaction, ///< Its transaction has records, and never ends.
        before_write,   ///< It has records that no broker has stored.
    };
    Moment moment = Moment::after_commit;
};
constexpr auto enum_names(CrashStep::Moment) {
    return std::array{"after-commit", "before-commit", "in-transaction", "before-write"};
}

/// `provoke: INCIDENT` causes an incident that must be timed by the application's requests.
struct ProvokeStep {
    enum class Incident {
        unreplicated_write, ///< $BROKER stores a write that no follower gets, and is killed. It stays down.
        refused_connection, ///< Each leader in use restarts before it has told its clients of its successor.
        lost_ack,           ///< A write is stored, and its response is lost.
        overtaken_write,    ///< A write is refused, and those that were sent after it are not.
        failed_transaction, ///< A write gets an error after which its transaction must be aborted.
        rejected_write,     ///< A write gets an error that no client retries.
        rejected_dead_letter, ///< The same for the dead letter of a corrupt input.
        backlog,              ///< A quota slows the application down, while its input surges.
        expired_credentials,  ///< SASL sessions end, and IAM tokens expire.
        added_partitions,     ///< The input gets a partition that has records before it is noticed.
        offset_out_of_range,  ///< The committed offsets expire from the log while the application is down.
    };
    Incident incident = Incident::unreplicated_write;
};
constexpr auto enum_names(ProvokeStep::Incident) {
    return std::array{
        "unreplicated-write", "refused-connection",   "lost-ack", "overtaken-write",     "failed-transaction",
        "rejected-write",     "rejected-dead-letter", "backlog",  "expired-credentials", "added-partitions",
        "offset-out-of-range"};
}

/// `bad_record: KIND` writes one to the input, and waits until the application has got past it.
struct BadRecordStep {
    enum class Kind { duplicate, corrupt, unknown_schema, tombstone, null_key, empty_value, aborted };
    Kind kind = Kind::duplicate;
};
constexpr auto enum_names(BadRecordStep::Kind) {
    return std::array{"duplicate", "corrupt",     "unknown-schema", "tombstone",
                      "null-key",  "empty-value", "aborted"};
}

using StepAction = std::variant<WaitStep, FaultStep, HealStep, RollingRestartStep, AwaitStep, AppStep,
                                CrashStep, ProvokeStep, BadRecordStep, CommandStep>;

/// Each step can have the keys `name`, `timeout` and `times`.
struct Step {
    StepAction action{};
    Text name{};
    /// The limit of each wait in a typed step. Unset means the run's recovery timeout.
    std::optional<base::Duration> timeout{};
    std::int32_t times = 1; ///< From 1 to 100. The seed varies the rounds.
};

/// Whether a typed step deletes records or adds partitions, which healing does not undo.
inline bool is_irreversible(const Step& step) {
    using enum ProvokeStep::Incident;
    if (const auto* it = std::get_if<ProvokeStep>(&step.action))
        return it->incident == added_partitions || it->incident == offset_out_of_range;

    const auto* it = std::get_if<FaultStep>(&step.action);
    return it &&
           (it->fault.kind == api::FaultKind::volume_lost || it->fault.kind == api::FaultKind::power_lost);
}

} // namespace scenarios
