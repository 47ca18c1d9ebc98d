#include "kafka/transactions/transaction.h"

#include "kafka/wire/codec.h"
#include "kafka/wire/messages/transaction_log.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace transactions {
namespace {

using base::Byte;
using base::Bytes;
using base::Error;
using base::Result;
using kafka::ErrorCode;

constexpr std::int16_t key_version = 0;
constexpr std::int16_t value_version = 1;
constexpr std::array<std::string_view, 8> state_names{"Empty",        "Ongoing",          "PrepareCommit",
                                                      "PrepareAbort", "CompleteCommit",   "CompleteAbort",
                                                      "Dead",         "PrepareEpochFence"};

/// Keys and values begin with their version.
std::vector<Byte> versioned(const wire::Message& message, std::int16_t version) {
    std::vector<Byte> bytes(2);
    base::store_be(bytes.data(), version);
    for (const base::Buffer& part : wire::encode(message, version))
        bytes.insert(bytes.end(), part.data(), part.data() + part.size());
    return bytes;
}

Result<> read_versioned(Bytes bytes, std::int16_t version, wire::Message& message) {
    const auto decoded = wire::decode(base::Buffer::copy_of(bytes.subspan(2)), version, message);
    if (!decoded) return Error(ErrorCode::corrupt_message, decoded.error().detail);
    return {};
}

} // namespace

std::string_view name(State state) {
    return state_names.at(static_cast<std::size_t>(state));
}

std::optional<State> state_named(std::string_view name) {
    const auto found = std::ranges::find(state_names, name);
    if (found == state_names.end()) return std::nullopt;
    return static_cast<State>(found - state_names.begin());
}

std::vector<Byte> encode_key(const std::string& transactional_id) {
    wire::TransactionLogKey key;
    key.transactional_id = transactional_id;
    return versioned(key, key_version);
}

std::vector<Byte> encode_value(const Transaction& transaction) {
    wire::TransactionLogValue value;
    value.producer_id = transaction.producer_id.value;
    value.previous_producer_id = transaction.previous_producer_id.value;
    value.next_producer_id = transaction.next_producer_id.value;
    value.producer_epoch = transaction.producer_epoch;
    value.transaction_timeout_ms = transaction.timeout_ms;
    value.transaction_status = static_cast<std::int8_t>(transaction.state);
    value.transaction_last_update_timestamp_ms = transaction.updated;
    value.transaction_start_timestamp_ms = transaction.started;
    value.client_transaction_version = transaction.client_version;

    // Partitions stay null, as in Kafka.
    if (transaction.state == State::empty) return versioned(value, value_version);

    auto& topics = value.transaction_partitions.emplace();
    for (const auto& [topic, partition] : transaction.partitions) {
        if (topics.empty() || topics.back().topic != topic) topics.emplace_back().topic = topic;
        topics.back().partition_ids.push_back(partition);
    }
    return versioned(value, value_version);
}

Result<std::optional<std::string>> decode_key(Bytes bytes) {
    if (bytes.size() < 2) return Error(ErrorCode::corrupt_message, "the transaction key has no version");
    if (base::load_be<std::int16_t>(bytes.data()) != key_version) return std::optional<std::string>();
    wire::TransactionLogKey key;
    if (const auto read = read_versioned(bytes, key_version, key); !read) return read.error();
    return std::optional<std::string>(std::move(key.transactional_id));
}

Result<Transaction> decode_value(Bytes bytes) {
    if (bytes.size() < 2) return Error(ErrorCode::corrupt_message, "the transaction record has no version");

    const auto version = base::load_be<std::int16_t>(bytes.data());
    if (!wire::TransactionLogValue::api.versions.contain(version)) {
        return Error(ErrorCode::corrupt_message,
                     fmt::format("unknown transaction record version {}", version));
    }

    wire::TransactionLogValue value;
    if (const auto read = read_versioned(bytes, version, value); !read) return read.error();
    if (value.transaction_status < 0 || value.transaction_status >= std::ssize(state_names)) {
        return Error(ErrorCode::corrupt_message,
                     fmt::format("unknown transaction state {}", value.transaction_status));
    }

    Transaction transaction;
    transaction.producer_id = base::ProducerId(value.producer_id);
    transaction.previous_producer_id = base::ProducerId(value.previous_producer_id);
    transaction.next_producer_id = base::ProducerId(value.next_producer_id);
    transaction.producer_epoch = value.producer_epoch;
    transaction.timeout_ms = value.transaction_timeout_ms;
    transaction.state = static_cast<State>(value.transaction_status);
    transaction.updated = value.transaction_last_update_timestamp_ms;
    transaction.started = value.transaction_start_timestamp_ms;
    transaction.client_version = value.client_transaction_version;

    if (value.transaction_partitions) {
        for (const auto& topic : *value.transaction_partitions) {
            for (const std::int32_t partition : topic.partition_ids)
                transaction.partitions.emplace(topic.topic, partition);
        }
    }
    return transaction;
}

} // namespace transactions
