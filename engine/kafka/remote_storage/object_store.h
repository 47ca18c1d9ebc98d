#pragma once
// The interface of a remote store: immutable objects under keys, as in Amazon S3. A key is a relative path
// with "/" between its parts. Sizes and positions are bytes.
//
// Thread: any thread except an event loop, because every call blocks. Calls may run concurrently. A call
// fails promptly once its stop token is triggered.
// Errors: RESOURCE_NOT_FOUND if the store is reachable and lacks the object, CORRUPT_MESSAGE if the object
// fails an integrity check, and KAFKA_STORAGE_ERROR otherwise. The message names the object.

#include "base/bytes.h"
#include "base/result.h"

#include <functional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

namespace remote_storage {

/// The content of an object to upload.
struct ObjectSource {
    std::uint64_t size = 0;
    /// Fills all of `into` from position `at`. A store reads each range once, in order.
    std::function<base::Result<>(std::span<base::Byte> into, std::uint64_t at)> read;
};

struct ObjectInfo {
    std::string key;
    std::uint64_t size = 0;
};

class ObjectStore {
public:
    virtual ~ObjectStore() = default;

    /// Creates or replaces an object atomically, and returns once it is durable.
    virtual base::Result<> put(const std::string& key, const ObjectSource& source, std::stop_token stop) = 0;
    /// Reads into `into` from position `at`. The returned count is short only at the end of the object.
    virtual base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into,
                                           std::uint64_t at, std::stop_token stop) = 0;
    /// Lists the objects whose keys start with `prefix`, sorted by key.
    virtual base::Result<std::vector<ObjectInfo>> list(const std::string& prefix, std::stop_token stop) = 0;
    /// Removes an object and the remains of its interrupted uploads. Succeeds if it does not exist.
    virtual base::Result<> remove(const std::string& key, std::stop_token stop) = 0;
    /// The object's path or URL, for messages. It does not block.
    virtual std::string location(const std::string& key) const = 0;
};

} // namespace remote_storage
