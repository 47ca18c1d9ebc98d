#include "fuzz/client_fuzz.h"

#include "kafka/client/admin/acls.h"
#include "kafka/client/admin/groups.h"
#include "kafka/client/admin/quotas.h"
#include "kafka/client/admin/transactions.h"
#include "kafka/client/admin/users.h"
#include "kafka/client/scan/record_time.h"
#include "kafka/client/scan/scan_profile.h"
#include "kafka/client/waiting_client.h"
#include "kafka/records/builder.h"
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/list_offsets.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/registry.h"
#include "kafka/wire/sampler.h"
#include "kafka/wire/visitor.h"
#include "serde/decoder.h"
#include "support/scripted_broker.h"

#include <algorithm>

namespace fuzz {
namespace {

using test_support::ScriptedBroker;

constexpr std::int32_t topic_partitions = 3;
constexpr std::int64_t records_per_partition = 6;
constexpr int max_requests_per_operation = 2000;

/// Clears the error codes, and with a chance of one in `rarity` replaces a field by an edge case.
class FieldMutator final : public wire::Visitor {
public:
    FieldMutator(std::int16_t version, base::Rng& rng, std::uint64_t rarity)
        : Visitor(version, true), rng_(rng), rarity_(rarity) {}

    void visit(const char*, bool& v, const wire::FieldSpec&) override { v = v != strikes(); }
    void visit(const char*, std::int8_t& v, const wire::FieldSpec&) override { mutate_number(v); }
    void visit(const char* name, std::int16_t& v, const wire::FieldSpec&) override {
        if (!std::string_view(name).ends_with("error_code")) return mutate_number(v);
        v = static_cast<std::int16_t>(strikes() ? rng_.below(20) : 0);
    }
    void visit(const char*, std::uint16_t& v, const wire::FieldSpec&) override { mutate_number(v); }
    void visit(const char* name, std::int32_t& v, const wire::FieldSpec&) override {
        if (std::string_view(name) != "port") return mutate_number(v);
        if (strikes()) v = 0; // The client must not be sent to another program's port.
    }
    void visit(const char*, std::uint32_t& v, const wire::FieldSpec&) override { mutate_number(v); }
    void visit(const char*, std::int64_t& v, const wire::FieldSpec&) override { mutate_number(v); }
    void visit(const char*, double&, const wire::FieldSpec&) override {}
    void visit(const char*, base::Uuid&, const wire::FieldSpec&) override {}
    void visit(const char*, std::string& v, const wire::FieldSpec&) override {
        if (strikes()) v.assign(rng_.below(2) * wire::max_string_size, '\x1b');
    }
    void visit(const char* name, std::optional<std::string>& v, const wire::FieldSpec& spec) override {
        if (v) visit(name, *v, spec);
    }
    void visit(const char*, std::vector<base::Byte>&, const wire::FieldSpec&) override {}
    void visit(const char*, std::optional<std::vector<base::Byte>>&, const wire::FieldSpec&) override {}
    void visit(const char*, wire::Records& v, const wire::FieldSpec&) override {
        if (v.parts.empty() || v.parts[0].size() < records::header_size || !strikes()) return;
        std::vector<base::Byte> batch(v.parts[0].bytes().begin(), v.parts[0].bytes().end());
        std::int64_t base_offset = base::load_be<std::int64_t>(batch.data());
        mutate_number(base_offset);
        base::store_be(batch.data(), base_offset);
        batch[rng_.below(batch.size())] = static_cast<base::Byte>(rng_.next());
        records::write_crc(batch);
        v.parts[0] = base::Buffer::of(std::move(batch));
    }
    void visit(const char*, wire::Struct& v, const wire::FieldSpec&) override { v.fields(*this); }
    void visit(const char*, wire::StructRef&, const wire::FieldSpec&) override {}
    void visit(const char*, wire::ArrayRef& v, const wire::FieldSpec&) override {
        if (strikes()) v.start(0);
        for (std::size_t i = 0; i < v.size(); ++i) v.visit_at(i, *this);
        if (!v.is_null() && strikes()) v.visit_new(*this);
    }

private:
    bool strikes() { return rarity_ > 0 && rng_.chance(1, rarity_); }
    template <class T>
    void mutate_number(T& v) {
        constexpr T max = std::numeric_limits<T>::max();
        constexpr T edges[] = {0,
                               1,
                               2,
                               100,
                               static_cast<T>(-1),
                               static_cast<T>(-2),
                               max,
                               max / 4096,
                               std::numeric_limits<T>::min()};

        if (strikes()) v = edges[rng_.below(std::size(edges))];
    }

    base::Rng& rng_;
    std::uint64_t rarity_;
};

void fill_fetch_response(const wire::FetchRequest& request, wire::FetchResponse& response) {
    for (const auto& wanted : request.topics) {
        auto& topic = response.responses.emplace_back();
        topic.topic = wanted.topic;

        for (const auto& partition : wanted.partitions) {
            auto& data = topic.partitions.emplace_back();
            data.partition_index = partition.partition;
            data.high_watermark = data.last_stable_offset = records_per_partition;
            if (partition.fetch_offset >= records_per_partition) continue;

            records::BatchOptions options;
            options.codec = static_cast<records::Codec>(static_cast<std::uint32_t>(partition.partition) % 5U);
            records::BatchBuilder builder(options);
            for (std::int64_t i = 0; i < records_per_partition; ++i)
                builder.add(1000 + i, std::nullopt, base::as_bytes("value"));
            data.records = wire::Records::of(std::move(builder).build());
        }
    }
}

/// Answers the requests that routing and scans depend on correctly, and all others with random content.
class HostileBroker {
public:
    HostileBroker() {
        for (const wire::MessageType& type : wire::message_types()) {
            if (type.kind != wire::MessageKind::request) continue;
            if (type.api->key != wire::ApiVersionsRequest::api.key) apis_.push_back(type.api);
            broker_.on(*type.api, [this](ScriptedBroker::Call call) { respond(std::move(call)); });
        }
    }
    const net::Endpoint& endpoint() const { return broker_.endpoint(); }
    void follow(base::Bytes script) {
        broker_.loop().run([&] {
            script_.assign(script.rbegin(), script.rend());
            requests_ = 0;
        });
    }

private:
    std::uint8_t next_choice() {
        if (script_.empty()) return 0;
        const base::Byte choice = script_.back();
        script_.pop_back();
        return choice;
    }

    void fill_metadata(wire::MetadataResponse& response) const {
        auto& node = response.brokers.emplace_back();
        node.host = endpoint().host;
        node.port = endpoint().port;
        auto& topic = response.topics.emplace_back();
        topic.name = "t";
        for (std::int32_t i = 0; i < topic_partitions; ++i)
            topic.partitions.emplace_back().partition_index = i;
    }

    void fill(const ScriptedBroker::Call& call, wire::Message& response, base::Rng& rng) const {
        const std::int16_t key = response.info().key;
        if (key == wire::MetadataRequest::api.key) {
            fill_metadata(static_cast<wire::MetadataResponse&>(response));
        } else if (key == wire::FetchRequest::api.key) {
            fill_fetch_response(call.body<wire::FetchRequest>(), static_cast<wire::FetchResponse&>(response));
        } else if (key == wire::ApiVersionsRequest::api.key) {
            // An empty list allows every version.
            if (rng.chance(1, 2)) return;

            for (const wire::Api* api : apis_) {
                auto& entry = static_cast<wire::ApiVersionsResponse&>(response).api_keys.emplace_back();
                entry.api_key = api->key;
                entry.max_version = api->versions.max;
            }
        } else if (key == wire::FindCoordinatorRequest::api.key) {
            static_cast<wire::FindCoordinatorResponse&>(response).host = endpoint().host;
            static_cast<wire::FindCoordinatorResponse&>(response).port = endpoint().port;
        } else if (key == wire::ListOffsetsRequest::api.key) {
            const auto request = call.body<wire::ListOffsetsRequest>();
            auto& topic = static_cast<wire::ListOffsetsResponse&>(response).topics.emplace_back();
            topic.name = request.topics.at(0).name;

            for (const auto& wanted : request.topics.at(0).partitions) {
                auto& entry = topic.partitions.emplace_back();
                entry.partition_index = wanted.partition_index;
                entry.offset = wanted.timestamp == client::latest ? records_per_partition : 0;
                entry.timestamp = 1000;
            }
        } else {
            wire::sample(response, call.version(), rng);
        }
    }

    void respond(ScriptedBroker::Call call) {
        RIPARIUM_ASSERT(++requests_ < max_requests_per_operation,
                        "the client does not send requests in a loop");

        const std::uint8_t strength = next_choice();
        base::Rng rng(next_choice() * 256U + strength);

        const auto response = wire::make_response(call.request.header.request_api_key);
        fill(call, *response, rng);
        FieldMutator mutator(call.version(), rng, strength == 0 ? 0 : 2U + strength % 16U);
        response->fields(mutator);

        std::vector<base::Byte> bytes;
        for (const base::Buffer& part :
             wire::encode_response(call.request.header.correlation_id, *response, call.version()))
            bytes.insert(bytes.end(), part.bytes().begin(), part.bytes().end());

        constexpr std::uint8_t damage_bytes_from = 240;
        if (strength >= damage_bytes_from && response->info().key != wire::MetadataRequest::api.key &&
            response->info().key != wire::FindCoordinatorRequest::api.key) // Those have addresses.
            bytes[rng.below(bytes.size())] = static_cast<base::Byte>(rng.next());

        call.exchange.respond({base::Buffer::of(std::move(bytes))});
    }

    std::vector<const wire::Api*> apis_;
    std::vector<base::Byte> script_; // Reversed.
    int requests_ = 0;
    ScriptedBroker broker_; // Last, because its thread uses the other members.
};

bool is_metadata_consistent(const base::Result<client::Metadata>& metadata) {
    if (!metadata) return false;

    for (const client::Topic& topic : metadata->topics) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            RIPARIUM_ASSERT(topic.partitions[i].index == static_cast<std::int32_t>(i),
                            "partitions are numbered from 0");
        }
    }

    for (const client::Node& node : metadata->nodes) {
        RIPARIUM_ASSERT(node.id >= 0 && std::ranges::count(metadata->nodes, node.id, &client::Node::id) == 1,
                        "brokers have distinct IDs");
    }

    return true;
}

bool profile_succeeds(client::WaitingClient& client) {
    client::ScanQuery query;
    query.topic = "t";
    query.start = client::ScanQuery::Start::oldest;
    query.sample_records = 3;
    query.profile = client::ScanProfile::create({.wants_fields = true}, query, {}, {}).value();

    client.scan(query, [](const client::ScanPage&) { return true; });
    const auto result = query.profile->take_result();
    return result && result->matches > 0;
}

bool scan_succeeds(client::WaitingClient& client, client::ScanQuery::Start start,
                   client::ScanQuery::Order order) {
    client::ScanQuery query;
    query.topic = "t";
    query.start = start;
    query.order = order;
    query.limit = 4;
    query.mark_aborted = true;

    std::size_t found = 0;
    client.scan(query, [&](const client::ScanPage& page) {
        found += page.records.size();
        return true;
    });
    return found > 0;
}

bool run_admin_operation(client::WaitingClient& client, int operation) {
    client::PartitionErrors unchecked;

    switch (operation) {
    case 0:
        return client.wait(client->describe_topic_config("t")).has_value();
    case 1:
        return client.wait(client->delete_records("t", 1, 2)).has_value();
    case 2:
        return client.wait(client->delete_topic("t")).has_value();
    case 3:
        return client.wait(client::list_groups(*client)).has_value();
    case 4:
        return client.wait(client::describe_group(*client, "g")).has_value();
    case 5:
        return client.wait(client::group_offsets(*client, "g")).has_value();
    case 6:
        return client.wait(client::describe_acls(*client, {})).has_value();
    case 7:
        return client.wait(client::delete_acls(*client, {})).has_value();
    case 8:
        return client.wait(client::describe_quotas(*client)).has_value();
    case 9:
        return client.wait(client::describe_users(*client)).has_value();
    case 10:
        return client.wait(client::list_transactions(*client)).has_value();
    case 11:
        return client.wait(client::unstable_partitions(*client, unchecked)).has_value();
    default:
        return client.wait(client::open_producers(*client, {{"t", 0}}, unchecked)).has_value();
    }
}

bool run_client_operation(client::WaitingClient& client, int operation) {
    using Start = client::ScanQuery::Start;
    using Order = client::ScanQuery::Order;

    client::ProducerRecord record;
    record.topic = "t";

    switch (operation) {
    case 0:
        return is_metadata_consistent(client.wait(client->metadata()));
    case 1:
        return client.wait(client->list_offsets("t", {}, client::latest)).has_value();
    case 2:
        return scan_succeeds(client, Start::newest, Order::written);
    case 3:
        return scan_succeeds(client, Start::newest, Order::time);
    case 4:
        return scan_succeeds(client, Start::oldest, Order::written);
    case 5:
        return scan_succeeds(client, Start::oldest, Order::time);
    case 6:
        return scan_succeeds(client, Start::time, Order::written);
    case 7:
        return profile_succeeds(client);
    case 8:
        return !client.wait(client::read_timestamps(*client, {client::RecordPlace({"t", 1}, 2)})).empty();
    case 9:
        record.key.emplace(1);
        [[fallthrough]];
    case 10:
        return client.wait(client->produce_one(record)).has_value();
    default:
        return run_admin_operation(client, operation - 11);
    }
}

} // namespace

bool talk_to_any_broker(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t max_script_bytes = 64;
    if (size == 0) return false;

    static HostileBroker* const broker = new HostileBroker; // Its thread must not be joined during exit.
    broker->follow({data + 1, std::min(size - 1, max_script_bytes)});

    client::ClusterOptions options;
    options.bootstrap = {broker->endpoint()};
    options.operation_timeout = options.missing_topic_timeout = std::chrono::milliseconds(4);
    options.retry_pause = std::chrono::microseconds(200);

    client::WaitingClient client(std::move(options));
    return run_client_operation(client, data[0] % client_operation_count);
}

} // namespace fuzz
