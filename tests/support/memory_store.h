#pragma once
// An ObjectStore in memory. Wrap it in remote_storage::FaultStore to make it slow or unavailable. Any thread.

#include "kafka/remote_storage/stores/store_helpers.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>

namespace test {

class MemoryStore : public remote_storage::ObjectStore {
public:
    using Objects = std::map<std::string, std::vector<base::Byte>>;

    /// Returns a copy of all objects.
    Objects objects() const {
        const std::lock_guard lock(mutex_);
        return objects_;
    }
    /// Lets a test damage, add or remove objects.
    void change(const std::function<void(Objects&)>& edit) {
        const std::lock_guard lock(mutex_);
        edit(objects_);
    }

    base::Result<> put(const std::string& key, const remote_storage::ObjectSource& source,
                       std::stop_token stop) override {
        std::vector<base::Byte> content(source.size);
        if (!content.empty())
            if (auto filled = source.read(content, 0); !filled) return filled;
        if (auto valid = check(key, stop); !valid) return valid;
        change([&](Objects& all) { all[key] = std::move(content); });
        return {};
    }
    base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                   std::stop_token stop) override {
        if (const auto valid = check(key, stop); !valid) return valid.error();

        ++reads;
        const std::lock_guard lock(mutex_);
        const auto found = objects_.find(key);
        if (found == objects_.end())
            return base::Error(kafka::ErrorCode::resource_not_found, location(key) + " does not exist");

        const base::Bytes rest =
            base::Bytes(found->second).subspan(std::min<std::uint64_t>(at, found->second.size()));
        const std::size_t count = std::min(rest.size(), into.size());
        std::copy_n(rest.data(), count, into.data());
        return count;
    }
    base::Result<std::vector<remote_storage::ObjectInfo>> list(const std::string& prefix,
                                                               std::stop_token stop) override {
        if (stop.stop_requested()) return remote_storage::cancellation_error(location(prefix));
        const std::lock_guard lock(mutex_);
        std::vector<remote_storage::ObjectInfo> found;
        for (const auto& [key, content] : objects_)
            if (key.starts_with(prefix)) found.push_back({key, content.size()});
        if (!prefix.empty()) ++prefix_listings;
        return found;
    }
    base::Result<> remove(const std::string& key, std::stop_token stop) override {
        if (auto valid = check(key, stop); !valid) return valid;
        change([&](Objects& all) { all.erase(key); });
        return {};
    }
    std::string location(const std::string& key) const override { return "memory:" + key; }

    std::atomic<int> reads{0};           ///< The number of read() calls.
    std::atomic<int> prefix_listings{0}; ///< The number of list() calls with a prefix.

private:
    base::Result<> check(const std::string& key, const std::stop_token& stop) const {
        if (stop.stop_requested()) return remote_storage::cancellation_error(location(key));
        return remote_storage::check_object_key(key);
    }

    mutable std::mutex mutex_;
    Objects objects_;
};

} // namespace test
