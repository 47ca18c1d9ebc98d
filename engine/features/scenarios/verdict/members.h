#pragma once
// Finds the changes of the application's groups that the scenario did not force. Pure; any thread.

#include "features/scenarios/verdict/cause.h"
#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// The times of the rebalances, by group.
std::map<std::string, std::vector<double>> unforced_rebalances(const Evidence& seen);

/// A running consumer lost its membership because it was busy, and joined again.
struct Eviction : Diagnosis {
    Period absence; ///< Until it joined again. A blocked consumer can notice its eviction much later.
    bool is_throttled = false; ///< If true, a quota may have held its heartbeats back.
};
std::vector<Eviction> find_evictions(const Evidence& seen);

/// The last eviction whose consumer was out of its group during this period, and was not throttled.
Diagnosis find_eviction_in(const Evidence& seen, Period period);

/// The eviction of a consumer that never joined again, and had ended or stopped at this time. Its next commit
/// fails inside the client. Without an instance, the consumers of all count.
Diagnosis find_fatal_eviction(const Evidence& seen, std::optional<int> instance, double time);

/// A process that left its group for good while its instance kept running, as in `sh -c 'a & b'`.
struct VanishedMember {
    SeenAction last_action;
    std::string group;
    bool is_certain = false; ///< False if it was replaced, or may still come back.
};
std::optional<VanishedMember> find_vanished_member(const Evidence& seen);

/// The first SIGTERM after which a member ended without leaving its group, or null. Static members and Kafka
/// Streams stay on purpose.
const InstanceEvent* find_stop_without_leave(const Evidence& seen);

} // namespace scenarios::judging
