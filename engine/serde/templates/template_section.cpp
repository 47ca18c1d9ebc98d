#include "serde/templates/template_section.h"

#include "base/stored_format.h"
#include "base/text.h"
#include "base/utf8.h"
#include "serde/templates/built_in_templates.h"
#include "serde/templates/template_renderer.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace serde {
namespace {

/// Unlike DocumentField::text(), it has no limit on the length, and takes a number as it is written.
std::string read_template_text(const DocumentField& field) {
    using enum DocumentNode::Kind;
    if (field.is(string) || field.is(number) || field.is(boolean)) return field.node().text;
    return field.text();
}

TemplatePart read_template_part(const DocumentField& field) {
    if (!field || field.is(DocumentNode::Kind::null)) return {};
    if (!field.is(DocumentNode::Kind::map)) return {.text = read_template_text(field)};

    if (!field["text"] && !field["sample"])
        field.fail("a string, null, or an object with the key text is expected here. Put JSON in quotes.");

    TemplatePart part;
    if (field["subject"]) {
        field.expect_keys({"text", "subject", "version", "message", "sample"});
        part.subject = field["subject"].text();
        if (field["version"])
            part.version = static_cast<std::int32_t>(field["version"].integer(1, INT32_MAX));
        if (field["message"]) part.message = field["message"].text();
        if (field["sample"]) part.is_sample = field["sample"].boolean();
    } else {
        field.expect_keys({"text", "format", "subject"});
        if (field["format"]) part.format = field["format"].text();
    }

    if (!part.is_sample) part.text = read_template_text(field["text"]);
    if (part.is_sample && field["text"]) field["text"].fail("a sample has no text. Remove one of them.");
    return part;
}

std::string read_template_name(const DocumentField& field) {
    const auto is_control = [](unsigned char c) { return c < ' ' || c == 0x7f; };

    const std::string text = field.text();
    if (text.size() > 100 || base::trimmed(text) != text || std::ranges::any_of(text, is_control))
        field.fail("a name has at most 100 bytes, no control characters, and no spaces at its ends.");
    if (find_template({}, text)) field.fail("a built-in template has this name. Choose another one.");
    return text;
}

RecordTemplate read_template(const DocumentField& item) {
    item.expect_keys({"name", "topic", "partition", "partitioner", "key", "value", "headers"});

    RecordTemplate record;
    record.name = read_template_name(item["name"]);
    if (item["topic"]) record.topic = item["topic"].text();
    if (item["partition"])
        record.partition = static_cast<std::int32_t>(item["partition"].integer(0, INT32_MAX));
    if (const DocumentField field = item["partitioner"])
        record.partitioner = static_cast<base::Partitioner>(field.choice({"murmur2", "consistent_random"}));

    if (!item["value"]) item["value"].fail("this key is missing. For a tombstone, write null.");
    record.key = read_template_part(item["key"]);
    record.value = read_template_part(item["value"]);

    std::vector<DocumentField> parts{item["key"], item["value"]};
    if (const DocumentField headers = item["headers"]; headers.is(DocumentNode::Kind::map)) {
        for (const DocumentField& header : headers.members()) {
            record.headers.push_back({header.key(), read_template_part(header)});
            parts.push_back(header);
        }
    } else if (headers) {
        for (const DocumentField& header : headers.items()) {
            header.expect_keys({"name", "value"});
            record.headers.push_back({header["name"].text(true), read_template_part(header["value"])});
            parts.push_back(header["value"]);
        }
    }

    if (const auto error = check_template(record)) parts[error->part].fail(describe(error->cause));
    return record;
}

void add_template_part(DocumentNode& parent, const char* key, const TemplatePart& part) {
    using enum DocumentNode::Kind;
    if (!part.text && !part.is_sample) {
        parent.add(key, null, "null");
        return;
    }
    if (part.text && part.subject.empty() && part.format == "text") {
        parent.add(key, string, *part.text);
        return;
    }

    DocumentNode& node = parent.add(key, map);
    if (part.subject.empty()) {
        node.add("format", string, part.format);
    } else {
        node.add("subject", string, part.subject);
        if (part.version > 0) node.add("version", number, std::to_string(part.version));
        if (!part.message.empty()) node.add("message", string, part.message);
    }

    if (part.is_sample)
        node.add("sample", boolean, "true");
    else
        node.add("text", string, *part.text);
}

} // namespace

std::vector<RecordTemplate> read_template_section(const DocumentField& section) {
    constexpr std::size_t max_templates = 1000;

    const std::vector<DocumentField> items = section.items();
    if (items.size() > max_templates) {
        section.fail("a file has at most 1,000 templates.");
        return {};
    }

    std::vector<RecordTemplate> templates;
    std::set<std::string> names;
    for (const DocumentField& item : items) {
        const RecordTemplate& record = templates.emplace_back(read_template(item));
        if (!names.insert(record.name).second)
            item["name"].fail(fmt::format("template {} is declared twice. Remove one of them.", record.name));
    }
    return templates;
}

base::Result<std::vector<RecordTemplate>> parse_template_section(std::string_view text,
                                                                 const std::string& file) {
    const auto tree = parse_tree(text);
    if (!tree) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("{}:{}: {}", file, tree.error().line, tree.error().message));
    }

    DocumentErrors errors{file, std::nullopt};
    const DocumentField root(*tree, errors);
    root.members(); // Requires an object without repeated keys.

    constexpr std::int64_t template_file_version = 1;
    const std::int64_t version = root["version"] ? root["version"].integer(1, INT32_MAX) : 1;
    if (const auto supported = base::check_stored_version(file, version, template_file_version); !supported)
        return supported.error();

    std::vector<RecordTemplate> templates;
    if (root[templates_key]) templates = read_template_section(root[templates_key]);
    if (errors.first) return *errors.first;
    return templates;
}

DocumentNode template_node(const RecordTemplate& record) {
    using enum DocumentNode::Kind;

    DocumentNode item{.kind = map};
    item.add("name", string, record.name);
    if (!record.topic.empty()) item.add("topic", string, record.topic);
    if (record.partition) item.add("partition", number, std::to_string(*record.partition));
    if (record.partitioner != base::Partitioner::murmur2)
        item.add("partitioner", string, std::string(base::partitioner_name(record.partitioner)));

    add_template_part(item, "key", record.key);
    add_template_part(item, "value", record.value);
    if (record.headers.empty()) return item;

    DocumentNode& headers = item.add("headers", list);
    for (const TemplateHeader& header : record.headers) {
        DocumentNode& node = headers.add({}, map);
        node.add("name", string, header.name);
        add_template_part(node, "value", header.value);
    }
    return item;
}

DocumentNode template_section_node(const std::vector<RecordTemplate>& templates) {
    DocumentNode section{.kind = DocumentNode::Kind::list, .key = templates_key};
    for (const RecordTemplate& record : templates) section.children.push_back(template_node(record));
    return section;
}

base::Result<> check_storable(const RecordTemplate& record) {
    constexpr std::size_t max_bytes = std::size_t{1} << 20U;

    const DocumentNode node = template_node(record);
    const std::string text = print_tree(node, DocumentFormat::json);
    if (text.size() > max_bytes) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "A template has at most 1 MiB. Produce a larger record from a file.");
    }
    if (base::as_utf8(text) != text) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "A template must be valid UTF-8. Use the format hex for other bytes.");
    }

    DocumentErrors errors;
    read_template(DocumentField(node, errors));
    if (errors.first) return base::Error(*errors.first, "The template is invalid: " + errors.first->detail);
    return {};
}

} // namespace serde
