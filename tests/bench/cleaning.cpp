#include "bench/cleaning.h"

#include "bench/clients.h"
#include "bench/process.h"

#include <chrono>
#include <filesystem>
#include <random>
#include <thread>

namespace bench {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t value_size = 200;
constexpr std::size_t record_size = 220; ///< Approximate size in the log.

/// Replaces all configuration overrides of a resource.
void configure(const Client& client, rd_kafka_ResourceType_t type, const std::string& name,
               const Settings& settings) {
    rd_kafka_ConfigResource_t* resource = rd_kafka_ConfigResource_new(type, name.c_str());
    for (const auto& [key, value] : settings)
        rd_kafka_ConfigResource_set_config(resource, key, value.c_str());
    rd_kafka_queue_t* queue = rd_kafka_queue_new(client.get());
    rd_kafka_AlterConfigs(client.get(), &resource, 1, nullptr, queue);
    finish(queue, "alter configs");
    rd_kafka_ConfigResource_destroy(resource);
}

void fill(const Client& producer, const std::string& topic_name, std::size_t count) {
    const Topic topic = make_topic(producer, topic_name);
    std::string value(value_size, 'c');
    std::mt19937_64 random(1);

    for (std::size_t i = 0; i < count; ++i) {
        const std::uint64_t key = random() % (count / 2);
        while (rd_kafka_produce(topic.get(), 0, RD_KAFKA_MSG_F_COPY, value.data(), value.size(), &key,
                                sizeof key, nullptr) != 0) {
            if (rd_kafka_last_error() != RD_KAFKA_RESP_ERR__QUEUE_FULL)
                give_up("produce", rd_kafka_err2str(rd_kafka_last_error()));
            rd_kafka_poll(producer.get(), 5);
        }
    }

    if (rd_kafka_flush(producer.get(), 60'000) != RD_KAFKA_RESP_ERR_NO_ERROR)
        give_up("produce", "not flushed");
}

/// The folder of the partition's one replica.
fs::path partition_folder(const std::string& folder, const std::string& topic) {
    for (const auto& entry : fs::recursive_directory_iterator(folder))
        if (entry.is_directory() && entry.path().filename() == topic + "-0") return entry.path();
    give_up("compact", "the partition has no folder");
}

/// The total size of the segments. Those being written or deleted have other extensions.
std::uintmax_t size_of(const fs::path& home) {
    std::uintmax_t sum = 0;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(home, error)) {
        if (entry.path().extension() == ".log")
            if (const auto size = entry.file_size(error); !error) sum += size;
    }
    return sum;
}

} // namespace

Rate compact(const std::string& bootstrap, const std::string& topic, const std::string& folder,
             std::size_t bytes) {
    const Client client =
        make_client(RD_KAFKA_PRODUCER, bootstrap, {{"linger.ms", "5"}, {"batch.num.messages", "1000"}}, {});
    for (const char* broker : {"1", "2", "3"})
        configure(client, RD_KAFKA_RESOURCE_BROKER, broker, {{"log.cleaner.backoff.ms", "50"}});

    const std::string segments = std::to_string(16 << 20);
    create_topic(bootstrap, topic, 1, 1);
    configure(client, RD_KAFKA_RESOURCE_TOPIC, topic, {{"segment.bytes", segments}});
    fill(client, topic, bytes / record_size);

    const fs::path home = partition_folder(folder, topic);
    const std::uintmax_t before = size_of(home);
    const double start = now();
    configure(
        client, RD_KAFKA_RESOURCE_TOPIC, topic,
        {{"cleanup.policy", "compact"}, {"segment.bytes", segments}, {"min.cleanable.dirty.ratio", "0.01"}});

    double changed = start;
    constexpr double enough = 3; // Seconds without change, once a quarter has been removed.
    for (std::uintmax_t size = before; size > before * 3 / 4 || now() < changed + enough;) {
        if (now() > start + 300) give_up("compact", "not done after five minutes");
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        if (const std::uintmax_t present = size_of(home); present != size) {
            size = present;
            changed = now();
        }
    }

    return {changed - start, static_cast<double>(bytes / record_size), static_cast<double>(before)};
}

} // namespace bench
