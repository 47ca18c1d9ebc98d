// ObjectStore calls with strings, and a keyring for EncryptingStore.
#pragma once

#include "kafka/remote_storage/stores/encrypting_store.h"
#include "kafka/remote_storage/stores/store_helpers.h"

namespace stores_test {

using namespace remote_storage;
using kafka::ErrorCode;

inline base::Result<> put(ObjectStore& store, const std::string& key, std::string_view text,
                          std::stop_token stop = {}) {
    return store.put(key, memory_source(base::as_bytes(text)), stop);
}

inline base::Result<std::string> get(ObjectStore& store, const std::string& key, std::uint64_t at = 0,
                                     std::size_t size = 100, std::stop_token stop = {}) {
    auto bytes = base::Buffer::uninitialised(size);
    const auto got = store.read(key, bytes.writable(), at, stop);
    if (!got) return got.error();
    return std::string(base::as_text(bytes.bytes().first(*got)));
}

/// Returns "KEY:SIZE " for each object.
inline std::string listing(ObjectStore& store, const std::string& prefix = {}) {
    const auto objects = store.list(prefix, {});
    std::string text;
    for (const ObjectInfo& object : objects.value())
        text += object.key + ':' + std::to_string(object.size) + ' ';
    return text;
}

/// Succeeds if `result` has the expected error. Otherwise it says what happened, for QVERIFY to print.
template <class T>
base::Result<> fails(const base::Result<T>& result, std::string_view words,
                     ErrorCode code = ErrorCode::kafka_storage_error) {
    if (result) return base::Error(base::ErrorCategory::other, "The call succeeded.");

    const base::Error error = result.error();
    if (error.code != code || error.detail.find(words) == std::string::npos) return error;
    return {};
}

/// Text in which no range repeats.
inline std::string counting_text(std::size_t size) {
    std::string text;
    while (text.size() < size) text += "position " + std::to_string(text.size()) + ' ';
    return text.substr(0, size);
}

struct TestKeys {
    DataKeys data_keys() {
        return {[this] { return std::pair(ring.current(), *ring.key(ring.current())); },
                [this](std::uint32_t id) { return ring.key(id); }};
    }
    crypto::Keyring ring{crypto::SecretKey::random(), 0};
};

} // namespace stores_test
