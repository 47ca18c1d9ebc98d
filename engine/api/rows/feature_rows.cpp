#include "api/rows/feature_rows.h"

namespace api {

ServiceStatus FeatureRows::status(std::string_view id) const {
    const auto found = rows_.find(id);
    return found == rows_.end() ? ServiceStatus() : found->second.status(found->second.row);
}

std::vector<ServiceStatus> FeatureRows::statuses() const {
    std::vector<ServiceStatus> all;
    for (const auto& [id, entry] : rows_) all.push_back(entry.status(entry.row));
    return all;
}

} // namespace api
