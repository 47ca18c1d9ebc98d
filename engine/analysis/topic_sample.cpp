#include "analysis/topic_sample.h"

#include "base/text.h"
#include "serde/schema/framing.h"
#include <algorithm>

namespace api {

std::optional<TopicSample::Form> TopicSample::form_of(std::optional<base::Bytes> payload,
                                                      std::optional<base::Bytes> schema_header) {
    if (!payload) return std::nullopt;
    if (serde::has_schema_id(*payload, schema_header)) return Form::schema;

    const std::string_view text = base::trimmed(base::as_text(*payload));
    return text.starts_with('{') && text.ends_with('}') ? Form::json : Form::other;
}

void TopicSample::add(const RecordsResponse& page) {
    for (const Record& record : page.records) {
        const auto form = [&](const std::optional<base::Buffer>& payload, serde::RecordPart part) {
            return payload ? form_of(payload->bytes(), serde::find_schema_header(record.headers, part))
                           : std::nullopt;
        };

        Sampled sampled{record.partition,
                        {},
                        form(record.key, serde::RecordPart::key),
                        form(record.value, serde::RecordPart::value)};
        if (record.key) sampled.key.emplace(record.key->bytes().begin(), record.key->bytes().end());
        records_.push_back(std::move(sampled));
    }
}

std::optional<TopicSample::Form> TopicSample::usual_form(std::optional<Form> Sampled::* part) const {
    std::optional<Form> usual;
    for (const Sampled& record : records_) {
        if (!(record.*part)) continue;
        if (usual && usual != record.*part) return std::nullopt;
        usual = record.*part;
    }
    return usual;
}

bool TopicSample::is_placed_by(base::Partitioner partitioner, std::int32_t partitions) const {
    return std::ranges::all_of(records_, [&](const Sampled& record) {
        return base::keyed_partition(partitioner, record.key, partitions).value_or(record.partition) ==
               record.partition;
    });
}

Text TopicSample::partition_mismatch(const ProduceRecord& record, std::int32_t partitions) const {
    if (!record.key || partitions < 2) return {};

    std::vector<base::Partitioner> fitting{base::Partitioner::murmur2, base::Partitioner::consistent_random};
    std::erase_if(fitting, [&](base::Partitioner it) { return !is_placed_by(it, partitions); });

    if (record.partition) {
        const auto agrees = [&](base::Partitioner it) {
            return base::keyed_partition(it, record.key, partitions).value_or(*record.partition) ==
                   record.partition;
        };
        const auto has_key_elsewhere = [&](const Sampled& it) {
            return it.key == record.key && it.partition != record.partition;
        };
        if (const auto other = std::ranges::find_if(records_, has_key_elsewhere); other != records_.end()) {
            return Text(
                "This key has records in partition %1. Order and compaction apply only within a partition.",
                other->partition);
        }

        if (fitting.empty() || std::ranges::any_of(fitting, agrees)) return {};
        return Text("A partitioner would not put this key in partition %1. Order and compaction apply only "
                    "within a partition.",
                    *record.partition);
    }
    if (std::ranges::count(fitting, record.partitioner) > 0) return {};

    const Text effect("The keys in this topic are not where the partitioner %1 puts them. Order and "
                      "compaction apply only within a partition.",
                      base::partitioner_name(record.partitioner));
    if (fitting.empty()) return effect;
    return Text::join(
        {effect, Text("They fit the partitioner %1.", base::partitioner_name(fitting.front()))});
}

Text TopicSample::mismatch(const ProduceRecord& record, std::int32_t partitions) const {
    const auto key = form_of(record.key, serde::find_schema_header(record.headers, serde::RecordPart::key));
    const auto value =
        form_of(record.value, serde::find_schema_header(record.headers, serde::RecordPart::value));
    const auto keys = usual_form(&Sampled::key_form), values = usual_form(&Sampled::value_form);

    std::vector<Text> differences{partition_mismatch(record, partitions)};
    if (key && keys && (key == Form::schema) != (keys == Form::schema)) {
        differences.push_back(
            keys == Form::schema
                ? Text("The newest keys in this topic have a schema, and this one has none.")
                : Text("The newest keys in this topic have no schema, and this one has one."));
    }
    if (value && values == Form::schema && value != values)
        differences.push_back(Text("The newest values in this topic have a schema, and this one has none."));
    if (value && values == Form::json && value != values) {
        differences.push_back(
            Text("The newest values in this topic are plain JSON objects, and this one is not."));
    }
    return Text::join(differences);
}

} // namespace api
