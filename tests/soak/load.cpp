#include "soak/load.h"

#include <atomic>
#include <cstdio>
#include <librdkafka/rdkafka.h>
#include <memory>
#include <poll.h>
#include <string_view>
#include <unistd.h>
#include <utility>
#include <vector>

namespace soak {
namespace {

constexpr auto topic_name = "soak-load";
constexpr int partitions = 6;
constexpr int per_turn = 8; ///< Records per 20 ms.
constexpr int turn_ms = 20;

struct Destroy {
    void operator()(rd_kafka_t* client) const { rd_kafka_destroy(client); }
    void operator()(rd_kafka_topic_partition_list_t* list) const {
        rd_kafka_topic_partition_list_destroy(list);
    }
};
using Client = std::unique_ptr<rd_kafka_t, Destroy>;
using Partitions = std::unique_ptr<rd_kafka_topic_partition_list_t, Destroy>;

long acknowledged = 0;

void on_delivery(rd_kafka_t*, const rd_kafka_message_t* message, void*) {
    if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR) ++acknowledged;
}

Client make(rd_kafka_type_t type, const std::string& bootstrap,
            const std::vector<std::pair<const char*, const char*>>& settings) {
    char error[512];
    rd_kafka_conf_t* conf = rd_kafka_conf_new();
    rd_kafka_conf_set(conf, "bootstrap.servers", bootstrap.c_str(), error, sizeof error);
    rd_kafka_conf_set(conf, "log_level", "0", error, sizeof error);
    for (const auto& [name, value] : settings) {
        if (rd_kafka_conf_set(conf, name, value, error, sizeof error) != RD_KAFKA_CONF_OK)
            std::fprintf(stderr, "%s: %s\n", name, error);
    }
    if (type == RD_KAFKA_PRODUCER) rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);

    return Client(rd_kafka_new(type, conf, error, sizeof error));
}

/// Retention is small so that an hour does not fill the disk. The topic may already exist.
void create_topic(rd_kafka_t* client) {
    char error[512];
    rd_kafka_NewTopic_t* made = rd_kafka_NewTopic_new(topic_name, partitions, -1, error, sizeof error);
    rd_kafka_NewTopic_set_config(made, "retention.bytes", "8388608");
    rd_kafka_NewTopic_set_config(made, "segment.bytes", "2097152");

    rd_kafka_queue_t* answers = rd_kafka_queue_new(client);
    rd_kafka_CreateTopics(client, &made, 1, nullptr, answers);
    if (rd_kafka_event_t* answer = rd_kafka_queue_poll(answers, 10'000)) rd_kafka_event_destroy(answer);

    rd_kafka_queue_destroy(answers);
    rd_kafka_NewTopic_destroy(made);
}

/// Waits up to `turn_ms` for standard input to close.
bool input_ended() {
    pollfd input{STDIN_FILENO, POLLIN, 0};
    char c = 0;
    return poll(&input, 1, turn_ms) > 0 && read(STDIN_FILENO, &c, 1) <= 0;
}

} // namespace

int load(const std::string& bootstrap) {
    const Client producer = make(RD_KAFKA_PRODUCER, bootstrap,
                                 {{"acks", "all"},
                                  {"linger.ms", "5"},
                                  {"message.timeout.ms", "30000"},
                                  {"queue.buffering.max.messages", "2000"}});
    const Client consumer =
        make(RD_KAFKA_CONSUMER, bootstrap, {{"group.id", "soak"}, {"enable.auto.commit", "false"}});
    if (!producer || !consumer) return 1;
    create_topic(producer.get());
    const Partitions assigned(rd_kafka_topic_partition_list_new(partitions));
    for (int p = 0; p < partitions; ++p)
        rd_kafka_topic_partition_list_add(assigned.get(), topic_name, p)->offset = RD_KAFKA_OFFSET_END;
    rd_kafka_assign(consumer.get(), assigned.get());

    const std::string value(1'000, 'v');
    long sent = 0, consumed = 0;
    for (long turn = 0; !input_ended(); ++turn) {
        for (int i = 0; i < per_turn; ++i, ++sent) {
            rd_kafka_producev(producer.get(), RD_KAFKA_V_TOPIC(topic_name),
                              RD_KAFKA_V_PARTITION(static_cast<int32_t>(sent % partitions)),
                              RD_KAFKA_V_VALUE(const_cast<char*>(value.data()), value.size()),
                              RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END);
        }
        rd_kafka_poll(producer.get(), 0);
        while (rd_kafka_message_t* record = rd_kafka_consumer_poll(consumer.get(), 0)) {
            consumed += record->err == RD_KAFKA_RESP_ERR_NO_ERROR ? 1 : 0;
            rd_kafka_message_destroy(record);
        }
        if (turn % 50 == 0) std::printf("%ld %ld\n", acknowledged, consumed);
        std::fflush(stdout);
    }
    rd_kafka_purge(producer.get(), RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
    return 0;
}

} // namespace soak
