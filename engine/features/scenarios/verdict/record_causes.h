#pragma once
// Finds why records were lost, repeated or reordered. A violation without places stands for a record that
// cannot be followed, such as a line of a listing. Its cause is at best likely. Pure; any thread.

#include "features/scenarios/verdict/cause.h"
#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// How many of these records a producer took for stored. One with acks=all sends a truncated record again.
std::int64_t acknowledged_records(const Evidence& seen, const History::Loss& loss);
/// Why the cluster lost acknowledged records, if it did.
Diagnosis cause_of_cluster_loss(const Evidence& seen);

Diagnosis cause_of_missing(const Evidence& seen, const Violation& violation);
Diagnosis cause_of_duplicate(const Evidence& seen, const Violation& violation);
/// Like cause_of_duplicate(), but only if the copy is the retry of a write.
Diagnosis cause_of_retry(const Evidence& seen, const Violation& violation);
Diagnosis cause_of_reordering(const Evidence& seen, const Violation& violation);

/// The cause that most samples have, because one record can be near a fault by chance.
Diagnosis prevailing_cause(const Evidence& seen, const std::vector<Violation>& samples,
                           Diagnosis (*cause_of)(const Evidence&, const Violation&));

} // namespace scenarios::judging
