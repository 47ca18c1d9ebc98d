#pragma once
// Recognizes client libraries, and spells Kafka's settings as each of them does. Pure; any thread.
// Source: KIP-511, librdkafka's CONFIGURATION.md, and the reference of each other library.

#include "api/events/client_activity.h"
#include "features/scenarios/api/text.h"

namespace scenarios::judging {

enum class Library {
    unknown,
    java,
    kafka_streams,
    librdkafka,
    kafka_python,
    old_kafka_python, ///< Before 2.2, which added idempotence and transactions.
    aiokafka,
    kafkajs,
    kafka_go,
    sarama,
    franz_go,
};

enum class Setting {
    acks_all,
    idempotence,
    one_in_flight,
    long_retries,
    request_timeout,
    key_partitioner,
    transactional_id,
    manual_commit,
    reset_earliest,
    read_committed,
    poll_interval,
    poll_records,
    session_timeout,
    bootstrap_servers,
    group_id,
};

/// Uses the software name, or else a default client ID.
Library library_of(const api::activity::Client& client);
std::string_view library_name(Library library);

/// An unknown library is taken to have all settings.
bool has_setting(Library library, Setting setting);
/// Kafka's name, followed by the library's if that differs: "acks=all (acks: -1 in KafkaJS)".
Text spell(Library library, Setting setting);

} // namespace scenarios::judging
