#include "profile/field_columns.h"

#include "profile/decimal.h"
#include "profile/hashing.h"
#include "serde/json_path.h"

#include <charconv>

namespace profile {

FieldColumns::FieldColumns()
    : key_(add_column(nullptr, "key")), value_(add_column(nullptr, "$")),
      headers_(add_column(nullptr, "headers")), partition_(add_column(nullptr, "partition")),
      size_(add_column(nullptr, "size")), previous_(size_) {}

FieldColumn* FieldColumns::add_column(FieldColumn* parent, std::string path) {
    if (columns_.size() >= max_fields || path.size() > max_path_bytes) {
        has_omitted_paths_ = true;
        return nullptr;
    }

    if (parent) parent->has_children = true;
    return &columns_.emplace_back(FieldColumn{.path = std::move(path), .parent = parent});
}

FieldColumn* FieldColumns::member_of(FieldColumn* parent, std::string_view name) {
    FieldColumn*& member = previous_->likely_next;
    if (member && member->parent == parent && member->name == name) return member;
    if (const auto found = members_.find({parent, name}); found != members_.end())
        return member = found->second;

    member = add_column(parent, parent->path + serde::JsonPath::step_to(name));
    if (!member) return nullptr;
    member->name = name;
    members_.emplace(std::pair<const FieldColumn*, std::string_view>(parent, member->name), member);
    return member;
}

FieldColumn* FieldColumns::elements_of(FieldColumn* parent) {
    if (!parent->elements) parent->elements = add_column(parent, parent->path + "[*]");
    return parent->elements;
}

void FieldColumns::add_value(FieldColumn& column, TypedText value) {
    FieldColumn::Entry entry{.record = static_cast<std::uint32_t>(moments_.size() - 1), .type = value.type};

    if (value.type == ValueType::number) value.text = canonical_number(value.text, number_storage_);
    if (is_scalar(value.type)) {
        const std::string_view shown = shown_part(value.text);
        entry.hash = hash_of(value);
        entry.size = static_cast<std::uint16_t>(shown.size());
        entry.is_cut = shown.size() < value.text.size();

        const std::size_t end = column.text_size + shown.size();
        if (end > column.texts.size()) column.texts.resize(2 * end);
        std::ranges::copy(shown, column.texts.data() + std::exchange(column.text_size, end));
    }

    column.entries.push_back(entry);
    value_bytes_ += sizeof entry + entry.size;
    previous_ = &column;
}

void FieldColumns::add_integer(FieldColumn& column, std::int64_t number) {
    char digits[std::numeric_limits<std::int64_t>::digits10 + 2];
    const char* const end = std::to_chars(std::begin(digits), std::end(digits), number).ptr;
    add_value(column, {ValueType::number, std::string_view(digits, end)});
}

bool FieldColumns::add_payload(FieldColumn* column, serde::ParsedPayload& payload) {
    const TypedText whole = payload.whole(value_storage_);
    add_value(*column, whole);
    if (whole.type != ValueType::object && whole.type != ValueType::array)
        return whole.type != ValueType::undecodable;

    // The nodes are in the order of the text, so a node's parent has its column already.
    const serde::JsonTree& tree = *payload.tree();
    if (column_of_node_.size() < tree.size()) column_of_node_.resize(tree.size());
    column_of_node_[0] = column;

    for (std::uint32_t node = 1; node < tree.size(); ++node) {
        FieldColumn* const parent = column_of_node_[tree.node(node).parent];
        FieldColumn* own = nullptr;
        if (parent) {
            own =
                tree.has_name(node) ? member_of(parent, tree.name(node, name_storage_)) : elements_of(parent);
        }

        column_of_node_[node] = own;
        if (own) add_value(*own, serde::value_at(tree, node, value_storage_));
    }
    return true;
}

serde::ParsedPayload* FieldColumns::add(serde::ParsedRecord& record) {
    const serde::RecordFields& fields = record.fields();
    moments_.push_back({fields.timestamp_ms, fields.offset});

    serde::ParsedPayload& key = record.payload(serde::RecordPart::key);
    serde::ParsedPayload& value = record.payload(serde::RecordPart::value);
    serde::ParsedPayload* undecodable = nullptr;
    if (!add_payload(key_, key)) undecodable = &key;
    if (!add_payload(value_, value)) undecodable = &value;

    for (const auto& [name, bytes] : fields.headers) {
        header_.reset_to_header(bytes);
        if (FieldColumn* const column = member_of(headers_, name)) add_payload(column, header_);
    }

    add_integer(*partition_, fields.partition);
    add_integer(*size_, fields.size());
    return undecodable;
}

void FieldColumns::clear() {
    // Each of many columns could otherwise keep the memory of a time when it had most of the values.
    constexpr std::size_t spare_entries = 8;
    for (FieldColumn& column : columns_) {
        if (column.entries.capacity() > 4 * column.entries.size() + spare_entries) {
            column.entries = std::vector<FieldColumn::Entry>();
            column.texts = std::vector<char>();
        }
        column.entries.clear();
        column.text_size = 0;
    }

    moments_.clear();
    value_bytes_ = 0;
}

} // namespace profile
