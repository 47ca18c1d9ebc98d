#include "app/ctl/records/record_import.h"

#include "serde/editing/editable_payload.h"
#include "serde/export_checksum.h"
#include "serde/record_file.h"

#include <fmt/format.h>

namespace ctl {

RecordImporter::RecordImporter(const Invocation& call) : call_(call), schemas_(make_schema_resolver(call)) {}

base::Result<> RecordImporter::parse(std::string_view line, client::ProducerRecord& record) {
    auto draft = serde::parse_json_record(line);
    if (!draft) return draft.error();
    if (!serde::is_whole_record(std::string(line))) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "it has unknown fields; without --json the whole line is the value");
    }

    for (const auto part : {serde::RecordPart::key, serde::RecordPart::value}) {
        const bool is_key = part == serde::RecordPart::key;
        const serde::Payload& json = is_key ? draft->key_json : draft->value_json;
        if (json && call_.has(is_key ? "--key-subject" : "--value-subject"))
            (is_key ? draft->key : draft->value) = json;
        else if (const auto encoded = encode_edit(part, *draft); !encoded)
            return encoded;
    }

    const bool is_placed_by_option =
        call_.has("--partition") || call_.has("--partitioner") || (record.key && !draft->key);
    if (!is_placed_by_option && serde::returns_to_partition(draft->topic, record.topic))
        record.partition = draft->partition;
    if (draft->key) record.key = std::move(draft->key);
    record.value = std::move(draft->value);
    if (draft->timestamp_ms) record.timestamp_ms = draft->timestamp_ms;
    for (auto& [name, value] : draft->headers) {
        client::RecordHeader& header = record.headers.emplace_back();
        header.key = std::move(name);
        header.value = std::move(value);
    }
    return {};
}

base::Result<> RecordImporter::encode_edit(serde::RecordPart part, serde::RecordDraft& draft) {
    const bool is_key = part == serde::RecordPart::key;
    const auto& original = is_key ? draft.key_original : draft.value_original;
    if (!original) return {};

    const char* const name = is_key ? "key" : "value";
    const auto refusal = [&](std::string_view cause) {
        if (cause.ends_with('.')) cause.remove_suffix(1);
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("{0} {1} from {0}Base64, and cannot be encoded: {2}. Pass --{0}-subject, or remove "
                        "{0}Base64 to write it as text",
                        name, original->json_checksum.empty() ? "may differ" : "was edited to differ",
                        cause));
    };

    const auto header = serde::find_schema_header(draft.headers, part);
    const auto frame = serde::parse_frame(original->bytes, header);
    if (schemas_->needs_lookup(part, original->bytes, header)) schemas_->resolve([] {});
    const serde::ResolvedSchemaPtr found = frame ? schemas_->cache().find(frame->id) : nullptr;
    if (!found) {
        return refusal(schemas_->is_unavailable() ? "the schema registry is unavailable"
                                                  : "it has no known schema");
    }
    if (!found->schema) return refusal(found->error);

    // The export may be of another cluster, where the ID means another schema.
    const serde::Decoded before = serde::decode_frame(*frame, *found->schema);
    const std::string checksum = serde::checksum_of_json(before.text);
    if (!before.tried.empty() || (!original->json_checksum.empty() && checksum != original->json_checksum)) {
        return refusal(fmt::format("schema {} of this registry is not the one of the export",
                                   serde::schema_id_text(frame->id)));
    }

    std::vector<base::Byte>& payload = is_key ? *draft.key : *draft.value;
    if (serde::checksum_of_json(base::as_text(payload)) == checksum) {
        payload = original->bytes;
        return {};
    }

    const auto encoder = serde::PayloadEncoder::for_edit_of(*frame, found->schema);
    if (!encoder) return refusal(encoder.error().detail);

    auto encoded = encoder->encode(base::as_text(payload));
    if (!encoded) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("the edited {} does not match its schema: {}", name, describe(encoded.error())));
    }

    payload = std::move(encoded->bytes);
    ++edits_;
    return {};
}

} // namespace ctl
