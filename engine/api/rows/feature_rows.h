#pragma once
// The rows that features add to ClusterRow. Only code that knows a feature includes the header of its row.
// Other code uses ServiceStatus, which is the same for all. Values only; any thread. Source: decision 0121.

#include "api/text.h"
#include "base/open_variant.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace api {

enum class ServiceState { off, not_installed, installing, starting, running, failed };

/// A service beside the brokers, as `status`, the ready line and the list of problems show it.
struct ServiceStatus {
    std::string id;    ///< Its key in JSON, such as "connect".
    std::string title; ///< In English, as written within a sentence.
    /// Unset for a service inside the cluster's process, which is available while it has a URL.
    std::optional<ServiceState> state{};
    std::string url{};
    std::vector<std::string> other_urls{};
    bool owner_only = false;                      ///< Its URLs admit only processes of the cluster's owner.
    std::string problem{};                        ///< The cause and the next step.
    std::int64_t memory_bytes = 0;                ///< Resident memory of its processes.
    std::map<std::string, std::int32_t> counts{}; ///< By their keys in JSON.
    Text unavailable_title{}, failing_title{};    ///< The titles of its two problems.
    std::vector<std::string> failing_jobs{};
    std::string list_command{};                ///< The command of ripariumctl that lists its jobs.
    std::vector<std::string> watched_groups{}; ///< The consumer groups whose stalls it reports itself.
};

/// A row is a struct with a static `id`, and a function `ServiceStatus status() const`.
class FeatureRows {
public:
    /// Returns a default row if there is none. An assignment to this object invalidates the reference.
    template <class Row>
    const Row& get() const {
        static const Row absent;
        const auto found = rows_.find(Row::id);
        return found == rows_.end() ? absent : found->second.row.template get<Row>();
    }
    template <class Row>
    Row& edit() {
        Entry& entry = rows_[Row::id];
        if (!entry.status) entry = {Row(), [](const AnyRow& row) { return row.get<Row>().status(); }};
        return entry.row.get<Row>();
    }

    /// Returns an empty status for an unknown ID.
    ServiceStatus status(std::string_view id) const;
    /// Sorted by ID.
    std::vector<ServiceStatus> statuses() const;

private:
    struct RowTag {
        template <class T>
        static constexpr bool accepts = requires(const T& row) { row.status(); };
    };
    using AnyRow = base::OpenVariant<RowTag>;
    struct Entry {
        AnyRow row;
        ServiceStatus (*status)(const AnyRow&) = nullptr;
    };

    std::map<std::string_view, Entry> rows_;
};

} // namespace api
