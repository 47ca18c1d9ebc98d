#pragma once
// Finds mistakes in how a consumer commits offsets and where it continues. Pure; any thread.

#include "features/scenarios/verdict/cause.h"
#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// Why a consumer jumped over this input to the end of its partition, if it did.
Diagnosis cause_of_jump(const Evidence& seen, const RecordPlace& input);
/// The same for the first input that was jumped over.
Diagnosis cause_of_any_jump(const Evidence& seen);
/// The process's last change of position in this partition up to this time, if it went to before the
/// committed offset.
Diagnosis find_seek_back(const Evidence& seen, std::int32_t process, const RecordPlace& partition,
                         double time);
/// Why the committed offsets stay behind the records that were processed.
Diagnosis cause_of_stale_offsets(const Evidence& seen);

} // namespace scenarios::judging
