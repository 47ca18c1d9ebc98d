#include "kafka/remote_storage/stores/fault_store.h"

#include "kafka/remote_storage/stores/store_helpers.h"

namespace remote_storage {

using base::Result;

void FaultStore::set_fault(StoreFault fault) {
    const std::lock_guard lock(mutex_);
    fault_ = fault;
    changed_.notify_all();
}

Result<> FaultStore::check_available(const std::string& key) {
    const std::lock_guard lock(mutex_);
    if (!fault_.unavailable) return {};
    return base::Error(kafka::ErrorCode::kafka_storage_error,
                       "The remote store is unavailable because of an injected fault: " + location(key));
}

Result<> FaultStore::apply_fault(const std::string& key, const std::stop_token& stop) {
    const auto start = std::chrono::steady_clock::now();
    std::unique_lock lock(mutex_);
    for (StoreFault seen; fault_ != seen && !fault_.unavailable;) {
        seen = fault_;
        changed_.wait_until(lock, stop, start + seen.delay, [&] { return fault_ != seen; });
    }
    lock.unlock();

    if (stop.stop_requested()) return cancellation_error(location(key));
    return check_available(key);
}

Result<> FaultStore::put(const std::string& key, const ObjectSource& source, std::stop_token stop) {
    if (auto passed = apply_fault(key, stop); !passed) return passed;
    const auto read_if_available = [&](std::span<base::Byte> into, std::uint64_t at) {
        const auto available = check_available(key);
        return available ? source.read(into, at) : available;
    };
    return underlying_->put(key, {source.size, read_if_available}, stop);
}

Result<std::size_t> FaultStore::read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                     std::stop_token stop) {
    if (const auto passed = apply_fault(key, stop); !passed) return passed.error();
    return underlying_->read(key, into, at, stop);
}

Result<std::vector<ObjectInfo>> FaultStore::list(const std::string& prefix, std::stop_token stop) {
    if (const auto passed = apply_fault(prefix, stop); !passed) return passed.error();
    return underlying_->list(prefix, stop);
}

Result<> FaultStore::remove(const std::string& key, std::stop_token stop) {
    if (auto passed = apply_fault(key, stop); !passed) return passed;
    return underlying_->remove(key, stop);
}

} // namespace remote_storage
