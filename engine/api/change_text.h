#pragma once
// The words for recorded changes and their previews, and the rule of what can be undone. Pure; any thread.

#include "api/commands/change_commands.h"

namespace api {

/// "Change configs".
Text action_text(const Change& change);
/// The first subjects, and the number of the others.
Text subjects_text(const Change& change);
/// "Change configs: topic orders".
Text change_title(const Change& change);
/// "succeeded", "undone by change 12".
Text outcome_text(const Change& change);

Text old_value_text(const Change& change, const ChangedValue& value);
Text new_value_text(const ChangedValue& value);
/// The first value that differs, as "retention.ms: 1000 → 2000", and the number of the others.
Text values_text(const Change& change);

/// False if the change has failed, or has only repeated the values that were set.
bool may_have_effect(const Change& change);
/// The values that an undo restores. Kafka cannot delete the commit of a single partition.
std::vector<ChangedValue> undone_values(const Change& change);
/// Why the change cannot be undone. Empty if that depends only on the present values.
Text undo_obstacle(const Change& change);
/// Whether no undo exists for a destructive command.
bool is_irreversible(const Impact& impact);

/// What is at stake, in sentences. Empty if nothing is.
Text preview_text(const ChangePreview& preview);
/// What an undo does beside restoring the values. It may be empty.
Text undo_warning(const UndoPlan& plan);

} // namespace api
