#pragma once
// A record whose key and value are decoded and parsed on demand, at most once. An instance reuses its memory
// for the next record, so a scan keeps one for each thread.

#include "serde/record_fields.h"
#include "serde/value_type.h"

namespace serde {

/// A key, a value or the value of a header.
class ParsedPayload {
public:
    /// The record and the decoder must outlive their use here.
    void reset(const RecordFields& record, RecordPart part, const Decoder& decoder);
    /// From now on, a tree or a text may lack the other members.
    void limit_to(MemberSet members) { members_ = std::move(members); }
    void reset_to_header(std::optional<base::Bytes> bytes);

    bool is_null() const { return !bytes_; }
    base::Bytes bytes() const { return bytes_.value_or(base::Bytes()); }
    /// Null unless the payload is JSON, or is decoded as JSON.
    const JsonTree* tree() {
        if (!is_parsed_) parse();
        return has_tree_ ? &tree_ : nullptr;
    }
    /// REQUIRES: !is_null().
    const Decoded& decoded();

    /// Whether the payload may have fields that cannot be read.
    bool hides_fields() { return bytes_ && !tree() && decoded().may_hide_fields(); }
    /// The payload as one value. Plain text such as the key 42 is a string, and so is a binary ID.
    TypedText whole(std::string& storage);

private:
    void parse();
    bool starts_as_plain_json() const;

    const RecordFields* record_ = nullptr; ///< Null for a header.
    const Decoder* decoder_ = nullptr;
    RecordPart part_ = RecordPart::value;
    std::optional<base::Bytes> bytes_;
    std::optional<MemberSet> members_;

    std::optional<Decoded> decoded_;
    JsonTree tree_;
    bool is_parsed_ = false, has_tree_ = false;
};

class ParsedRecord {
public:
    ParsedRecord(Decoder key, Decoder value)
        : key_decoder_(std::move(key)), value_decoder_(std::move(value)) {}

    /// `record` must outlive its use here.
    void reset(const RecordFields& record) {
        record_ = &record;
        key_.reset(record, RecordPart::key, key_decoder_);
        value_.reset(record, RecordPart::value, value_decoder_);
    }

    const RecordFields& fields() const { return *record_; }
    ParsedPayload& payload(RecordPart part) { return part == RecordPart::key ? key_ : value_; }

private:
    Decoder key_decoder_, value_decoder_;
    const RecordFields* record_ = nullptr;
    ParsedPayload key_, value_;
};

/// The text refers to the tree or to `storage`.
inline TypedText value_at(const JsonTree& tree, std::uint32_t node, std::string& storage) {
    static constexpr ValueType types[] = {ValueType::object, ValueType::array,   ValueType::string,
                                          ValueType::number, ValueType::boolean, ValueType::null};
    return {types[static_cast<std::size_t>(tree.node(node).kind)], tree.value(node, storage)};
}

} // namespace serde
