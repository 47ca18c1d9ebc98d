#include "analysis/text/cluster_text.h"

#include "api/rows/internal.h"
#include "base/quantity.h"
#include <fmt/format.h>

namespace api {

Text node_text(const NodeRef& node) {
    return node.kind == NodeKind::broker ? Text("Broker %1", node.id) : Text("Controller %1", node.id);
}

Text partition_text(const PartitionKey& key) {
    return Text("%1-%2", Text::name(key.topic), key.partition);
}

Text partition_count_text(std::int64_t n, std::int64_t internal) {
    if (internal > 0 && internal == n) {
        return Text::plural(n, "%1 internal partition", "%1 internal partitions", Text::number(n));
    }

    const std::int64_t own = n - internal;
    const Text text = Text::plural(own, "%1 partition", "%1 partitions", Text::number(own));
    return internal == 0 ? text : Text("%1 + %2 internal", text, Text::number(internal));
}

Text node_condition_label(NodeCondition condition) {
    switch (condition) {
    case NodeCondition::none:
        return {};
    case NodeCondition::killed:
        return Text("killed");
    case NodeCondition::stopped:
        return Text("stopped");
    case NodeCondition::frozen:
        return Text("frozen");
    case NodeCondition::power_lost:
        return Text("without power");
    case NodeCondition::volume_lost:
        return Text("on a lost volume");
    case NodeCondition::cut_off:
        return Text("isolated with its AZ");
    case NodeCondition::disk_full:
        return Text("on a full disk");
    case NodeCondition::fenced:
        return Text("fenced");
    case NodeCondition::offline:
        return Text("offline");
    case NodeCondition::maintenance:
        return Text("down for maintenance");
    case NodeCondition::behind:
        return Text("catching up");
    case NodeCondition::apart:
        return Text("cut off from its leader");
    }
    return {};
}

Text reason_text(StateReason reason, std::int32_t session_ms) {
    switch (reason) {
    case StateReason::unknown:
    case StateReason::started:
        return {};
    case StateReason::session_expired:
        return session_ms > 0 ? Text("its session expired after %1", Text::duration(session_ms))
                              : Text("its session expired");
    case StateReason::connection_lost:
        return Text("its connection was lost");
    case StateReason::shutting_down:
        return Text("it is shutting down");
    case StateReason::caught_up:
        return Text("it has caught up with the metadata");
    case StateReason::disk_full:
        return Text("its disk is full");
    }
    return {};
}

Text fault_message(const FaultRow& fault) {
    const Text node = fault.node ? node_text(*fault.node) : Text();
    switch (fault.kind) {
    case FaultKind::node_killed:
        return Text("%1 was killed", node);
    case FaultKind::node_stopped:
        return Text("%1 was stopped", node);
    case FaultKind::node_frozen:
        return Text("%1 is frozen", node);
    case FaultKind::az_cut:
        return Text("AZ %1 is cut off", fault.az);
    case FaultKind::link:
        return Text("Link AZ %1 → AZ %2: %3", fault.az, fault.to_az, link_text(fault.link));
    case FaultKind::disk_slow:
        return Text("Disk of %1 is slow: +%2 ms", node, fault.disk_delay_ms);
    case FaultKind::disk_full:
        return Text("Disk of %1 is full", node);
    case FaultKind::remote_store_slow:
        return Text("The remote store is slow: +%1 ms", fault.disk_delay_ms);
    case FaultKind::remote_store_unavailable:
        return Text("The remote store is unavailable");
    case FaultKind::power_lost:
        return Text("%1 lost power", node);
    case FaultKind::volume_lost:
        return Text("%1 lost its volume", node);
    case FaultKind::rule:
        break;
    }
    return {};
}

Text verdict_text(Verdict verdict) {
    switch (verdict) {
    case Verdict::not_running:
        return Text("Not running");
    case Verdict::healthy:
        return Text("Healthy");
    case Verdict::maintenance:
        return Text("Maintenance");

    case Verdict::at_risk:
        return Text("At risk");
    case Verdict::records_lost:
        return Text("Records lost");
    case Verdict::unknown:
        return Text("Health unknown");
    case Verdict::no_controller:
        return Text("No controller");
    case Verdict::writes_refused:
        return Text("Writes refused");
    case Verdict::offline:
        return Text("Partitions offline");
    }
    return {};
}

Text link_text(const LinkState& link) {
    std::vector<Text> parts;
    if (link.cut) parts.push_back(Text("cut"));
    if (link.latency_ms > 0) parts.push_back(Text("+%1 ms", link.latency_ms));
    if (link.loss > 0) parts.push_back(Text("%1 % loss", fmt::format("{:.3g}", link.loss * 100)));
    if (link.bandwidth > 0)
        parts.push_back(Text::verbatim(base::size_text(static_cast<double>(link.bandwidth)) + "/s"));
    return Text::join(parts, " · ");
}

Text application_state_text(ApplicationState state) {
    switch (state) {
    case ApplicationState::healthy:
        return Text("OK");
    case ApplicationState::stopped:
        return Text("Stopped");
    case ApplicationState::degraded:
        return Text("Degraded");
    case ApplicationState::stalled:
        return Text("Stalled");
    case ApplicationState::failing:
        return Text("Failing");
    case ApplicationState::unknown:
        break;
    }
    return Text("Unknown");
}

Text short_name(std::string_view name) {
    constexpr std::size_t max_bytes = 100;

    std::size_t end = std::min(name.size(), max_bytes);
    while (end > 0 && end < name.size() && (static_cast<unsigned char>(name[end]) & 0xc0U) == 0x80U)
        --end; // Inside a character.
    if (end == name.size() || (name.size() < 2 * max_bytes && is_internal_client(name)))
        return Text::name(name);
    return Text("%1…", name.substr(0, end));
}

Text first_names_text(const std::vector<std::string>& names, std::int64_t unnamed) {
    constexpr std::size_t max_names = 3;

    std::vector<Text> shown;
    for (const std::string& name : std::span(names).first(std::min(names.size(), max_names)))
        shown.push_back(short_name(name));

    const Text list = Text::join(shown, ", ");
    const std::int64_t others = std::ssize(names) - std::ssize(shown) + unnamed;
    return others == 0 ? list : Text("%1 and %2 more", list, Text::number(others));
}

} // namespace api
