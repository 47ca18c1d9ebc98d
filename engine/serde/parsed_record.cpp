#include "serde/parsed_record.h"

#include "serde/json_writer.h"

namespace serde {

void ParsedPayload::reset(const RecordFields& record, RecordPart part, const Decoder& decoder) {
    reset_to_header(record.payload(part));
    record_ = &record;
    decoder_ = &decoder;
    part_ = part;
}

void ParsedPayload::reset_to_header(std::optional<base::Bytes> bytes) {
    record_ = nullptr;
    bytes_ = bytes;
    decoded_.reset();
    is_parsed_ = has_tree_ = false;
}

const Decoded& ParsedPayload::decoded() {
    if (decoded_) return *decoded_;

    const MemberSet* const members = members_ ? &*members_ : nullptr;
    decoded_ = record_ ? record_->decode(part_, *decoder_, Decoder::max_text_bytes, members)
                       : decode_header(*bytes_);
    return *decoded_;
}

/// Whether the decoder would only copy the bytes, so that they can be parsed without it.
bool ParsedPayload::starts_as_plain_json() const {
    const std::string_view text = base::as_text(*bytes_);
    if (!record_ || !(text.starts_with('{') || text.starts_with('['))) return false;

    return decoder_->accepts_text() && !record_->topic_decoder && text.size() <= Decoder::max_text_bytes &&
           !find_schema_header(record_->headers, part_) && is_readable(*bytes_);
}

void ParsedPayload::parse() {
    is_parsed_ = true;
    if (!bytes_) return;
    if (starts_as_plain_json()) {
        has_tree_ = !tree_.assign(base::as_text(*bytes_));
        return;
    }

    const Decoded& payload = decoded();
    const bool may_be_json = !payload.cut && payload.format != Format::hex && payload.format != Format::uuid;
    has_tree_ = may_be_json && !tree_.assign(without_byte_order_mark(payload.text));
}

TypedText ParsedPayload::whole(std::string& storage) {
    if (!bytes_) return {ValueType::null, "null"};

    if (tree()) {
        TypedText root = value_at(tree_, 0, storage);
        const bool is_guessed = root.type == ValueType::number || root.type == ValueType::boolean;
        if (is_guessed && decoded().format == Format::text) root.type = ValueType::string;
        return root;
    }

    const Decoded& payload = decoded();
    const bool may_be_id = (!record_ || part_ == RecordPart::key) && !payload.is_undecodable_frame();
    const bool is_wanted_as_hex = payload.format == Format::hex && (payload.tried.empty() || may_be_id);
    const bool is_opaque = payload.may_hide_fields() && !is_wanted_as_hex;
    return {is_opaque ? ValueType::undecodable : ValueType::string, payload.text};
}

} // namespace serde
