#include "serde/templates/template_renderer.h"

#include "serde/editing/editable_payload.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace serde {
namespace {

constexpr std::size_t first_header_part = 2;

std::vector<const TemplatePart*> template_parts(const RecordTemplate& source) {
    std::vector<const TemplatePart*> parts{&source.key, &source.value};
    for (const TemplateHeader& header : source.headers) parts.push_back(&header.value);
    return parts;
}

/// The trial has its own random numbers, so that it does not change the records of a seeded run.
std::optional<TemplateError> render_trial_records(const TemplateRenderer& renderer) {
    constexpr std::int64_t max_records = 100;
    constexpr std::int64_t typical_time_ms = 1'800'000'000'000;
    constexpr std::size_t max_bytes = 64 << 10;

    base::Rng rng(0);
    std::size_t bytes = 0;
    for (std::int64_t sequence = 1; sequence <= max_records && bytes < max_bytes; ++sequence) {
        const auto record = renderer.render({sequence, typical_time_ms, rng});
        if (!record) return record.error();
        bytes += std::max(rendered_size(*record), template_size(renderer.source()));
    }
    return std::nullopt;
}

} // namespace

base::Error TemplateError::to_error(const RecordTemplate& source) const {
    std::string place = part == 0 ? "key" : "value";
    if (part >= first_header_part)
        place = fmt::format("header {:?}", source.headers.at(part - first_header_part).name);

    std::string text = source.name.empty() ? "Cannot encode the " : fmt::format("Template {}, ", source.name);
    text += fmt::format("{}: {}", place, describe(cause));
    if (!text.ends_with('.') && !text.ends_with('?')) text += '.';
    return {base::ErrorCategory::invalid_argument, std::move(text)};
}

std::size_t rendered_size(const RecordDraft& record) {
    const auto bytes_of = [](const Payload& payload) { return payload ? payload->size() : 0; };

    std::size_t bytes = bytes_of(record.key) + bytes_of(record.value);
    for (const auto& header : record.headers)
        bytes += sizeof header + header.first.size() + bytes_of(header.second);
    return bytes;
}

std::size_t template_size(const RecordTemplate& source) {
    std::size_t bytes = source.topic.size();
    for (const TemplatePart* part : template_parts(source))
        bytes += (part->text ? part->text->size() : 0) + part->subject.size() + part->message.size();
    for (const TemplateHeader& header : source.headers) bytes += sizeof header + header.name.size();
    return bytes;
}

std::vector<std::string_view> template_formats() {
    std::vector<std::string_view> names;
    for (int i = static_cast<int>(Format::text); i <= static_cast<int>(Format::message_pack); ++i)
        names.push_back(name(static_cast<Format>(i)));
    return names;
}

std::optional<TemplateError> check_template(const RecordTemplate& source) {
    RecordTemplate without_schemas = source;
    for (TemplatePart* part : {&without_schemas.key, &without_schemas.value})
        if (!part->subject.empty()) *part = {.text = part->text};

    const auto renderer = TemplateRenderer::compile(std::move(without_schemas));
    if (!renderer) return renderer.error();
    return std::nullopt;
}

SchemaResult<TemplateRenderer::PartEncoder> TemplateRenderer::encoder_for(const TemplatePart& part,
                                                                          std::optional<Encoder> schema) {
    using Encoded = SchemaResult<std::vector<base::Byte>>;
    if (!part.text && !part.is_sample) return PartEncoder();

    if (part.is_sample || !part.subject.empty()) {
        if (!schema) return SchemaError{"the schema is missing. Name a subject for the key or the value."};
        if (!part.message.empty()) {
            if (const auto selected = schema->select_message(part.message); !selected)
                return SchemaError{selected.error().detail};
        }
        return PartEncoder([schema, is_sample = part.is_sample](std::string_view text, base::Rng& rng) {
            return is_sample ? schema->encode_sample(rng) : schema->encode(text);
        });
    }

    const auto formats = template_formats();
    if (std::ranges::count(formats, part.format) == 0) {
        return SchemaError{
            fmt::format("unknown format {:?}. The formats are: {}.", part.format, fmt::join(formats, ", "))};
    }

    const auto created = PayloadEncoder::create({.format = *find_format(part.format)});
    if (!created) return SchemaError{created.error().detail};
    return PartEncoder([encoder = *created](std::string_view text, base::Rng&) -> Encoded {
        auto encoded = encoder.encode(text);
        if (!encoded) return encoded.error();
        return std::move(encoded->bytes);
    });
}

base::Result<TemplateRenderer, TemplateError>
TemplateRenderer::compile(RecordTemplate source, std::optional<Encoder> key_encoder,
                          std::optional<Encoder> value_encoder) {
    TemplateRenderer renderer;
    renderer.source_ = std::move(source);

    const auto parts = template_parts(renderer.source_);
    std::vector<std::optional<Encoder>> schemas{std::move(key_encoder), std::move(value_encoder)};
    schemas.resize(parts.size());

    for (std::size_t i = 0; i < parts.size(); ++i) {
        const TemplatePart& part = *parts[i];
        const bool has_json_format = part.format == "json" || part.format == "msgpack";
        const auto added =
            renderer.texts_.add(part.text.value_or(""), part.text && part.subject.empty() && has_json_format);
        if (!added) return TemplateError{i, added.error()};

        auto encoder = encoder_for(part, std::move(schemas[i]));
        if (!encoder) return TemplateError{i, encoder.error()};
        renderer.encoders_.push_back(std::move(*encoder));
    }

    if (const auto error = render_trial_records(renderer)) return *error;
    return renderer;
}

base::Result<RecordDraft, TemplateError> TemplateRenderer::render(const TemplateInput& input) const {
    const std::vector<std::string> texts = texts_.render(input);

    RecordDraft record;
    for (std::size_t i = 0; i < texts.size(); ++i) {
        Payload payload;
        if (encoders_[i]) {
            auto encoded = encoders_[i](texts[i], input.rng);
            if (!encoded) return TemplateError{i, encoded.error()};
            payload = std::move(*encoded);
        }

        if (i >= first_header_part)
            record.headers.emplace_back(source_.headers[i - first_header_part].name, std::move(payload));
        else
            (i == 0 ? record.key : record.value) = std::move(payload);
    }
    return record;
}

} // namespace serde
