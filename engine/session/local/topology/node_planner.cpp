#include "session/local/topology/node_planner.h"

#include "kafka/metadata/image.h"
#include "session/local/security/enforced_settings.h"
#include "session/local/tiered/store_lifecycle.h"
#include "session/local/topology/layout_merge.h"
#include "session/local/topology/metadata_scan.h"

namespace local {

namespace {

/// Adds the brokers' configs in the metadata log, which a release that accepted any may have written. A
/// static value takes their place, so that --config lets the cluster start and the config be deleted.
api::ClusterLayout with_dynamic_configs(api::ClusterLayout layout, ClusterContext& cluster) {
    if (cluster.data_dir.temporary()) return layout;

    const metadata::ClusterImage image = newest_image(cluster.encrypted_disk, cluster.data_dir.path());
    for (const auto& [resource, configs] : image.configs()) {
        if (resource.type == metadata::ConfigResourceType::broker)
            layout.broker_config.insert(configs.begin(), configs.end());
    }
    return layout;
}

} // namespace

NodePlanner::NodePlanner(ClusterContext& cluster)
    : cluster_(cluster), initial_layout_(cluster.layout),
      address_registry_(cluster.options.address_registry) {}

void NodePlanner::preview() {
    stored_ = cluster_.topology_store.load_preview(cluster_.data_dir.path(), initial_layout_);
    show_stored();
}

void NodePlanner::preview_edited(TopologyStore::StoredTopology edited) {
    // Before the first start, a cluster without a document has its layout nowhere else.
    if (edited.addresses.empty()) initial_layout_.azs = edited.layout.azs;

    reset(false);
    stored_ = std::move(edited);
    stored_->findings.clear();
    show_stored();
}

void NodePlanner::show_stored() {
    cluster_.layout = stored_->layout;
    if (const auto planned = plan(); !planned) cluster_.row.address_note = planned.error().detail;
    release_addresses(); // Viewing a cluster must not keep another process from starting it.
}

void NodePlanner::reset(bool new_addresses) {
    stored_.reset();
    new_addresses_ = new_addresses;
    retries_left_ = 5;
}

base::Result<TopologyStore::StoredTopology> NodePlanner::read_stored() {
    // A temporary folder is empty at each start, so the current layout carries the changes over.
    const DataDir& folder = cluster_.data_dir;
    return cluster_.topology_store.load(folder.path(),
                                        folder.temporary() ? cluster_.layout : initial_layout_);
}

std::vector<std::int32_t> NodePlanner::removed_brokers() const {
    const auto placements = broker_placements_of(cluster_.layout);

    std::vector<std::int32_t> removed;
    for (const auto& [id, assignment] : stored_->assigned)
        if (assignment.replicas == 0 && !placements.contains(id)) removed.push_back(id);
    return removed;
}

base::Result<> NodePlanner::load() {
    const DataDir& folder = cluster_.data_dir;
    auto stored = read_stored();
    if (!stored) return stored.error();
    if (auto intact = check_metadata_logs(cluster_.encrypted_disk, folder.path()); !intact) return intact;

    if (cluster_.options.override_layout) cluster_.options.override_layout(stored->layout);
    if (auto enforced = check_security_enforced(with_dynamic_configs(stored->layout, cluster_)); !enforced)
        return enforced;
    if (!folder.temporary())
        if (auto kept = reconcile_remote_store(folder.path(), stored->layout); !kept) return kept;
    if (const auto problems = api::problems_of(stored->layout); !problems.empty()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           problems[0].path + ": " + problems[0].message);
    }

    stored_ = std::move(*stored);
    cluster_.layout = stored_->layout;
    return {};
}

base::Result<> NodePlanner::plan() {
    const DataDir& folder = cluster_.data_dir;

    // The voters of the metadata quorum are static, so an existing folder keeps its number of controllers.
    const auto existing = folder.controllers();
    if (!existing) return existing.error();
    const std::size_t controllers = *existing > 0 ? *existing : default_controller_count(cluster_.layout);

    const bool persistent = !folder.temporary() && cluster_.fault_disk.exists(folder.path());
    const AddressQuery request{cluster_.layout, controllers, stored_->addresses,
                               persistent ? folder.path() : std::filesystem::path(), new_addresses_};
    release_addresses(); // A previous attempt may still hold a range.
    auto found = find_addresses(address_registry_, request, is_free);
    if (!found) return found.error();

    cluster_.addresses = std::move(*found);
    const net::AddressPlan& addresses = cluster_.addresses.plan;
    claim_ = net::RangeClaim(addresses.range);
    cluster_.row.address_note = addresses.note;

    cluster_.row.findings = stored_->findings;
    if (cluster_.addresses.lost_previous)
        cluster_.row.findings.emplace_back().kind = api::FindingKind::range_taken;

    cluster_.plan =
        assign_addresses(cluster_.layout, controllers, addresses, folder.path(), cluster_.cluster_id);
    cluster_.refresh_row();

    std::vector<api::BrokerRow> broker_rows;
    std::vector<api::ControllerRow> controller_rows;
    for (const auto& config : cluster_.plan.brokers) broker_rows.push_back(broker_row(config));
    for (const auto& config : cluster_.plan.controllers) controller_rows.push_back(controller_row(config));
    cluster_.state.publish_initial_rows(az_rows(cluster_.layout, addresses.range), broker_rows,
                                        controller_rows);
    return {};
}

void NodePlanner::mark_addresses_in_use() {
    range_in_use_ = cluster_.addresses.plan.range;
    address_registry_.mark_in_use(range_in_use_);
}

void NodePlanner::release_addresses() {
    address_registry_.mark_released(std::exchange(range_in_use_, 0), base::SystemClock().wall_ms());
    claim_ = {};
}

bool NodePlanner::retry_with_other_addresses(const base::Error& error) {
    // Addresses that applications may already know are never changed without a request.
    if (!error.is(base::ErrorCategory::network) || !cluster_.addresses.newly_chosen || retries_left_ == 0)
        return false;
    --retries_left_;
    new_addresses_ = true;
    return true;
}

} // namespace local
