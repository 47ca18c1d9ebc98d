#pragma once
// TemplateRenderer fills in a template's variables and encodes its parts. Everything that sends a template
// uses it. Immutable; any thread.

#include "serde/record_draft.h"
#include "serde/schema/encoder.h"
#include "serde/templates/record_template.h"
#include "serde/templates/template_texts.h"

namespace serde {

struct TemplateError {
    std::size_t part = 0; ///< 0 is the key, 1 the value, and the headers follow.
    SchemaError cause;

    /// Such as "Template order, value: line 2, column 9: unknown variable uid. Did you mean uuid?"
    base::Error to_error(const RecordTemplate& source) const;
};

/// "text", "json", "hex", "int64" and the other formats of decoder.h that need no schema.
std::vector<std::string_view> template_formats();

/// About how many bytes the record takes, for limits on batches and seeds.
std::size_t rendered_size(const RecordDraft& record);
/// About how many bytes the template takes. The time to render a record grows with it.
std::size_t template_size(const RecordTemplate& source);

/// Finds the errors that do not depend on a schema.
std::optional<TemplateError> check_template(const RecordTemplate& source);

class TemplateRenderer {
public:
    /// A part that has a subject needs that subject's encoder. Trial records are rendered, so that a template
    /// that does not fit its schema fails here. A rare value can still fail in render().
    static base::Result<TemplateRenderer, TemplateError> compile(RecordTemplate source,
                                                                 std::optional<Encoder> key_encoder = {},
                                                                 std::optional<Encoder> value_encoder = {});

    const RecordTemplate& source() const { return source_; }
    /// Sets the key, the value and the headers. For the partition, see RecordTemplate::partition_in().
    base::Result<RecordDraft, TemplateError> render(const TemplateInput& input) const;

private:
    using PartEncoder = std::function<SchemaResult<std::vector<base::Byte>>(std::string_view, base::Rng&)>;

    TemplateRenderer() = default;
    static SchemaResult<PartEncoder> encoder_for(const TemplatePart& part, std::optional<Encoder> schema);

    RecordTemplate source_;
    TemplateTexts texts_;
    std::vector<PartEncoder> encoders_; ///< By TemplateError::part. Empty for a null part.
};

} // namespace serde
