#include "features/scenarios/verdict/client_library.h"

#include <array>

namespace scenarios::judging {

namespace {

struct Spelling {
    Setting setting;
    Library library;
    std::string_view text;
};

constexpr std::string_view unsupported;

/// Each setting has a row for Java, which also holds for the libraries without their own.
constexpr Spelling spellings[] = {
    {Setting::acks_all, Library::java, "acks=all"},
    {Setting::acks_all, Library::kafka_python, "acks='all'"},
    {Setting::acks_all, Library::aiokafka, "acks='all'"},
    {Setting::acks_all, Library::kafkajs, "acks: -1"},
    {Setting::acks_all, Library::kafka_go, "RequiredAcks: kafka.RequireAll"},
    {Setting::acks_all, Library::sarama, "Producer.RequiredAcks = sarama.WaitForAll"},
    {Setting::acks_all, Library::franz_go, "kgo.RequiredAcks(kgo.AllISRAcks())"},

    {Setting::idempotence, Library::java, "enable.idempotence=true"},
    {Setting::idempotence, Library::kafka_python, "enable_idempotence=True"},
    {Setting::idempotence, Library::old_kafka_python, unsupported},
    {Setting::idempotence, Library::aiokafka, "enable_idempotence=True"},
    {Setting::idempotence, Library::kafkajs, "idempotent: true"},
    {Setting::idempotence, Library::kafka_go, unsupported},
    {Setting::idempotence, Library::sarama, "Producer.Idempotent = true, Net.MaxOpenRequests = 1"},

    {Setting::one_in_flight, Library::java, "max.in.flight.requests.per.connection=1"},
    {Setting::one_in_flight, Library::kafka_python, "max_in_flight_requests_per_connection=1"},
    {Setting::one_in_flight, Library::aiokafka, unsupported},
    {Setting::one_in_flight, Library::kafkajs, "maxInFlightRequests: 1"},
    {Setting::one_in_flight, Library::kafka_go, unsupported},
    {Setting::one_in_flight, Library::sarama, "Net.MaxOpenRequests = 1"},
    {Setting::one_in_flight, Library::franz_go, "kgo.MaxProduceRequestsInflightPerBroker(1)"},

    {Setting::long_retries, Library::java, "retries, delivery.timeout.ms"},
    {Setting::long_retries, Library::librdkafka, "retries, message.timeout.ms"},
    {Setting::long_retries, Library::kafka_python, "retries, delivery_timeout_ms"},
    {Setting::long_retries, Library::old_kafka_python, "retries, request_timeout_ms"},
    {Setting::long_retries, Library::aiokafka, "request_timeout_ms"},
    {Setting::long_retries, Library::kafkajs, "retry.retries"},
    {Setting::long_retries, Library::kafka_go, "MaxAttempts"},
    {Setting::long_retries, Library::sarama, "Producer.Retry.Max"},
    {Setting::long_retries, Library::franz_go, "kgo.RecordRetries, kgo.RecordDeliveryTimeout"},

    {Setting::request_timeout, Library::java, "request.timeout.ms"},
    {Setting::request_timeout, Library::librdkafka, "socket.timeout.ms"},
    {Setting::request_timeout, Library::kafka_python, "request_timeout_ms"},
    {Setting::request_timeout, Library::aiokafka, "request_timeout_ms"},
    {Setting::request_timeout, Library::kafkajs, "requestTimeout"},
    {Setting::request_timeout, Library::sarama, "Net.ReadTimeout"},
    {Setting::request_timeout, Library::franz_go, "kgo.RequestTimeoutOverhead"},

    {Setting::key_partitioner, Library::java, "partitioner.class"},
    {Setting::key_partitioner, Library::librdkafka, "partitioner=murmur2_random"},
    {Setting::key_partitioner, Library::kafka_python, "partitioner"},
    {Setting::key_partitioner, Library::aiokafka, "partitioner"},
    {Setting::key_partitioner, Library::kafkajs, "createPartitioner: Partitioners.DefaultPartitioner"},
    {Setting::key_partitioner, Library::kafka_go, "Balancer: &kafka.Hash{}"},
    {Setting::key_partitioner, Library::sarama, "Producer.Partitioner = sarama.NewHashPartitioner"},
    {Setting::key_partitioner, Library::franz_go, "kgo.StickyKeyPartitioner"},

    {Setting::transactional_id, Library::java, "transactional.id"},
    {Setting::transactional_id, Library::kafka_streams, "processing.guarantee=exactly_once_v2"},
    {Setting::transactional_id, Library::kafka_python, "transactional_id"},
    {Setting::transactional_id, Library::old_kafka_python, unsupported},
    {Setting::transactional_id, Library::aiokafka, "transactional_id"},
    {Setting::transactional_id, Library::kafkajs, "transactionalId"},
    {Setting::transactional_id, Library::kafka_go, unsupported},
    {Setting::transactional_id, Library::sarama, "Producer.Transaction.ID"},
    {Setting::transactional_id, Library::franz_go, "kgo.TransactionalID"},

    {Setting::manual_commit, Library::java, "enable.auto.commit=false"},
    {Setting::manual_commit, Library::kafka_streams, unsupported},
    {Setting::manual_commit, Library::librdkafka, "enable.auto.offset.store=false + store_offsets()"},
    {Setting::manual_commit, Library::kafka_python, "enable_auto_commit=False"},
    {Setting::manual_commit, Library::aiokafka, "enable_auto_commit=False"},
    {Setting::manual_commit, Library::kafkajs, "autoCommit: false"},
    {Setting::manual_commit, Library::kafka_go, "FetchMessage + CommitMessages"},
    {Setting::manual_commit, Library::sarama, unsupported},
    {Setting::manual_commit, Library::franz_go, "kgo.DisableAutoCommit()"},

    {Setting::reset_earliest, Library::java, "auto.offset.reset=earliest"},
    {Setting::reset_earliest, Library::kafka_python, "auto_offset_reset='earliest'"},
    {Setting::reset_earliest, Library::aiokafka, "auto_offset_reset='earliest'"},
    {Setting::reset_earliest, Library::kafkajs, "fromBeginning: true"},
    {Setting::reset_earliest, Library::kafka_go, "StartOffset: kafka.FirstOffset"},
    {Setting::reset_earliest, Library::sarama, "Consumer.Offsets.Initial = sarama.OffsetOldest"},
    {Setting::reset_earliest, Library::franz_go,
     "kgo.ConsumeStartOffset, kgo.ConsumeResetOffset: kgo.NewOffset().AtStart()"},

    {Setting::read_committed, Library::java, "isolation.level=read_committed"},
    {Setting::read_committed, Library::kafka_python, "isolation_level='read_committed'"},
    {Setting::read_committed, Library::old_kafka_python, unsupported},
    {Setting::read_committed, Library::aiokafka, "isolation_level='read_committed'"},
    {Setting::read_committed, Library::kafkajs, "readUncommitted: false"},
    {Setting::read_committed, Library::kafka_go, "IsolationLevel: kafka.ReadCommitted"},
    {Setting::read_committed, Library::sarama, "Consumer.IsolationLevel = sarama.ReadCommitted"},
    {Setting::read_committed, Library::franz_go, "kgo.FetchIsolationLevel(kgo.ReadCommitted())"},

    {Setting::poll_interval, Library::java, "max.poll.interval.ms"},
    {Setting::poll_interval, Library::kafka_python, "max_poll_interval_ms"},
    {Setting::poll_interval, Library::aiokafka, "max_poll_interval_ms"},
    {Setting::poll_interval, Library::kafkajs, unsupported},
    {Setting::poll_interval, Library::kafka_go, unsupported},
    {Setting::poll_interval, Library::sarama, unsupported},
    {Setting::poll_interval, Library::franz_go, unsupported},

    {Setting::poll_records, Library::java, "max.poll.records"},
    {Setting::poll_records, Library::librdkafka, unsupported},
    {Setting::poll_records, Library::kafka_python, "max_poll_records"},
    {Setting::poll_records, Library::aiokafka, "max_poll_records"},
    {Setting::poll_records, Library::kafkajs, unsupported},
    {Setting::poll_records, Library::kafka_go, unsupported},
    {Setting::poll_records, Library::sarama, unsupported},
    {Setting::poll_records, Library::franz_go, unsupported},

    {Setting::session_timeout, Library::java, "session.timeout.ms"},
    {Setting::session_timeout, Library::kafka_python, "session_timeout_ms"},
    {Setting::session_timeout, Library::aiokafka, "session_timeout_ms"},
    {Setting::session_timeout, Library::kafkajs, "sessionTimeout"},
    {Setting::session_timeout, Library::kafka_go, "SessionTimeout"},
    {Setting::session_timeout, Library::sarama, "Consumer.Group.Session.Timeout"},
    {Setting::session_timeout, Library::franz_go, "kgo.SessionTimeout"},

    {Setting::bootstrap_servers, Library::java, "bootstrap.servers"},
    {Setting::bootstrap_servers, Library::kafka_python, "bootstrap_servers"},
    {Setting::bootstrap_servers, Library::aiokafka, "bootstrap_servers"},
    {Setting::bootstrap_servers, Library::kafkajs, "brokers"},
    {Setting::bootstrap_servers, Library::kafka_go, "Brokers, Addr"},
    {Setting::bootstrap_servers, Library::sarama, "addrs"},
    {Setting::bootstrap_servers, Library::franz_go, "kgo.SeedBrokers"},

    {Setting::group_id, Library::java, "group.id"},
    {Setting::group_id, Library::kafka_streams, "application.id"},
    {Setting::group_id, Library::kafka_python, "group_id"},
    {Setting::group_id, Library::aiokafka, "group_id"},
    {Setting::group_id, Library::kafkajs, "groupId"},
    {Setting::group_id, Library::kafka_go, "GroupID"},
    {Setting::group_id, Library::sarama, "groupID"},
    {Setting::group_id, Library::franz_go, "kgo.ConsumerGroup"},
};

std::string_view spelling_in(Library library, Setting setting) {
    for (const Spelling& it : spellings)
        if (it.setting == setting && it.library == library) return it.text;
    return spelling_in(library == Library::old_kafka_python ? Library::kafka_python : Library::java, setting);
}

/// Parts of software names and of default client IDs. The first match counts.
constexpr std::pair<std::string_view, Library> library_markers[] = {
    {"apache-kafka-java", Library::java}, {"confluent-kafka", Library::librdkafka},
    {"rdkafka", Library::librdkafka},     {"kafka-python", Library::kafka_python},
    {"aiokafka", Library::aiokafka},      {"faststream", Library::aiokafka},
    {"kafkajs", Library::kafkajs},        {"kafka-go", Library::kafka_go},
    {"sarama", Library::sarama},
};

/// It has sent its version since 2.1. The default ID of a consumer also has it.
bool is_old_kafka_python(const api::activity::Client& client) {
    const std::string version =
        client.version.empty() ? client.id.substr(client.id.rfind('-') + 1) : client.version;
    return version.find('.') == std::string::npos || version.starts_with("1.") ||
           version.starts_with("2.0.") || version.starts_with("2.1.");
}

} // namespace

Library library_of(const api::activity::Client& client) {
    const std::string& name = client.software.empty() ? client.id : client.software;
    if (client.id.find("-StreamThread-") != std::string::npos) return Library::kafka_streams;
    if (name == "kgo") return Library::franz_go;

    for (const auto& [marker, library] : library_markers) {
        if (name.find(marker) != std::string::npos) {
            return library == Library::kafka_python && is_old_kafka_python(client) ? Library::old_kafka_python
                                                                                   : library;
        }
    }
    return Library::unknown;
}

std::string_view library_name(Library library) {
    constexpr std::array names{
        "",         "Java",    "Kafka Streams", "librdkafka", "kafka-python", "kafka-python < 2.2",
        "aiokafka", "KafkaJS", "kafka-go",      "Sarama",     "franz-go"};
    return names.at(static_cast<std::size_t>(library));
}

bool has_setting(Library library, Setting setting) {
    return spelling_in(library, setting) != unsupported;
}

Text spell(Library library, Setting setting) {
    const std::string_view standard = spelling_in(Library::java, setting);
    if (library == Library::franz_go && setting == Setting::idempotence)
        return Text("%1 (remove %2 in %3)", standard, "kgo.DisableIdempotentWrite()", library_name(library));

    const std::string_view own = spelling_in(library, setting);
    if (own == standard || own == unsupported) return Text::verbatim(standard);
    return Text("%1 (%2 in %3)", standard, own, library_name(library));
}

} // namespace scenarios::judging
