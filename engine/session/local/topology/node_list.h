#pragma once
// `nodes.json` in a cluster's data folder: the layout, nodes, addresses and settings of the last run. It lets
// the cluster restart, and lets offline operations such as the export to Apache Kafka work without the
// document. Any thread; reads and writes a file.

#include "platform/disk.h"
#include "session/local/topology/node_plan.h"

#include <set>

namespace local {

inline constexpr const char* node_list_name = "nodes.json";

struct NodeList {
    struct Node {
        api::NodeRef ref;
        std::string name; ///< Also the name of its folder.
        std::string az;
        net::Endpoint endpoint;
    };
    std::string cluster;
    std::string cluster_id;
    std::vector<Node> nodes;                                  ///< brokers, then controllers
    std::map<std::string, std::string, std::less<>> settings; ///< The static configuration of all nodes.
    std::optional<api::ClusterLayout> layout;                 ///< Set in a loaded list, like `document`.
    std::optional<api::ClusterLayout> document;               ///< The document or preset at that time.
    std::string document_file;                                ///< An absolute path; empty without a document.
    std::set<std::string> document_keys;                      ///< The keys that the document named.
    std::int64_t restored_ms = 0; ///< When a snapshot was last restored. Saving 0 keeps the stored time.
};

NodeList node_list_of(const api::ClusterLayout& layout, const NodePlan& plan);
/// The list's document, with today's defaults for the keys that it did not name. REQUIRES: it has one.
api::ClusterLayout declared_layout(const NodeList& list);
KnownAddresses addresses_of(const NodeList& list);
/// Replaces the file atomically and durably. It keeps members that this build does not know.
base::Result<> save_node_list(platform::Disk& disk, const std::filesystem::path& data_dir,
                              const NodeList& list);
/// Fails if the file is missing or unreadable.
base::Result<NodeList> load_node_list(platform::Disk& disk, const std::filesystem::path& data_dir);
/// Why a cluster does not start without its settings. `cause` continues the name of the file.
base::Error lost_node_list_error(const std::filesystem::path& data_dir, std::string_view cause);
/// Whether the user has followed that error, and accepts a start without the previous settings.
bool asks_for_reset(platform::Disk& disk, const std::filesystem::path& data_dir);
/// Returns the document or preset from which the folder's cluster was created, to restart it unchanged.
base::Result<api::ClusterLayout> load_stored_layout(const std::filesystem::path& data_dir);

} // namespace local
