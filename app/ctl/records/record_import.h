#pragma once
// Reads the lines of `consume -o json` for `produce --json`. One thread. Source: decision 0144.

#include "app/ctl/records/record_schemas.h"
#include "app/ctl/records/record_text.h"
#include "serde/record_draft.h"

namespace ctl {

class RecordImporter {
public:
    /// `call` must outlive it.
    explicit RecordImporter(const Invocation& call);

    /// Parses `line` into `record`. A part that has a --PART-subject is left as JSON. Otherwise an unedited
    /// part gets its exported bytes, and an edited one is encoded with their schema, which may block.
    base::Result<> parse(std::string_view line, client::ProducerRecord& record);
    /// The number of edited keys and values that parse() has encoded.
    std::int64_t edits() const { return edits_; }

private:
    base::Result<> encode_edit(serde::RecordPart part, serde::RecordDraft& draft);

    const Invocation& call_;
    std::shared_ptr<client::SchemaResolver> schemas_;
    std::int64_t edits_ = 0;
};

} // namespace ctl
