#pragma once
// EncryptingStore encrypts the objects of another store in the format of crypto::SealedBlocks, which allows
// ranged reads. An object that is unencrypted, modified or was written under another object key gives
// CORRUPT_MESSAGE. One that was cut between two pages only looks shorter, so callers must know its size.
// Sizes are those of the plaintext. Threads and errors: see ObjectStore. Source: decision 0103.

#include "io/crypto/keyring.h"
#include "kafka/remote_storage/object_store.h"

#include <map>
#include <mutex>

namespace remote_storage {

/// Thread-safe access to a keyring. It is used for every call, so that key changes apply at once.
struct DataKeys {
    using Key = std::shared_ptr<const crypto::SecretKey>;
    std::function<std::pair<std::uint32_t, Key>()> current;
    std::function<base::Result<Key>(std::uint32_t id)> find;
};

class EncryptingStore final : public ObjectStore {
public:
    EncryptingStore(std::shared_ptr<ObjectStore> underlying, DataKeys keys)
        : underlying_(std::move(underlying)), keys_(std::move(keys)) {}

    base::Result<> put(const std::string& key, const ObjectSource& source, std::stop_token stop) override;
    base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                   std::stop_token stop) override;
    base::Result<std::vector<ObjectInfo>> list(const std::string& prefix, std::stop_token stop) override;
    base::Result<> remove(const std::string& key, std::stop_token stop) override;
    std::string location(const std::string& key) const override { return underlying_->location(key); }

private:
    using Header = std::vector<base::Byte>;
    Header cached_header(const std::string& key);
    void cache_header(const std::string& key, Header header);
    /// `pages` starts with the page that contains position `at`.
    base::Result<std::size_t> decrypt(const std::string& key, base::Bytes header, base::Bytes pages,
                                      std::span<base::Byte> into, std::uint64_t at) const;

    const std::shared_ptr<ObjectStore> underlying_;
    const DataKeys keys_;
    std::mutex mutex_;
    std::map<std::string, Header> headers_; ///< Saves a second request for most reads. It may be stale.
};

} // namespace remote_storage
