#include "app/ctl/scenarios/delivery_audit.h"

#include <algorithm>
#include <utility>

namespace ctl {

void DeliveryAudit::add_input(std::string_view id, std::optional<std::string_view> key, RecordPlace place) {
    const std::hash<std::string_view> hash;
    inputs_.push_back(
        {hash(id), key ? hash(*key) + (static_cast<std::uint64_t>(place.partition) << 32U) : 0, place});
    ++findings_.inputs;
}

/// Sorts the inputs by ID, and keeps the first of each.
void DeliveryAudit::index_inputs() {
    if (std::exchange(is_indexed_, true)) return;
    std::sort(inputs_.data(), inputs_.data() + inputs_.size(),
              [](const Input& a, const Input& b) { return a.id != b.id ? a.id < b.id : a.place < b.place; });

    std::size_t kept = 0;
    for (const Input& input : inputs_) {
        if (kept == 0 || inputs_[kept - 1].id != input.id)
            inputs_[kept++] = input;
        else if (allows_repeats_)
            ++inputs_[kept - 1].copies;
    }

    findings_.repeated_inputs = allows_repeats_ ? static_cast<std::int64_t>(inputs_.size() - kept) : 0;
    inputs_.resize(kept);
}

/// Only the first output of an input counts for the order, because at-least-once delivery replays records.
void DeliveryAudit::add_output(std::string_view id, RecordPlace place) {
    index_inputs();
    ++findings_.outputs;

    const std::uint64_t hash = std::hash<std::string_view>()(id);
    Input* const end = inputs_.data() + inputs_.size();
    Input* const input =
        std::partition_point(inputs_.data(), end, [hash](const Input& it) { return it.id < hash; });
    if (input == end || input->id != hash) return;

    if (++input->outputs > input->copies) findings_.duplicated.add(place);
    if (input->outputs > 1 || input->key == 0) return;

    std::int64_t& reached = reached_[input->key + static_cast<std::uint64_t>(place.partition)];
    if (input->place.offset < reached) findings_.reordered.add(place);
    reached = std::max(reached, input->place.offset);
}

DeliveryFindings DeliveryAudit::findings() {
    index_inputs();
    DeliveryFindings all = findings_;
    for (const Input& input : inputs_)
        if (input.outputs == 0) all.missing.add(input.place);
    return all;
}

} // namespace ctl
