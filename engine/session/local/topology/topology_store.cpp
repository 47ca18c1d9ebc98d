#include "session/local/topology/topology_store.h"

#include "base/log.h"
#include "session/local/topology/document.h"
#include "session/local/topology/layout_merge.h"
#include "session/local/topology/metadata_scan.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace local {

namespace fs = std::filesystem;
using api::ClusterLayout;
using base::Result;

TopologyStore::StoredTopology TopologyStore::load_preview(const fs::path& data_dir,
                                                          const ClusterLayout& given) {
    configured_layout_ = given;

    StoredTopology memory;
    memory.layout = given;
    if (data_dir.empty()) return memory; // A temporary folder that does not exist yet.

    const auto list = load_node_list(disk_, data_dir);
    if (!list) return memory;

    memory.addresses = addresses_of(*list);
    if (list->layout && list->document) {
        if (auto edited = apply_edit(*list->layout, {*list->document, given}))
            memory.layout = std::move(*edited);
    }
    if (list->layout && !memory.layout.tiered_storage)
        memory.layout.tiered_storage = list->layout->tiered_storage;
    return memory;
}

namespace {

std::string absolute_name(const fs::path& document) {
    std::error_code error;
    return document.empty() ? std::string() : fs::absolute(document, error).lexically_normal().string();
}

bool same_file(const fs::path& a, const fs::path& b) {
    std::error_code error;
    return a == b || fs::equivalent(a, b, error);
}

/// Compares two layouts, ignoring the address range if either does not specify one.
bool same_layout(ClusterLayout document, std::optional<ClusterLayout> known) {
    if (!known) return false;
    if (document.address_range == 0 || known->address_range == 0)
        document.address_range = known->address_range = 0;
    return document == *known;
}

/// A start lists undeclared users and ACLs only for the sections that the file still has.
void warn_of_removed_sections(const std::set<std::string>& previous_keys, const std::set<std::string>& keys) {
    for (const char* section : {"users", "acls"}) {
        if (previous_keys.contains(section) && !keys.contains(section)) {
            base::log::warn("cluster",
                            "The cluster file no longer has the section {0}, but its entries stay in effect. "
                            "To list them with their removal commands, add '{0}: []' and restart.",
                            section);
        }
    }
}

void log_kept_settings(const ClusterLayout& document, const ClusterLayout& layout) {
    std::set<std::string> kept = differing_keys(document, layout);
    kept.erase("addresses");
    if (kept.empty()) return;

    base::log::info("cluster",
                    "{} keeps these settings of its previous run, which differ from the cluster file: {}",
                    layout.name, fmt::to_string(fmt::join(kept, ", ")));
}

} // namespace

ClusterLayout TopologyStore::with_defaults(ClusterLayout layout) const {
    if (adapt_defaults_) adapt_defaults_(layout);
    return layout;
}

bool TopologyStore::was_edited_since_load() const {
    const auto now = load_document(document_);
    return now && !same_layout(with_defaults(*now), configured_layout_);
}

/// Only a cluster's own document may change its name or layout. That is the document it was started with, the
/// one next to its folder, or an unchanged copy that has no cluster of its own.
Result<> TopologyStore::check_same_cluster(const fs::path& data_dir, const NodeList& left) const {
    const bool same_name = left.cluster == configured_layout_.name;
    const std::string document = absolute_name(document_);
    if (same_name && document.empty()) return {};

    if (!document.empty()) {
        const fs::path owner = left.document_file;
        if (!owner.empty() && !same_file(document, owner) && disk_.exists(owner) &&
            same_file(default_data_dir(document), data_dir) && same_file(default_data_dir(owner), data_dir)) {
            return base::Error(
                base::ErrorCategory::invalid_argument,
                fmt::format(
                    "{0} holds the cluster of {1}, and {2} would use the same folder. Rename {2} "
                    "to start another cluster, or remove {1} if {2} replaces it. Nothing was changed.",
                    data_dir.string(), owner.string(), document));
        }
        if (same_file(document, left.document_file) || same_file(default_data_dir(document), data_dir))
            return {};

        const bool has_its_own = disk_.exists(default_data_dir(document) / node_list_name);
        if (same_name && !has_its_own &&
            (same_layout(configured_layout_, declared_layout(left)) ||
             same_layout(configured_layout_, left.layout)))
            return {};
    }

    const auto refuse = [](std::string message) {
        return base::Error(base::ErrorCategory::invalid_argument, std::move(message));
    };

    if (same_name) {
        return refuse(
            fmt::format("{} holds another cluster called {} than {} describes{}. Start each with its own "
                        "data folder. If they are the same cluster and only the cluster file has moved, move "
                        "the folder next to it: {}. Nothing was "
                        "changed.",
                        data_dir.string(), left.cluster, document,
                        left.document_file.empty() ? "" : fmt::format(": that of {}", left.document_file),
                        default_data_dir(document).string()));
    }
    const std::string remedy =
        document.empty() ? "To start it with its previous layout, omit --preset"
                         : fmt::format("{} describes the cluster {}: start each with its own data folder",
                                       document, configured_layout_.name);
    return refuse(fmt::format("{} holds the cluster {}, not {}. {}; for a new cluster choose an empty "
                              "folder. Nothing was changed.",
                              data_dir.string(), left.cluster, configured_layout_.name, remedy));
}

Result<TopologyStore::StoredTopology> TopologyStore::load(const fs::path& data_dir,
                                                          const ClusterLayout& given) {
    configured_layout_ = with_defaults(given);

    if (!document_.empty() && disk_.exists(document_)) {
        auto now = load_document(document_);
        if (!now) return now.error();
        configured_layout_ = with_defaults(std::move(*now));

        const auto text = read_document_text(document_);
        if (!text) return text.error();
        configured_keys_ = named_keys(*text);
    }

    if (data_dir.empty()) return StoredTopology{configured_layout_, {}, {}, {}}; // It is temporary.

    const auto list = load_node_list(disk_, data_dir);
    if (list) {
        if (const auto same = check_same_cluster(data_dir, *list); !same) return same.error();
        // A preset only creates a cluster and never modifies an existing one.
        if (document_.empty() && list->document) {
            configured_layout_ = with_defaults(declared_layout(*list));
            configured_keys_ = list->document_keys;
        }
    }

    ReconcileInputs inputs;
    inputs.document = configured_layout_;
    inputs.folders = broker_folders(disk_, data_dir);
    inputs.assigned = scan_assignments(disk_, data_dir);

    // The document lacks the settings that were changed at run time, so it could open wider access.
    if (!list && !asks_for_reset(disk_, data_dir)) {
        if (disk_.exists(data_dir / node_list_name)) return list.error();
        if (!inputs.folders.empty() || !inputs.assigned.empty())
            return lost_node_list_error(data_dir, "is missing");
    }

    StoredTopology memory;
    if (list) {
        memory.addresses = addresses_of(*list);
        inputs.previous_layout = list->layout;
        inputs.previous_document = list->document;

        warn_of_removed_sections(list->document_keys, configured_keys_);
        for (const std::string& key : configured_keys_) {
            if (!list->document_keys.empty() && !list->document_keys.contains(key))
                inputs.added_keys.insert(key);
        }
    }
    previous_run_ = {!inputs.folders.empty(), inputs.previous_layout};

    auto verdict = reconcile(inputs);
    if (!verdict) return verdict.error();
    memory.layout = std::move(verdict->layout);
    memory.findings = std::move(verdict->findings);
    memory.assigned = std::move(inputs.assigned);

    // The default of plaintext depends on the other listeners, including those that were set at run time.
    const bool was_closed = inputs.previous_layout && !inputs.previous_layout->listeners.plaintext;
    if (was_closed) memory.layout = with_defaults(memory.layout);

    if (!document_.empty()) log_kept_settings(configured_layout_, memory.layout);
    return memory;
}

Result<> TopologyStore::save(const fs::path& data_dir, const ClusterLayout& layout, const NodePlan& plan) {
    ClusterLayout meant = layout;
    // If the document specifies no range, a chosen range alone is no reason to rewrite it.
    if (configured_layout_.address_range == 0) meant.address_range = 0;
    const bool follow = !document_.empty() && meant != configured_layout_ && !is_hand_written(document_) &&
                        !was_edited_since_load();
    NodeList list = node_list_of(layout, plan);
    list.document = configured_layout_;
    list.document_file = absolute_name(document_);
    list.document_keys = configured_keys_;
    if (const auto kept = save_node_list(disk_, data_dir, list); !kept) return kept;
    if (!follow) return {};

    // nodes.json names the new document only after it is written. Otherwise, after a crash in between, the
    // old document would look like an edit that undoes the change.
    if (const auto saved = save_document(document_, layout); !saved) {
        base::log::warn("cluster",
                        "the cluster file could not be updated and no longer matches the cluster: {}",
                        saved.error().detail);
        return {};
    }

    list.document = configured_layout_ = layout;
    list.document_keys = configured_keys_ = named_keys(print_document(layout));
    (void)save_node_list(disk_, data_dir, list); // If it fails, the next start applies the change again.
    return {};
}

Result<> TopologyStore::save_stopped(const fs::path& data_dir, const std::vector<api::AzLayout>& azs,
                                     const std::map<std::string, std::string>& settings) {
    const auto change = [&](ClusterLayout& layout) {
        layout.azs = azs;
        layout.broker_config.insert(settings.begin(), settings.end());
    };
    const auto change_document = [&]() -> Result<> {
        auto document = load_document(document_);
        if (!document) return document.error();

        change(*document);
        return save_document(document_, *document);
    };

    const bool has_run = !data_dir.empty() && disk_.exists(data_dir / node_list_name);
    if (!has_run) return document_.empty() ? Result<>() : change_document();

    auto list = load_node_list(disk_, data_dir);
    if (!list) return list.error();

    change(*list->layout);
    list->document->azs = configured_layout_.azs; // `azs` is based on the document's edits so far.

    const auto brokers = broker_placements_of(*list->layout);
    std::erase_if(list->nodes, [&](const NodeList::Node& node) {
        return node.ref.kind == api::NodeKind::broker && !brokers.contains(node.ref.id);
    });
    if (const auto kept = save_node_list(disk_, data_dir, *list); !kept) return kept;
    if (document_.empty() || is_hand_written(document_)) return {};

    // The order of the writes is that of save(), for the same reason.
    if (const auto saved = change_document(); !saved) {
        base::log::warn("cluster", "the cluster file could not be updated: {}", saved.error().detail);
        return {};
    }

    change(*list->document);
    (void)save_node_list(disk_, data_dir, *list);
    return {};
}

} // namespace local
