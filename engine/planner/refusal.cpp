#include "planner/refusal.h"

#include <fmt/format.h>

namespace api {
namespace {

const char* worse_spread_format(const PlanRefusal& refusal) {
    if (refusal.broker) {
        return "{partition} would have {value} of its {limit} replicas in AZ {name}, which worsens its "
               "spread over AZs. Add a broker in the AZ of broker {broker}, or in a new AZ. "
               "To give up that AZ, check its loss with 'ripariumctl what-if', stop its brokers, "
               "and then drain them.";
    }
    return "{partition} would have {value} of its {limit} replicas in AZ {name}, which worsens its "
           "spread over AZs. "
           "Use or add a broker in the AZ that would lose a replica.";
}

const char* refusal_format(const PlanRefusal& refusal) {
    using enum PlanRefusal::Reason;

    switch (refusal.reason) {
    case unknown_topic:
        return "Topic {name} does not exist. Check its name.";
    case unknown_partition:
        return "Partition {partition} does not exist. Check the topic and the number, or make a new plan.";
    case unknown_broker:
        if (!refusal.partition) return "Broker {broker} is not part of this cluster. Check its ID.";
        return "{partition} cannot use broker {broker}, which is not part of this cluster. Check its ID.";
    case duplicate_partition:
        return "{partition} is listed twice. Keep one of its entries.";
    case duplicate_replica:
        return "{partition} would have two replicas on broker {broker}. Choose another broker.";
    case no_replicas:
        if (!refusal.partition) return "The replication factor must be at least 1.";
        return "{partition} would have no replicas. List at least one broker.";
    case not_a_replica:
        return "{partition} has no replica on broker {broker}. Choose one of its replicas.";

    case topic_recreated:
        return "The plan is stale: the topic of {partition} was created again, or this is another cluster. "
               "Make a new plan.";
    case assignment_changed:
        return "The plan is stale: the replicas of {partition} have changed since it was made. Make a new "
               "plan.";
    case broker_exists:
        return "The plan is stale: it adds broker {broker}, which exists already. Make a new plan.";

    case partition_offline:
        return "{partition} is offline, so it cannot be copied. Start its brokers first, or delete the "
               "topic.";
    case partition_moving:
        return "{partition} is already being reassigned. Wait for that, or cancel it.";
    case broker_offline:
        return "{partition} cannot use broker {broker}, which is offline. Start it, or plan again without "
               "it.";
    case replica_offline:
        return "{partition} has a replica on broker {broker}, which is offline. Start or drain that broker "
               "first.";
    case needs_freed_space:
        return "{partition} fits on broker {broker} only after this plan has freed space there. "
               "Balance again when it has completed.";
    case leader_out_of_sync:
        return "Broker {broker} cannot lead {partition}, because it is not in sync. Wait until it has caught "
               "up.";
    case size_unknown:
        return "{partition} may not fit on broker {broker}, because its leader has not reported its size. "
               "Try again shortly.";
    case min_isr_unknown:
        return "{partition} cannot lose replicas while its min.insync.replicas is unknown. Check that you "
               "have the DescribeConfigs permission on the topic.";

    case broker_drained:
        return "{partition} cannot use broker {broker}, which this plan drains. Choose another broker.";
    case too_few_brokers:
        return "{partition} has too few brokers: it needs {value}, and {limit} can be used. Add or start a "
               "broker, "
               "or use a lower replication factor.";
    case below_min_isr:
        return "{partition} would have a replication factor of {value}, below its min.insync.replicas of "
               "{limit}. "
               "Lower min.insync.replicas first.";
    case worse_az_spread:
        return worse_spread_format(refusal);
    case disk_full:
        return "{partition} would fill the disk of broker {broker} to {value}%, and the limit is {limit}%. "
               "Add storage or brokers, or delete data first.";
    case drops_healthy_replica:
        return "{partition} would drop a healthy replica and keep the one on broker {broker}, which is "
               "offline or "
               "out of sync. Drop that one instead.";

    case not_local:
        return "Only a local cluster can add and remove brokers. Make a plan that only moves replicas.";
    case broker_not_empty:
        return "Broker {broker} cannot be removed, because it would still have a replica of {partition}. "
               "Drain it first.";
    case last_broker_in_az:
        return "Broker {broker} is the only broker in AZ {name}, and this cluster needs one there. Add "
               "another broker there first.";
    case invalid_layout:
        break;
    }
    return "{name}";
}

} // namespace

bool PlanRefusal::is_temporary() const {
    return reason >= Reason::partition_offline && reason <= Reason::min_isr_unknown;
}

std::string refusal_text(const PlanRefusal& refusal) {
    const PartitionKey key = refusal.partition.value_or(PartitionKey());
    const std::string partition = fmt::format("{}-{}", key.topic, key.partition);

    return fmt::format(fmt::runtime(refusal_format(refusal)), fmt::arg("partition", partition),
                       fmt::arg("broker", refusal.broker.value_or(-1)), fmt::arg("name", refusal.name),
                       fmt::arg("value", refusal.value), fmt::arg("limit", refusal.limit));
}

} // namespace api
