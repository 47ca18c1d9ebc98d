// The advice for a cause fits the application's client library, its topics and what it did.

#include "features/scenarios/verdict/advice.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_advice_test {

using namespace scenarios;
using Script = ScriptedHistory;
using Error = kafka::ErrorCode;
using judging::Cause;
using judging::Diagnosis;

std::string advice_text(const Script& script, const Diagnosis& diagnosis) {
    return judging::advise(judging::Evidence(script.history), diagnosis).english();
}

/// The application's only client has this ID, and sends no software name.
std::string advice_for_client(const std::string& id, Cause cause) {
    Script script;
    script.client = {.id = id, .process = 100};
    return advice_text(script.process(0), {cause});
}

class VerdictAdviceTest : public QObject {
    Q_OBJECT

private slots:
    void only_the_topic_settings_that_matter_are_advised() {
        struct TopicCase {
            const char* name;
            Cause cause;
            History::Topic topic;
            std::string change;
        };
        const TopicCase cases[] = {
            {"one replica", Cause::weak_acks, {1, 1}, "a replication factor of 3, min.insync.replicas=2"},
            {"a low minimum", Cause::weak_replication, {3, 1}, "min.insync.replicas=2"},
            {"a minimum of all replicas", Cause::no_spare_replica, {3, 3}, "min.insync.replicas=2"},
            {"an unclean election",
             Cause::weak_replication,
             {3, 2, true},
             "unclean.leader.election.enable=false"},
            {"safe settings", Cause::weak_replication, {3, 2}, ""},
            {"a high minimum that loses nothing", Cause::weak_acks, {5, 3}, ""},
            {"an unclean election that did not happen", Cause::weak_acks, {3, 2, true}, ""},
        };
        for (const TopicCase& it : cases) {
            Script script;
            script.history.topics["invoices"] = it.topic;

            const std::string advice = advice_text(script, {it.cause, {}, "invoices"});
            if (it.change.empty())
                FOR_CASE(it.name, VERIFY_NOT_CONTAINS(advice, "Give the topic"));
            else
                FOR_CASE(it.name, VERIFY_CONTAINS(advice, "Give the topic invoices " + it.change + "."));
        }
    }

    void a_topic_whose_settings_are_unknown_gets_no_advice() {
        VERIFY_NOT_CONTAINS(advice_text(Script(), {Cause::weak_acks, {}, "audit"}), "Give the topic");
    }

    void the_fix_is_one_that_the_library_offers() {
        struct LibraryCase {
            std::string client_id;
            Cause cause;
            std::string present, absent;
        };
        const std::string java = "apache-kafka-java", streams = "billing-StreamThread-1-consumer";
        const LibraryCase cases[] = {
            {java, Cause::early_commit, "enable.auto.commit=false", "MarkMessage"},
            {streams, Cause::early_commit, "state store", "enable.auto.commit"},

            {java, Cause::poison_record, "RecordDeserializationException", "Kafka Streams"},
            {streams, Cause::poison_record, "deserialization.exception.handler", "Spring"},
            {"rdkafka", Cause::poison_record, "dead letter topic", "eserializ"},
            {java, Cause::tombstone, "null value", "eserializ"},

            {"kafka-go", Cause::overtaken_retry, "Finish the retries", "max.in.flight"},
            {"kafka-python-2.0.2", Cause::overtaken_retry, "max_in_flight_requests_per_connection=1",
             "idempotence"},
            {"kafka-go", Cause::no_idempotence, "nothing like enable.idempotence=true. Use", "Set "},
            {"kgo", Cause::no_transactions, "(kgo.TransactionalID in franz-go)", "DisableIdempotentWrite"},
        };
        for (const LibraryCase& it : cases) {
            const std::string advice = advice_for_client(it.client_id, it.cause);
            FOR_CASE(it.client_id, VERIFY_CONTAINS(advice, it.present));
            FOR_CASE(it.client_id, VERIFY_NOT_CONTAINS(advice, it.absent));
        }
    }

    void kafka_python_has_idempotence_since_version_2_2() {
        for (const std::string version : {"1.4.7", "2.0.2", "2.1.5"}) {
            VERIFY_CONTAINS(advice_for_client("kafka-python-" + version, Cause::no_idempotence),
                            "kafka-python < 2.2 has nothing like");
        }
        for (const std::string version : {"2.2.0", "2.10.0", "3.0.0"}) {
            VERIFY_CONTAINS(advice_for_client("kafka-python-" + version, Cause::no_idempotence),
                            "enable_idempotence=True");
        }
    }

    void producer_settings_are_spelled_for_the_client_that_writes_the_output() {
        Script script;
        script.client.software = "sarama";
        script.write(0);

        script.as(1).client.software = "aiokafka";
        script.batch.topic = "audit";
        script.write(0);

        VERIFY_CONTAINS(advice_text(script, {Cause::no_idempotence}), "in Sarama");
    }

    void kafkajs_is_recognized_only_by_its_assignor_in_a_group_of_an_unnamed_client() {
        const auto advice_after = [](const char* software, const char* group, const char* assignor) {
            Script script;
            script.client.software = software;
            script.process(0).history.rebalances = {{0, {.group = group, .assignor = assignor}}};
            return advice_text(script, {Cause::no_idempotence});
        };

        VERIFY_CONTAINS(advice_after("", "billing", "RoundRobinAssigner"), "KafkaJS");
        VERIFY_NOT_CONTAINS(advice_after("", "billing", "range"), "KafkaJS");
        VERIFY_NOT_CONTAINS(advice_after("", "shipping", "RoundRobinAssigner"), "KafkaJS");
        VERIFY_NOT_CONTAINS(advice_after("sarama", "billing", "RoundRobinAssigner"), "KafkaJS");
    }

    void an_application_gets_no_advice_for_a_client_that_it_lacks() {
        VERIFY_NOT_CONTAINS(advice_text(Script().write(0), {Cause::no_flush_on_stop}), "commit");
        VERIFY_NOT_CONTAINS(advice_text(Script().fetch(0), {Cause::fatal_temporary_error}), "producer");
    }

    void longer_retries_are_advised_unless_the_lost_write_was_rejected() {
        Script script;
        const Diagnosis rejected{Cause::ignored_send_error, script.now};
        script.write(-1).refused(Error::invalid_record);
        const Diagnosis given_up{Cause::ignored_send_error, script.now};
        script.write(-1).refused(Error::not_enough_replicas);

        VERIFY_NOT_CONTAINS(advice_text(script, rejected), "delivery.timeout.ms");
        VERIFY_CONTAINS(advice_text(script, given_up), "delivery.timeout.ms");
    }

    void a_topic_is_called_missing_only_if_its_lookup_failed() {
        const auto advice_after = [](const api::activity::Action& action) {
            return advice_text(Script().request(action), {Cause::tombstone});
        };
        const api::activity::Metadata lookup{"dead"};
        const api::activity::Produce write{.topic = "dead"};

        VERIFY_CONTAINS(advice_after({lookup, Error::unknown_topic_or_partition}),
                        "topic dead, which does not exist");
        VERIFY_NOT_CONTAINS(advice_after({lookup}), "does not exist");
        VERIFY_NOT_CONTAINS(advice_after({write, Error::unknown_topic_or_partition}), "does not exist");
    }
};

} // namespace verdict_advice_test

using verdict_advice_test::VerdictAdviceTest;
RIPARIUM_TEST(VerdictAdviceTest)
#include "verdict_advice_test.moc"
