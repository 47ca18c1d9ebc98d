// Actions that a document, data folder or account folder may ask for, and that are performed only after the
// user has approved them. Values only; any thread. Source: decision 0053.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace api {

enum class ApprovalKind {
    command,    ///< Run an alarm's shell command. Value: the command.
    webhook,    ///< Call an alarm's webhook. Value: the URL.
    log_folder, ///< Write broker logs to a folder. Value: its path.
    reach,      ///< Listen beyond loopback. Value: "containers" or "network".
    symlink,    ///< Write through a symbolic link. Value: "NAME -> TARGET".
    cluster,    ///< Let an account manage a cluster outside its folder. Value: the data folder.
    connectors, ///< Run the Kafka Connect connectors that a cluster stores. Value: their config topic.
    declared_connector, ///< Run a connector that a document declares. Value: its name and its configuration.
    remote_store,       ///< Keep remote segments outside the data folder. Value: the store's settings.
};
/// The names of the kinds, in order. They are part of stored approvals and must not change.
inline constexpr std::array<std::string_view, 9> approval_kind_names{
    "command", "webhook",    "log-folder",         "reach",       "symlink",
    "cluster", "connectors", "declared-connector", "remote-store"};

/// One action of one folder. An approval does not cover another folder or a changed value.
struct Approval {
    ApprovalKind kind = ApprovalKind::command;
    std::string folder;
    std::string value;
    bool operator==(const Approval&) const = default;
};

struct ApprovalStatus {
    Approval approval;
    bool approved = false;
    /// Returns the value in quotes, with control and invisible characters escaped so that the user sees all.
    std::string display_value;
};

} // namespace api
