#pragma once
// RAII wrappers and helpers for the librdkafka clients of the benchmarks.

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <librdkafka/rdkafka.h>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace bench {

[[noreturn]] inline void give_up(const char* what, const char* why) {
    std::fprintf(stderr, "%s: %s\n", what, why);
    std::exit(1);
}

using Settings = std::vector<std::pair<const char*, std::string>>;

struct Destroy {
    void operator()(rd_kafka_t* client) const { rd_kafka_destroy(client); }
    void operator()(rd_kafka_topic_t* topic) const { rd_kafka_topic_destroy(topic); }
};
using Client = std::unique_ptr<rd_kafka_t, Destroy>;
using Topic = std::unique_ptr<rd_kafka_topic_t, Destroy>;

/// Settings for clients that must notice cluster changes immediately.
inline const Settings eager{{"reconnect.backoff.ms", "10"},
                            {"reconnect.backoff.max.ms", "100"},
                            {"retry.backoff.ms", "10"},
                            {"topic.metadata.refresh.fast.interval.ms", "10"},
                            {"topic.metadata.refresh.sparse", "true"},
                            {"log_level", "0"}};

/// `callbacks`, if set, installs callbacks in the configuration.
inline Client make_client(rd_kafka_type_t type, const std::string& bootstrap, Settings settings,
                          const std::function<void(rd_kafka_conf_t*)>& callbacks) {
    char error[512];

    rd_kafka_conf_t* conf = rd_kafka_conf_new();
    settings.emplace_back("bootstrap.servers", bootstrap);
    for (const auto& [name, value] : settings) {
        if (rd_kafka_conf_set(conf, name, value.c_str(), error, sizeof error) != RD_KAFKA_CONF_OK)
            give_up(name, error);
    }
    if (callbacks) callbacks(conf);

    rd_kafka_t* client = rd_kafka_new(type, conf, error, sizeof error);
    if (client == nullptr) give_up("librdkafka", error);
    return Client(client);
}

inline Topic make_topic(const Client& client, const std::string& name) {
    return Topic(rd_kafka_topic_new(client.get(), name.c_str(), nullptr));
}

/// Waits for the response to an admin request on `queue`, then destroys the queue.
inline void finish(rd_kafka_queue_t* queue, const char* what) {
    rd_kafka_event_t* event = rd_kafka_queue_poll(queue, 20'000);
    if (event == nullptr || rd_kafka_event_error(event) != RD_KAFKA_RESP_ERR_NO_ERROR)
        give_up(what, event == nullptr ? "no response" : rd_kafka_event_error_string(event));
    rd_kafka_event_destroy(event);
    rd_kafka_queue_destroy(queue);
}

} // namespace bench
