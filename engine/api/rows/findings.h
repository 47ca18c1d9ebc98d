#pragma once
// Inconsistencies between the document, the data folder and the metadata log that were found at startup, and
// how each was resolved. Values only; any thread.

#include <cstdint>
#include <string>

namespace api {

enum class FindingKind {
    broker_kept,  ///< Not in the document but holds `replicas`, so it was put back into the document.
    broker_gone,  ///< Not in the document and holds no replicas, so it was removed.
    broker_new,   ///< Only in the document, so it joined as an empty broker.
    broker_found, ///< Not listed anywhere, but its folder exists and it holds `replicas`, so it was restored.
    broker_missing, ///< Has `replicas` assigned, but is not in the document and has no folder.
    folder_missing, ///< Its folder is gone, so its `replicas` are copied from other brokers if possible.
    range_taken,    ///< Another cluster has its previous addresses or ports, so this one got new ones.
};

struct Finding {
    FindingKind kind = FindingKind::broker_kept;
    std::int32_t broker = 0;
    std::string az;            ///< The broker's AZ.
    std::int64_t replicas = 0; ///< The replica count according to the metadata log.
    bool operator==(const Finding&) const = default;
};

} // namespace api
