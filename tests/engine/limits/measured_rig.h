#pragma once
// One broker and its controller, with a measurement of what a request costs their event loop.

#include "kafka/wire/codec.h"
#include "support/node_rig.h"
#include "support/resource_usage.h"
#include "support/test_program.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>

namespace test_support {

struct RequestCost {
    double cpu_ms = 0;          ///< CPU time of the event loop.
    double longest_turn_ms = 0; ///< The longest CPU time during which no other client was served.
    std::int64_t memory_mb = 0;
    std::vector<base::Buffer> responses; ///< The first 64 KB of each response that arrived.

    /// Empty when the request kept the limits of decision 0051. A request that has only `share` of the
    /// largest accepted size gets that share of the limits, plus an allowance for time slices and buffers.
    std::string violation(double share = 1) const {
        if (!resource_usage_is_meaningful) return {};
        if (longest_turn_ms > 25 + 225 * share)
            return fmt::format("other clients waited {:.0f} ms", longest_turn_ms);
        if (static_cast<double>(memory_mb) > 8 + 248 * share) return fmt::format("it took {} MB", memory_mb);
        return {};
    }
};

/// Encodes a request with its length prefix.
inline std::vector<base::Byte> frame_of(const wire::Message& request, std::int16_t version) {
    const base::Buffers parts = wire::encode_request(1, "limits", request, version);
    std::vector<base::Byte> frame(sizeof(std::int32_t));
    base::store_be(frame.data(), static_cast<std::int32_t>(base::total_size(parts)));
    for (const base::Buffer& part : parts) frame.insert(frame.end(), part.data(), part.data() + part.size());
    return frame;
}

class RequestCostFixture : public NodeFixture {
public:
    explicit RequestCostFixture(Settings settings = {})
        : NodeFixture(1, for_one_broker(std::move(settings))) {}

    void create_topic(const std::string& name, std::int32_t partitions) {
        QTRY_VERIFY(ready());
        client::NewTopic topic;
        topic.name = name;
        topic.partitions = partitions;
        topic.replication_factor = 1;
        QVERIFY(run(client().create_topic(topic)));
        QTRY_COMPARE(leader(name, partitions - 1), 1);
    }

    /// Sends `frames` on a new connection and waits for `count` responses.
    RequestCost measure(const std::vector<base::Byte>& frames, std::size_t count = 1, std::int32_t node = 1) {
        RequestCost cost;
        const PeakMemory memory;
        std::optional<net::Timer> timer;
        double start = 0, last = 0;

        const auto sample = [&] {
            const double now = thread_cpu_ms();
            cost.longest_turn_ms = std::max(cost.longest_turn_ms, now - std::exchange(last, now));
        };

        // A timer runs exactly when another client's request would be served.
        const std::function<void()> tick = [&] {
            sample();
            timer->set_after(std::chrono::milliseconds(5), tick);
        };

        loop().run([&] {
            start = last = thread_cpu_ms();
            timer.emplace(loop());
            tick();
        });

        cost.responses = exchange(frames, count, node);
        loop().run([&] {
            sample();
            cost.cpu_ms = last - start;
            timer.reset();
        });

        cost.memory_mb = memory.growth_mb();
        return cost;
    }

private:
    static Settings for_one_broker(Settings settings) {
        for (const char* key :
             {"min.insync.replicas", "offsets.topic.replication.factor", "offsets.topic.num.partitions",
              "transaction.state.log.replication.factor", "transaction.state.log.min.isr",
              "transaction.state.log.num.partitions", "share.coordinator.state.topic.replication.factor",
              "share.coordinator.state.topic.min.isr", "share.coordinator.state.topic.num.partitions"})
            settings.try_emplace(key, "1");

        settings.try_emplace("group.initial.rebalance.delay.ms", "0");
        settings.try_emplace("auto.create.topics.enable", "false");
        return settings;
    }

    std::vector<base::Buffer> exchange(const std::vector<base::Byte>& frames, std::size_t count,
                                       std::int32_t node) {
        namespace asio = boost::asio;
        constexpr std::size_t kept = 64 << 10;

        asio::ip::tcp::socket socket(client_context());
        const net::Endpoint to =
            node == controller_id ? config(1).controllers.at(0).endpoint : endpoint(node);
        socket.connect({asio::ip::make_address(to.host), to.port});

        boost::system::error_code error;
        asio::write(socket, asio::buffer(frames), error);

        std::vector<base::Buffer> responses;
        std::vector<base::Byte> skipped(kept);
        for (base::Byte length[4];
             responses.size() < count && asio::read(socket, asio::buffer(length), error) == 4;) {
            std::size_t left = base::load_be<std::uint32_t>(length);
            std::vector<base::Byte> head(std::min(left, kept));
            left -= asio::read(socket, asio::buffer(head), error);
            while (left > 0 && !error) left -= asio::read(socket, asio::buffer(skipped, left), error);
            if (error) break;
            responses.push_back(base::Buffer::of(std::move(head)));
        }

        return responses;
    }
};

} // namespace test_support
