#include "analysis/layout_edit.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace api {
namespace {

bool layout_has_az(const ClusterLayout& layout, const std::string& name) {
    return std::ranges::count(layout.azs, name, &AzLayout::name) > 0;
}

/// Checks a broker that holds replicas, and was in the AZ `az` at the index `position`.
std::optional<LayoutEditRefusal> check_edited_broker(const BrokerLayout& broker, const std::string& az,
                                                     std::size_t position,
                                                     const std::vector<AzLayout>& after) {
    using Kind = LayoutEditRefusal::Kind;

    for (std::size_t index = 0; index < after.size(); ++index) {
        const AzLayout& target = after[index];
        const auto edited = std::ranges::find(target.brokers, broker.id, &BrokerLayout::id);
        if (edited == target.brokers.end()) continue;

        const auto refuse = [&](Kind kind) { return LayoutEditRefusal{kind, broker.id, 0, target.name}; };
        if (target.name != az) return refuse(Kind::moves_replicas);
        if (index != position) return refuse(Kind::renumbers_az);
        if (edited->storage_bytes < broker.storage_bytes) return refuse(Kind::shrinks_volume);
        return std::nullopt;
    }

    return LayoutEditRefusal{Kind::removes_replicas, broker.id, 0, az};
}

} // namespace

std::string new_az_problem(const ClusterRow& cluster, const std::string& name) {
    if (cluster.external) return "Only a local cluster can gain an AZ.";

    ClusterLayout layout = *cluster.layout;
    if (layout_has_az(layout, name)) return {};
    if (cluster.created_by_msk) {
        return "This cluster was created through the MSK API, and Amazon MSK cannot add an AZ to a cluster. "
               "Create a cluster with more subnets, and copy the topics to it.";
    }

    layout.azs.push_back({name, {}});
    const std::vector<LayoutProblem> problems = problems_of(layout);
    return problems.empty() ? std::string() : problems.front().message;
}

std::string empty_az_problem(const ClusterRow& cluster, const std::string& az) {
    if (cluster.layout->broker_count() == 1)
        return "A cluster needs at least one broker. Add another one first.";
    if (!cluster.created_by_msk) return {};

    return fmt::format(
        "This is the only broker in AZ {}, and each AZ of an MSK cluster needs one. Add another "
        "broker there first.",
        az);
}

std::string next_az_name(const ClusterLayout& layout) {
    const auto has_successor = [](char c) { return (c >= 'a' && c < 'z') || (c >= '0' && c < '9'); };

    std::string name = layout.azs.empty() ? "a" : layout.azs.back().name;
    while (layout_has_az(layout, name)) {
        if (!name.empty() && has_successor(name.back()))
            ++name.back();
        else
            name = "a";
    }
    return name;
}

std::optional<LayoutEditRefusal> layout_edit_refusal(const LayoutResponse& before,
                                                     const std::vector<AzLayout>& after) {
    for (std::size_t position = 0; position < before.azs.size(); ++position) {
        const AzLayout& az = before.azs[position];
        for (const BrokerLayout& broker : az.brokers) {
            const auto replicas = before.replicas.find(broker.id);
            if (replicas == before.replicas.end()) continue;

            auto refusal = check_edited_broker(broker, az.name, position, after);
            if (!refusal) continue;

            refusal->replicas = replicas->second;
            return refusal;
        }
    }
    return std::nullopt;
}

std::string layout_refusal_message(const LayoutEditRefusal& refusal) {
    const std::string holds = fmt::format("Broker {} holds {} {}", refusal.broker, refusal.replicas,
                                          refusal.replicas == 1 ? "replica" : "replicas");

    switch (refusal.kind) {
    case LayoutEditRefusal::Kind::removes_replicas:
        return fmt::format(
            "{}, and replicas move only while the cluster runs. Start it, and run 'ripariumctl "
            "broker delete {}'.",
            holds, refusal.broker);
    case LayoutEditRefusal::Kind::moves_replicas:
        return fmt::format("{}, so it cannot change its AZ. Replace it: add a broker in AZ {}, start the "
                           "cluster, and run 'ripariumctl broker delete {}'.",
                           holds, refusal.az, refusal.broker);
    case LayoutEditRefusal::Kind::shrinks_volume:
        return fmt::format("{}, so its storage can only grow. Replace it with a smaller broker instead.",
                           holds);
    case LayoutEditRefusal::Kind::renumbers_az:
        return fmt::format(
            "The brokers of AZ {} would get other addresses. Keep the AZs before it, which may "
            "be empty.",
            refusal.az);
    }
    return {};
}

std::map<std::string, std::string> replication_defaults(const ClusterLayout& layout) {
    const std::string replicas = std::to_string(layout.default_replication_factor());
    const std::string in_sync = layout.default_replication_factor() > 2 ? "2" : "1";

    return {{"default.replication.factor", replicas},
            {"min.insync.replicas", in_sync},
            {"offsets.topic.replication.factor", replicas},
            {"transaction.state.log.replication.factor", replicas},
            {"transaction.state.log.min.isr", in_sync},
            {"share.coordinator.state.topic.replication.factor", replicas},
            {"share.coordinator.state.topic.min.isr", in_sync}};
}

std::int32_t effective_replication_factor(const ClusterLayout& layout) {
    std::int32_t replicas = layout.default_replication_factor();

    const auto setting = layout.broker_config.find("default.replication.factor");
    if (setting != layout.broker_config.end()) {
        const std::string& text = setting->second;
        std::from_chars(text.data(), text.data() + text.size(), replicas);
    }
    return std::max(replicas, 1);
}

std::map<std::string, std::string> kept_replication_defaults(const ClusterLayout& before,
                                                             const ClusterLayout& after) {
    const std::int32_t replicas = before.default_replication_factor();
    const bool has_enough_brokers = after.broker_count() >= static_cast<std::size_t>(replicas);
    if (after.default_replication_factor() >= replicas || !has_enough_brokers) return {};

    auto kept = replication_defaults(before);
    std::erase_if(kept, [&](const auto& setting) { return after.broker_config.contains(setting.first); });
    return kept;
}

} // namespace api
