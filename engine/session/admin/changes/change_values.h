#pragma once
// Turns a command into a Change, and a Change into the command that undoes it. Pure; any thread.

#include "api/commands/change_commands.h"
#include "base/result.h"

namespace admin {

/// Whether the command is recorded. Reads and the bookkeeping of Riparium's own services are not.
bool is_recorded(const api::Command& command);

/// The read that returns the values which `command` would replace, if it has any.
std::optional<api::Command> old_values_query(const api::Command& command);

/// `old_values` is the response to old_values_query(). Any other leaves the old values unknown.
api::Change change_of(const api::Command& command, const api::ResponseBody& old_values);

/// REQUIRES: api::undo_obstacle() is empty, and the change is not a plan.
base::Result<api::ReversibleCommand> inverse_of(const api::Change& change);

/// Fails unless the values that `undo` would replace are those that `change` has written.
base::Result<> check_unchanged(const api::Change& change, const api::Change& undo);

/// Whether a value of this config is never recorded. `value` may be empty.
bool is_secret_config(const api::ConfigResource& owner, const std::string& key, const std::string& value);

} // namespace admin
