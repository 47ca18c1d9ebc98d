#pragma once
// FaultStore makes another store slow or unavailable. Threads and errors: see ObjectStore.

#include "base/clock.h"
#include "kafka/remote_storage/object_store.h"

#include <condition_variable>
#include <mutex>

namespace remote_storage {

/// The default value means no fault.
struct StoreFault {
    bool unavailable = false; ///< Every call fails at once, and so do uploads in progress.
    base::Duration delay{};   ///< Added to each call.
    bool operator==(const StoreFault&) const = default;
};

class FaultStore final : public ObjectStore {
public:
    explicit FaultStore(std::shared_ptr<ObjectStore> underlying) : underlying_(std::move(underlying)) {}

    /// Replaces the fault, also for the calls that are waiting. Any thread; it does not block.
    void set_fault(StoreFault fault);

    base::Result<> put(const std::string& key, const ObjectSource& source, std::stop_token stop) override;
    base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                   std::stop_token stop) override;
    base::Result<std::vector<ObjectInfo>> list(const std::string& prefix, std::stop_token stop) override;
    base::Result<> remove(const std::string& key, std::stop_token stop) override;
    std::string location(const std::string& key) const override { return underlying_->location(key); }

private:
    base::Result<> apply_fault(const std::string& key, const std::stop_token& stop);
    base::Result<> check_available(const std::string& key);

    const std::shared_ptr<ObjectStore> underlying_;
    std::mutex mutex_;
    std::condition_variable_any changed_;
    StoreFault fault_;
};

} // namespace remote_storage
