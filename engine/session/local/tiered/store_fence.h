#pragma once
// Keeps an outdated copy of a data folder from changing the remote store. The store holds one generation, and
// the data folder lists those that it has written. A folder that does not list the store's generation is
// fenced, because another copy has used the store since the two diverged.
//
// Thread: any that may block; calls may run concurrently. Errors: `refused` if the folder is fenced,
// otherwise those of the store. Source: decision 0104.

#include "session/local/tiered/remote_store_factory.h"

namespace local {

/// A file in the data folder, with one generation per line.
inline constexpr const char* remote_generations_file = "remote-storage.generations";

class StoreFence {
public:
    /// `raw` comes from open_raw_store(). For a store inside the data folder, every call does nothing.
    StoreFence(const RemoteStoreSpec& spec, std::shared_ptr<remote_storage::ObjectStore> raw);

    /// Succeeds if the store has one of this folder's generations, or none.
    base::Result<> check(const std::stop_token& stop) const;
    /// Checks, and then writes a new generation. That fences every existing copy of the data folder.
    base::Result<> advance(const std::stop_token& stop) const;
    /// Like advance(), for a running cluster. Later copies are fenced too, until the next advance().
    base::Result<> hold(const std::stop_token& stop) const;
    /// Writes a new generation without the check.
    base::Result<> take_over(const std::stop_token& stop) const;
    /// Checks, and then removes the generation of a store that has been emptied.
    base::Result<> release(const std::stop_token& stop) const;

    /// Makes one of the calls above and cancels it after two seconds, so that an outage of the store does not
    /// hold up a start or a stop.
    base::Result<> with_timeout(base::Result<> (StoreFence::*call)(const std::stop_token&) const) const;
    /// Returns the store with a check before every upload and removal.
    std::shared_ptr<remote_storage::ObjectStore> guarded_store() const;

private:
    /// Returns the store's generation after checking it, or an empty string if there is none.
    base::Result<std::string> own_generation(const std::stop_token& stop) const;
    base::Result<> replace_generation(const std::string& current, const std::string& suffix,
                                      const std::stop_token& stop) const;

    std::filesystem::path data_dir_;
    std::shared_ptr<remote_storage::ObjectStore> raw_;
    bool is_shared_;
};

/// Whether the result of a StoreFence call means that the folder is fenced.
inline bool is_fenced(const base::Result<>& result) {
    return !result && result.error().is(base::ErrorCategory::refused);
}

} // namespace local
