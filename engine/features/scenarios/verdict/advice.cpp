#include "features/scenarios/verdict/advice.h"

#include "features/scenarios/verdict/client_library.h"

namespace scenarios::judging {

namespace {

/// The writer of kafka-go has no name at all, and kafka-python can omit its version, so another client of the
/// process can identify the library.
template <class Body>
Library library_behind(const Evidence& seen, const std::vector<Seen<Body>>& actions) {
    const auto* action = last_of(actions, [&](const auto& it) { return seen.is_output(it->topic); });
    if (!action && !actions.empty()) action = &actions.back();

    Library library = action ? library_of(action->request->client) : Library::unknown;
    for (const History::Request& it : seen.history.requests) {
        if (library != Library::unknown && library != Library::old_kafka_python) break;
        if (action && it.client.process != action->process()) continue;

        const Library other = library_of(it.client);
        if (library == Library::unknown || other == Library::kafka_python) library = other;
    }

    // KafkaJS sends no software name and seldom has its default ID, but its assignor has a unique name.
    const std::string kafkajs_assignor = "RoundRobinAssigner";
    const auto is_kafkajs = [&](const History::Rebalance& it) {
        return it.event.assignor == kafkajs_assignor && seen.groups.contains(it.event.group);
    };
    const bool has_its_assignor = seen.history.earlier_assignors.contains(kafkajs_assignor) ||
                                  first_of(seen.history.rebalances, is_kafkajs);
    return library == Library::unknown && has_its_assignor ? Library::kafkajs : library;
}

class Adviser {
public:
    Adviser(const Evidence& seen, const Diagnosis& diagnosis)
        : seen_(seen), diagnosis_(diagnosis), producer_(library_behind(seen, seen.writes)),
          consumer_(seen.fetches.empty() ? producer_ : library_behind(seen, seen.fetches)) {
        if (seen.history.topics.contains(diagnosis.topic)) topic_ = seen.history.topics.at(diagnosis.topic);
    }

    // Each of these covers one group of causes, and is empty for the others.
    Text on_loss() const;
    Text on_offsets() const;
    Text on_copies_and_order() const;
    Text on_errors() const;
    Text on_delays() const;

private:
    Text topic_fix() const;
    Text commit_fix() const;
    Text retry_fix() const;
    Text other_cause_of_drop() const;
    Text bad_record_fix() const;
    Text order_fix() const;
    Text acks_fix() const;
    static Text turn_on(Library library, Setting setting);

    const Evidence& seen_;
    const Diagnosis& diagnosis_;
    Library producer_, consumer_;
    std::optional<History::Topic> topic_;
};

Text Adviser::turn_on(Library library, Setting setting) {
    if (has_setting(library, setting)) return Text("Set %1.", spell(library, setting));
    return Text("%1 has nothing like %2. Use a client that does, or make the readers of the output ignore "
                "the extra records.",
                library_name(library), spell(library, setting));
}

Text Adviser::topic_fix() const {
    if (!topic_) return {};

    std::vector<Text> changes;
    if (topic_->replication_factor < 3) changes.push_back(Text("a replication factor of 3"));
    if (topic_->min_insync_replicas < 2 ||
        (diagnosis_.cause == Cause::no_spare_replica && topic_->min_insync_replicas > 2))
        changes.push_back(Text::verbatim("min.insync.replicas=2"));
    if (topic_->unclean_leader_election && diagnosis_.cause == Cause::weak_replication)
        changes.push_back(Text::verbatim("unclean.leader.election.enable=false"));

    if (changes.empty()) return {};
    return Text("Give the topic %1 %2.", diagnosis_.topic, Text::join(changes, ", "));
}

Text Adviser::acks_fix() const {
    const bool is_weak = std::ranges::any_of(seen_.writes, [](const Write& it) { return it->acks != -1; });
    return is_weak ? turn_on(producer_, Setting::acks_all) : Text();
}

/// A commit does not show whether it was automatic.
Text Adviser::commit_fix() const {
    if (seen_.fetches.empty()) return {};
    if (consumer_ == Library::sarama)
        return Text("In Sarama, call MarkMessage only after the record's write or flush has succeeded.");
    if (!has_setting(consumer_, Setting::manual_commit))
        return Text("Finish each record inside its processor, or keep it in a state store.");
    return Text("Commit an offset only after its record has left all threads and buffers, and its write or "
                "flush has succeeded. If commits are automatic, use %1.",
                spell(consumer_, Setting::manual_commit));
}

Text Adviser::retry_fix() const {
    // No setting retries a write that the broker has rejected.
    const auto is_cause = [&](const Write& it) { return is_rejected(it) && it.time() == diagnosis_.time; };
    if (seen_.writes.empty() || first_of(seen_.failed_writes, is_cause)) return {};
    return Text("The producer should retry for two minutes or more, so check %1.",
                spell(producer_, Setting::long_retries));
}

/// During a fault, a send can fail without reaching a broker. That looks like a record that was never sent.
Text Adviser::other_cause_of_drop() const {
    if (first_of(seen_.failed_writes, [&](const Write& it) { return it.time() == diagnosis_.time; }))
        return {};
    return Text("If no send has failed, look for a handler that skips records.");
}

Text Adviser::bad_record_fix() const {
    const Text general("Catch the error for each record, and skip the record or send it to a dead letter "
                       "topic. Commit its offset too.");
    if (diagnosis_.cause != Cause::poison_record) return general;

    if (consumer_ == Library::kafka_streams) {
        return Text::join({general, Text("In Kafka Streams, set deserialization.exception.handler "
                                         "(default.deserialization.exception.handler before 4.0).")});
    }
    if (consumer_ == Library::java) {
        return Text::join(
            {general,
             Text("Seek past a RecordDeserializationException, or use Spring's ErrorHandlingDeserializer.")});
    }
    return general;
}

Text Adviser::order_fix() const {
    if (!has_setting(producer_, Setting::one_in_flight))
        return Text("Finish the retries of a write before the next one, and process each key in sequence.");
    if (!has_setting(producer_, Setting::idempotence)) return turn_on(producer_, Setting::one_in_flight);
    return Text("Set %1, or else %2, and leave retries to the client.",
                spell(producer_, Setting::idempotence), spell(producer_, Setting::one_in_flight));
}

Text Adviser::on_loss() const {
    switch (diagnosis_.cause) {
    case Cause::weak_acks:
        return Text::join(
            {Text("The producer does not wait for the replicas, so a record is lost if its leader fails."),
             acks_fix(), topic_fix()});
    case Cause::weak_replication:
        return Text::join(
            {Text("A replica that lacked the records became the leader."), acks_fix(), topic_fix(),
             Text("If all replicas can lose power at once, the topic needs flush.messages=1.")});
    case Cause::ignored_send_error:
        return Text::join({Text("The application ignores failed sends. Check the result of each send before "
                                "you commit or reply."),
                           retry_fix(), other_cause_of_drop()});
    case Cause::early_commit:
        return Text::join(
            {Text("The application commits offsets before their outputs are stored, so a crash loses them."),
             commit_fix()});
    case Cause::early_reply:
        return Text("The service accepts a request while its record is only in the producer's buffer. Check "
                    "the result of each send, or flush, before you reply.");
    case Cause::no_flush_on_stop:
        return Text::join(
            {seen_.writes.empty()
                 ? Text("The application ends with unprocessed records after SIGTERM. At shutdown, finish "
                        "the pending work.")
                 : Text("The application ends with unsent records after SIGTERM. At shutdown, finish the "
                        "pending "
                        "work, then flush and close the producer. Check the result of each send."),
             seen_.commits.empty() ? Text()
                                   : Text("It also commits offsets before their outputs are stored."),
             commit_fix()});
    case Cause::dropped_batch:
        return Text::join(
            {Text("The application drops the rest of a batch that has a bad record."), bad_record_fix()});
    case Cause::skipped_by_handler:
        return Text("The application fetched these records and went on without an output. Look for an "
                    "ignored error, or for work that is dropped when partitions are revoked. If it drops "
                    "records on purpose, pass --where.");
    case Cause::no_rewind_after_abort:
        return Text("The application aborted a transaction, and went on with the next records. After an "
                    "abort, seek back to the committed offsets.");
    default:
        return {};
    }
}

Text Adviser::on_offsets() const {
    switch (diagnosis_.cause) {
    case Cause::reset_out_of_range:
        return Text::join(
            {Text("The consumer's offset was out of range, and it skipped to the end of the partition."),
             turn_on(consumer_, Setting::reset_earliest)});
    case Cause::reset_without_commit:
        return Text::join(
            {Text("The consumer skipped to the end of a partition that was new or had no committed offset."),
             turn_on(consumer_, Setting::reset_earliest),
             seen_.commits.empty() ? Text("It also never commits.") : Text()});
    case Cause::seek_to_end:
        return Text("The consumer seeks to the end instead of continuing at a committed offset. Remove the "
                    "seek, and commit under a fixed %1.",
                    spell(consumer_, Setting::group_id));
    case Cause::seek_back:
        return Text("The consumer seeks back to records that its group has committed. Remove the seek, "
                    "unless it restores your own checkpoint or retries a record. In that case, turn off "
                    "automatic commits.");
    case Cause::new_group_id:
        return Text("Each start uses a new consumer group, which has no committed offsets. Give all "
                    "instances the same fixed %1.",
                    spell(consumer_, Setting::group_id));
    case Cause::commit_too_high:
        return Text("The consumer commits offsets before it has fetched their records. Commit the last "
                    "processed offset + 1, and continue exactly there.");
    case Cause::commit_too_low:
        return Text("The commits are off by one, so each start repeats the last record. Commit the next "
                    "offset to read, which is the last processed offset + 1.");
    case Cause::commit_backwards:
        return Text("A commit moved the offset backwards. Commit in order and only for assigned partitions, "
                    "and do not retry an old commit.");
    default:
        return {};
    }
}

Text Adviser::on_copies_and_order() const {
    switch (diagnosis_.cause) {
    case Cause::no_idempotence:
        return Text::join(
            {Text("The producer is not idempotent, and sent records again that were already written."),
             turn_on(producer_, Setting::idempotence), acks_fix()});
    case Cause::resent_by_application:
        return Text::join({Text("Records were sent again as new writes, which even an idempotent producer "
                                "stores twice. Keep one producer, and leave retries to the client."),
                           retry_fix()});
    case Cause::no_transactions:
        return Text::join({Text("Records were processed again, because their offsets were not committed yet. "
                                "A commit at shutdown and on revocation makes that rarer. Write outputs and "
                                "offsets in one transaction to get them exactly once."),
                           turn_on(producer_, Setting::transactional_id)});
    case Cause::offsets_outside_transaction:
        return Text("The application commits offsets outside its transactions. Write outputs and offsets in "
                    "one transaction: send the offsets through the producer (sendOffsetsToTransaction, "
                    "send_offsets_to_transaction), and let the consumer commit nothing.");
    case Cause::unfenced_zombie:
        return Text("A zombie instance was not fenced, and committed a transaction after it had lost its "
                    "partitions. Send the consumer's group metadata with the offsets (KIP-447), or use one "
                    "stable transactional.id for each input partition.");
    case Cause::non_idempotent_sink:
        return Text("Records were processed again, and stored twice. Make the write idempotent with a unique "
                    "key or an upsert, or store the offsets in the same database transaction.");
    case Cause::repeated_by_handler:
        return Text("The application fetched the record once, and wrote it several times. Look for a handler "
                    "that repeats a whole batch. If that is intended, pass --outputs-per-input.");
    case Cause::read_uncommitted:
        return Text::join({Text("The consumer reads the records of aborted transactions."),
                           turn_on(consumer_, Setting::read_committed)});
    case Cause::overtaken_retry:
        return Text::join({Text("Later records overtook a write that was retried."), order_fix()});
    case Cause::concurrent_key:
        return Text("The application sent the records in the wrong order. If it works in parallel or retries "
                    "records later, process each key in sequence.");
    case Cause::partitioner_ignores_key:
        return Text("The producer does not choose the partition by the key. Name no partition, and use a "
                    "partitioner that hashes the key: %1.",
                    spell(producer_, Setting::key_partitioner));
    case Cause::missing_key:
        return Text("The outputs have no key. If their order matters, give each the key of its input.");
    default:
        return {};
    }
}

Text Adviser::on_errors() const {
    switch (diagnosis_.cause) {
    case Cause::poison_record:
        return Text::join(
            {Text("The application cannot get past a record that it cannot read."), bad_record_fix()});
    case Cause::tombstone:
        return Text::join(
            {Text(
                 "The application cannot get past a tombstone. Check for a null value before you decode it."),
             bad_record_fix()});
    case Cause::no_rejoin:
        return Text::join({Text("The consumer was told of a rebalance, and did not rejoin its group."),
                           consumer_ == Library::sarama
                               ? Text("Call Consume in a loop, because it returns at each rebalance.")
                               : Text("Catch a commit that fails during a rebalance, and keep polling.")});
    case Cause::fatal_commit_error:
        return Text("The application treats a temporary error as fatal. Failed commits are normal during a "
                    "rebalance or a change of coordinator. Catch the error, and keep polling or retry.");
    case Cause::fatal_temporary_error:
        return Text::join({Text("The application treats a temporary error as fatal. Retry after timeouts, "
                                "lost connections and failed commits."),
                           retry_fix()});
    case Cause::fatal_out_of_range:
        return Text("The consumer does not recover from OFFSET_OUT_OF_RANGE. It must continue at the start "
                    "of the log, as with %1.",
                    spell(consumer_, Setting::reset_earliest));
    case Cause::stalled_transaction:
        return Text(
            "A transaction waited for a failed broker, and then ended with a fatal error. Keep %1 far "
            "below the transaction timeout, and create a new producer after such an error.",
            spell(producer_, Setting::request_timeout));
    case Cause::shared_transactional_id:
    case Cause::shared_instance_id:
        return Text("The instances fence each other, because they share one %1. Give each its own, for "
                    "example from $RIPARIUM_INSTANCE.",
                    diagnosis_.cause == Cause::shared_instance_id
                        ? Text::verbatim("group.instance.id")
                        : spell(producer_, Setting::transactional_id));
    case Cause::one_bootstrap_address:
        return Text("The application reached no live broker, so it knows only the failed one. List a broker "
                    "of each AZ in %1, and retry after a timeout.",
                    spell(consumer_, Setting::bootstrap_servers));
    case Cause::refused_login:
        return Text("The cluster refused its login. Fetch a fresh token or password for each login, not only "
                    "at the start.");
    case Cause::no_reauthentication:
        return Text("Its SASL session expired, and it did not log in again. Use a client that "
                    "re-authenticates (KIP-368), or reconnect with a fresh token or password.");
    case Cause::denied_request:
        return Text("The cluster denied one of its requests. Allow it in the ACLs or the IAM policy.");
    case Cause::no_spare_replica:
        return Text::join({Text("Writes stop whenever a broker is down, because the replication factor is "
                                "not above min.insync.replicas."),
                           topic_fix()});
    default:
        return {};
    }
}

Text Adviser::on_delays() const {
    switch (diagnosis_.cause) {
    case Cause::throttled:
        return Text("It is still throttled, because one request far exceeded a quota. Use smaller fetches "
                    "and batches, or raise --recovery-timeout.");
    case Cause::unread_partition:
        return Text("The consumer never read one of the partitions. Subscribe to the topic instead of "
                    "assigning fixed partitions, and let the client watch for new ones. If you assign them "
                    "yourself, list them again every minute, and read a new one from its start.");
    case Cause::too_slow:
        return Text("The consumer still works, but is too slow for the load. Process records in batches, "
                    "lower --rate, or raise --recovery-timeout.");
    case Cause::poll_interval_exceeded:
        return Text::join({Text("The consumer left its group, because it took too long between two polls. "
                                "Raise %1, or take fewer records at a time.",
                                spell(consumer_, Setting::poll_interval)),
                           has_setting(consumer_, Setting::poll_records)
                               ? Text("Their limit is %1.", spell(consumer_, Setting::poll_records))
                               : Text()});
    case Cause::missed_heartbeats:
        return Text("The consumer sent no heartbeat while it was busy, and was removed from its group. Send "
                    "heartbeats during a long batch, do not block the event loop, or raise %1.",
                    spell(consumer_, Setting::session_timeout));
    default:
        return {};
    }
}

/// An application that waits for a topic looks as if it could not get past its record.
Text missing_topic_note(const Evidence& seen, Cause cause) {
    if (cause != Cause::poison_record && cause != Cause::tombstone) return {};

    for (const History::Request& request : seen.history.requests) {
        for (const activity::Action& action : request.actions) {
            const auto* lookup = std::get_if<activity::Metadata>(&action.body);
            if (!lookup || action.error != ErrorCode::unknown_topic_or_partition) continue;
            if (seen.history.topics.contains(lookup->topic)) continue;

            return Text("It also asks for the topic %1, which does not exist. If it waits for that, name it "
                        "with --dead-letter-topic or --output-topic, or declare it in --file.",
                        lookup->topic);
        }
    }
    return {};
}

} // namespace

Text advise(const Evidence& seen, const Diagnosis& diagnosis) {
    if (!diagnosis) {
        return Text(
            "The cause is unknown: the recorded requests do not explain it. See the application's log.");
    }

    const Adviser adviser(seen, diagnosis);
    return Text::join({adviser.on_loss(), adviser.on_offsets(), adviser.on_copies_and_order(),
                       adviser.on_errors(), adviser.on_delays(), missing_topic_note(seen, diagnosis.cause),
                       diagnosis.is_certain ? Text() : Text("This cause is likely, but not proven.")});
}

} // namespace scenarios::judging
