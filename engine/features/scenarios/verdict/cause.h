#pragma once
// Why a check failed. A cause follows from what the clients did, never from the name of a scenario or a step.
// Values; any thread. Source: decision 0177.

#include "api/events/security_events.h"

#include <optional>
#include <string>

namespace scenarios::judging {

enum class Cause {
    unknown,

    // Records are lost.
    weak_acks,
    weak_replication,
    ignored_send_error,
    early_commit,
    early_reply, ///< A service accepts a request before its record is stored.
    no_flush_on_stop,
    dropped_batch, ///< Good records are dropped together with a bad one.
    skipped_by_handler,
    no_rewind_after_abort,

    // A consumer continues at the wrong offset.
    reset_out_of_range,
    reset_without_commit,
    seek_to_end,
    seek_back,
    new_group_id,
    commit_too_high,
    commit_too_low,
    commit_backwards,

    // Records are repeated or misplaced.
    no_idempotence,
    resent_by_application,
    no_transactions,
    offsets_outside_transaction,
    unfenced_zombie,
    non_idempotent_sink,
    repeated_by_handler,
    read_uncommitted,
    overtaken_retry,
    concurrent_key,
    partitioner_ignores_key,
    missing_key,

    // The application ends or stalls.
    poison_record,
    tombstone,
    fatal_commit_error,
    no_rejoin,
    fatal_temporary_error,
    fatal_out_of_range,
    stalled_transaction,
    shared_transactional_id,
    shared_instance_id,
    one_bootstrap_address,
    refused_login,
    no_reauthentication,
    denied_request,
    no_spare_replica,
    throttled,
    unread_partition,
    too_slow,

    // Its group rebalances.
    poll_interval_exceeded,
    missed_heartbeats,
};

struct Diagnosis {
    Cause cause = Cause::unknown;
    std::optional<double> time{};               ///< The time of the evidence.
    std::string topic{};                        ///< Set if the topic's settings matter.
    bool is_certain = true;                     ///< False if the evidence is only that two things coincided.
    const api::AccessRefused* denial = nullptr; ///< The evidence in the history, if it is a denial.

    explicit operator bool() const { return cause != Cause::unknown; }
};

inline Diagnosis likely(Cause cause, std::optional<double> time = {}) {
    return {cause, time, {}, false};
}

} // namespace scenarios::judging
