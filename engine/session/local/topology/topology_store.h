#pragma once
// The persistent topology of a cluster: its document and `nodes.json`. At startup it reconciles both with the
// node folders and the metadata log, and it saves both after every topology change. Thread: control; the
// first call may come from the thread that creates the session.

#include "session/local/topology/node_list.h"
#include "session/local/topology/reconcile.h"

namespace local {

class TopologyStore {
public:
    /// `document` is the `.riparium` file to keep up to date; empty for a cluster created from a preset.
    /// For `adapt_defaults`, see EmbeddedOptions.
    TopologyStore(platform::Disk& disk, std::filesystem::path document,
                  std::function<void(api::ClusterLayout&)> adapt_defaults = {})
        : disk_(disk), document_(std::move(document)), adapt_defaults_(std::move(adapt_defaults)) {}

    struct StoredTopology {
        api::ClusterLayout layout;
        KnownAddresses addresses; ///< The nodes' addresses in the previous run.
        std::vector<api::Finding> findings;
        Assignments assigned;
    };
    /// Returns the topology to start. `given` is the document as it was opened, or the preset. Fails if the
    /// document has since become invalid or the folder holds another cluster. Writes nothing. REQUIRES: no
    /// node runs in `data_dir`.
    base::Result<StoredTopology> load(const std::filesystem::path& data_dir, const api::ClusterLayout& given);
    /// A quick version for display before a start. It skips the metadata log and all validation.
    StoredTopology load_preview(const std::filesystem::path& data_dir, const api::ClusterLayout& given);

    /// Saves durably, or fails without changes. The document is written only if it differs. If it is
    /// hand-written, has a new edit, or that write fails, only `nodes.json` has the change.
    base::Result<> save(const std::filesystem::path& data_dir, const api::ClusterLayout& layout,
                        const NodePlan& plan);

    /// Saves new AZs and additional broker settings for the next start, in the same files as save(). Other
    /// edits of the document stay pending. REQUIRES: the folder has been locked since load().
    base::Result<> save_stopped(const std::filesystem::path& data_dir, const std::vector<api::AzLayout>& azs,
                                const std::map<std::string, std::string>& settings);

    struct PreviousRun {
        bool has_data = false; ///< Some broker has a folder.
        std::optional<api::ClusterLayout> layout;
    };
    /// What the last load() found.
    const PreviousRun& previous_run() const { return previous_run_; }

private:
    api::ClusterLayout with_defaults(api::ClusterLayout layout) const;
    bool was_edited_since_load() const;
    base::Result<> check_same_cluster(const std::filesystem::path& data_dir, const NodeList& left) const;

    platform::Disk& disk_;
    std::filesystem::path document_;
    api::ClusterLayout configured_layout_;  ///< The content of the document, or the preset.
    std::set<std::string> configured_keys_; ///< The keys that the document names.
    std::function<void(api::ClusterLayout&)> adapt_defaults_;
    PreviousRun previous_run_;
};

} // namespace local
