#pragma once
// Tells whether a record will match those already in its topic, before it is sent. Pure; any thread.

#include "api/commands/record_commands.h"
#include "api/text.h"

namespace api {

class TopicSample {
public:
    /// Reads the newest records. Pass each page to add().
    static ScanRecords scan(const std::string& topic) { return {.topic = topic, .limit = 20}; }
    void add(const RecordsResponse& page);

    /// Says that the topic's keys are placed by another partitioner, or that its keys or values all have a
    /// schema or are all JSON, unlike the record's. Empty if the sample shows no difference.
    Text mismatch(const ProduceRecord& record, std::int32_t partitions) const;

private:
    enum class Form { other, json, schema };
    struct Sampled {
        std::int32_t partition = 0;
        std::optional<std::vector<base::Byte>> key;
        std::optional<Form> key_form, value_form; ///< Unset for null.
    };

    static std::optional<Form> form_of(std::optional<base::Bytes> payload,
                                       std::optional<base::Bytes> schema_header);
    std::optional<Form> usual_form(std::optional<Form> Sampled::* part) const;
    bool is_placed_by(base::Partitioner partitioner, std::int32_t partitions) const;
    Text partition_mismatch(const ProduceRecord& record, std::int32_t partitions) const;

    std::vector<Sampled> records_;
};

} // namespace api
