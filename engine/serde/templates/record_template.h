#pragma once
// A named record whose texts may contain variables such as {{uuid}}. template_renderer.h turns it into
// records. Values only; any thread.

#include "base/partitioner.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace serde {

/// A key, a value, or the value of a header.
struct TemplatePart {
    std::optional<std::string> text{}; ///< UTF-8. If unset, the part is null unless `is_sample`.
    /// How the text becomes bytes if there is no subject: one of template_formats().
    std::string format = "text";
    std::string subject{};    ///< If set, the text is JSON that this subject's schema encodes.
    std::int32_t version = 0; ///< Of the subject; 0 is the latest.
    std::string message{};    ///< The Protobuf message; empty is the first.
    bool is_sample = false;   ///< The part has no text, and is a random value of the schema.

    /// The version and the message of another subject do not apply to the new one.
    void set_subject(const std::string& name) {
        if (name != subject) *this = {.text = text, .subject = name, .is_sample = is_sample};
    }
    bool operator==(const TemplatePart&) const = default;
};

struct TemplateHeader {
    std::string name;
    TemplatePart value; ///< It has no subject.

    bool operator==(const TemplateHeader&) const = default;
};

struct RecordTemplate {
    std::string name{};
    std::string topic{};                     ///< The topic to use if the sender names none. May be empty.
    std::optional<std::int32_t> partition{}; ///< See partition_in().
    TemplatePart key{}, value{};
    std::vector<TemplateHeader> headers{};
    base::Partitioner partitioner = base::Partitioner::murmur2;

    /// A partition that was chosen for one topic does not apply to another.
    std::optional<std::int32_t> partition_in(std::string_view target) const {
        return topic.empty() || topic == target ? partition : std::nullopt;
    }
    bool operator==(const RecordTemplate&) const = default;
};

} // namespace serde
