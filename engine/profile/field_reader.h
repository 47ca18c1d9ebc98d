#pragma once
// Reads the values of one named field from records. Private to engine/profile; one thread at a time.

#include "profile/profile.h"
#include "serde/parsed_record.h"
#include "serde/record_writer.h"

namespace profile {

class FieldReader {
public:
    /// The error says how a field is written.
    static base::Result<FieldReader> parse(std::string_view text);

    const serde::RecordColumn& column() const { return column_; }
    bool is_in_same_payload(const FieldReader& other) const;

    /// The key, the value or the last header of the name. Null if there is none, or for a field such as the
    /// partition.
    serde::ParsedPayload* payload(serde::ParsedRecord& record);
    /// The key or the value, if this field needs it and it cannot be decoded. Otherwise null.
    serde::ParsedPayload* undecodable_payload(serde::ParsedRecord& record);

    /// Calls `use` with each value. A number has its canonical text.
    template <class Use>
    void for_each(serde::ParsedRecord& record, const Use& use) {
        serde::ParsedPayload* const part = payload(record);
        if (!part) return use(metadata(record.fields()));
        if (column_.path.empty()) return use(canonical(part->whole(storage_)));
        if (const serde::JsonTree* const tree = part->tree()) for_each(*tree, 0, column_.path, use);
    }
    /// The same for a path that starts at a node.
    template <class Use>
    void for_each(const serde::JsonTree& tree, std::uint32_t start, const serde::JsonPath& path,
                  const Use& use) {
        const auto use_node = [&](std::uint32_t node) {
            use(canonical(serde::value_at(tree, node, storage_)));
            return false;
        };
        path.any(tree, std::cref(use_node), start);
    }

private:
    explicit FieldReader(serde::RecordColumn column) : column_(std::move(column)) {}
    TypedText metadata(const serde::RecordFields& fields);
    TypedText canonical(TypedText value);

    serde::RecordColumn column_;
    serde::ParsedPayload header_;
    std::string storage_, number_storage_;
};

} // namespace profile
