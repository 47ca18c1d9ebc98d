#include "analysis/record_diff.h"

#include "analysis/excerpt.h"
#include "serde/json_diff.h"
#include "serde/record_fields.h"

#include <algorithm>
#include <map>

namespace api {
namespace {

struct RecordDiffer {
    using Part = RecordChange::Part;
    using ComparedText = std::optional<std::string_view>;

    std::size_t limit;
    RecordDiff diff{};

    void add(Part part, std::string_view path, ComparedText before, ComparedText after) {
        diff.is_truncated = diff.changes.size() == limit;
        if (diff.is_truncated) return;

        RecordChange change{part, excerpt(path)};
        if (before) change.before = excerpt_at_difference(*before, after.value_or(""));
        if (after) change.after = excerpt_at_difference(*after, before.value_or(""));
        diff.changes.push_back(std::move(change));
    }

    void compare_payloads(Part part, const DecodedRecord& before, const DecodedRecord& after) {
        const bool is_key = part == Part::key;
        const std::string root = is_key ? "key" : "$";
        const auto& bytes_a = is_key ? before.record.key : before.record.value;
        const auto& bytes_b = is_key ? after.record.key : after.record.value;
        const serde::Decoded& a = is_key ? before.key : before.value;
        const serde::Decoded& b = is_key ? after.key : after.value;

        if (!bytes_a && !bytes_b) return;
        if (!bytes_a) return add(part, root, {}, b.text);
        if (!bytes_b) return add(part, root, a.text, {});
        if (std::ranges::equal(bytes_a->bytes(), bytes_b->bytes())) return;

        const auto tree_a = a.tree(), tree_b = b.tree();
        if (tree_a && tree_b) {
            for (const serde::JsonChange& change : serde::diff_json(*tree_a, *tree_b, limit + 1))
                add(part, root + change.path.substr(1), change.before, change.after);
        } else if (a.cut || b.cut || a.text != b.text) {
            add(part, root, a.text, b.text);
        }
    }

    /// Headers with the same name are paired in their order.
    void compare_headers(const std::vector<Header>& before, const std::vector<Header>& after) {
        const auto text = [](const Header& header) -> std::string {
            return header.value ? serde::decode_header(*header.value).text : "null";
        };

        std::multimap<std::string_view, const Header*> unpaired;
        for (const Header& header : before) unpaired.emplace(header.key, &header);

        for (const Header& header : after) {
            const auto found = unpaired.lower_bound(header.key);
            if (found == unpaired.end() || found->first != header.key) {
                add(Part::header, "headers." + header.key, {}, text(header));
                continue;
            }

            const Header* earlier = unpaired.extract(found).mapped();
            if (earlier->value != header.value)
                add(Part::header, "headers." + header.key, text(*earlier), text(header));
        }

        for (const auto& [key, header] : unpaired)
            add(Part::header, "headers." + header->key, text(*header), {});
    }
};

} // namespace

RecordDiff diff_records(const DecodedRecord& before, const DecodedRecord& after, std::size_t limit) {
    RecordDiffer differ{limit};
    differ.compare_payloads(RecordChange::Part::key, before, after);
    differ.compare_payloads(RecordChange::Part::value, before, after);
    differ.compare_headers(before.record.headers, after.record.headers);
    return std::move(differ.diff);
}

} // namespace api
