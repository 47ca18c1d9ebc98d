#pragma once
// Rules for the settings of a local cluster's remote store. Pure functions; any thread. Source: decision
// 0104.

#include "api/rows/tiered_storage.h"

#include <optional>

namespace api {

struct ClusterLayout;
struct ClusterResources;
struct LayoutProblem;

/// Kafka's switch for tiered storage. Nodes derive it from ClusterLayout::tiered_storage.
inline constexpr const char* remote_storage_system_key = "remote.log.storage.system.enable";

/// Gives a layout without a store the default one if its broker config turns Kafka's switch on.
void follow_remote_storage_switch(ClusterLayout& layout);
/// Does the same if a topic has remote.storage.enable=true.
void follow_tiered_topics(ClusterLayout& layout, const ClusterResources& resources);
/// The part of problems_of() that concerns tiered storage.
std::optional<LayoutProblem> tiered_storage_problem(const ClusterLayout& layout);
/// Whether both name the same objects. The region and the profile only affect how they are accessed.
bool is_same_store(const RemoteStoreConfig& a, const RemoteStoreConfig& b);
/// Such as "s3://logs endpoint=http://localhost:9000". Different valid settings give different texts. Stored
/// approvals depend on the format.
std::string remote_store_text(const RemoteStoreConfig& store);

} // namespace api
