#include "api/documents/pipeline_specs.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace api {
namespace {

/// The text does not depend on the order of members.
std::string pipeline_value_text(const base::Json& value) {
    if (value.is_string()) return std::string(value.get_string());
    if (!value.is_structured()) return base::json_text(value);

    std::vector<std::string> parts;
    if (value.is_array()) {
        for (const base::Json& item : value.get_array()) parts.push_back(pipeline_value_text(item));
        return fmt::format("[{}]", fmt::join(parts, ", "));
    }

    for (const auto& [path, text] : pipeline_fields(value.get_object())) parts.push_back(path + ": " + text);
    return fmt::format("{{{}}}", fmt::join(parts, ", "));
}

} // namespace

bool has_pipelines(const ClusterResources& resources) {
    return std::ranges::any_of(pipeline_sections, [&](const PipelineSection& section) {
        return resources.*section.list && !(resources.*section.list)->empty();
    });
}

PipelineSpec pipeline_spec(ResourceType type, const base::JsonObject& request) {
    std::string name = base::text_at(
        request, std::ranges::find(pipeline_sections, type, &PipelineSection::type)->name_member);
    if (type == ResourceType::mapping)
        name += fmt::format(" from {}", fmt::join(base::texts_at(request, "Topics"), ", "));
    return {std::move(name), base::json_text(request)};
}

base::JsonObject pipeline_request(const PipelineSpec& spec) {
    return base::parse_object(spec.request).value_or(base::JsonObject());
}

std::map<std::string, std::string> pipeline_fields(const base::JsonObject& request) {
    std::map<std::string, std::string> fields;
    for (const auto& member : request) {
        const std::string key = member.key();
        if (const base::JsonObject* nested = member.value().if_object())
            for (const auto& [path, text] : pipeline_fields(*nested)) fields[key + '.' + path] = text;
        else
            fields[key] = pipeline_value_text(member.value());
    }

    return fields;
}

} // namespace api
