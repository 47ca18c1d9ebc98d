#include "serde/protobuf/schema_diff.h"

#include "serde/protobuf/wire_format.h"

#include <fmt/format.h>
#include <set>

namespace serde::protobuf {
namespace {

/// Returns one representative for the scalar types that can replace each other.
FieldType scalar_group(FieldType type) {
    using enum FieldType;
    if (type == sint32 || type == sint64) return sint64;
    if (type == sfixed32) return fixed32;
    if (type == sfixed64) return fixed64;
    if (type == string) return bytes;
    return wire_type_of(type) == WireType::varint ? int64 : type;
}

std::string describe_type(const Field& field) {
    if (field.is_map()) return "a map";
    if (field.message) return (field.type == FieldType::group ? "delimited " : "") + field.message->name;
    return field.enumeration ? field.enumeration->name : std::string(keyword_of(field.type));
}

const Field* declared_field(const MessageType& type, std::uint32_t number) {
    const Field* field = type.field(number);
    return field && !field->is_extension() ? field : nullptr;
}

class SchemaDiff {
public:
    explicit SchemaDiff(Direction direction) : backward_(direction == Direction::backward) {}

    std::vector<Incompatibility> run(const TypeTable& reader, const TypeTable& writer) {
        if (reader.package != writer.package) {
            report("PACKAGE_CHANGED", "package",
                   changed("package", '"' + reader.package + '"', '"' + writer.package + '"'),
                   "Keep the package name.");
        }
        match_messages(reader.top_level, writer.top_level);

        // A queue instead of recursion, because a chain of message types can be very long.
        for (std::size_t next = 0, steps = 0; next < queue_.size() && found_.size() < max_reports; ++next) {
            const auto [read, written] = queue_[next];
            steps +=
                read->fields.size() + written->fields.size() + read->nested.size() + written->nested.size();
            if (steps > max_comparisons) {
                report("TOO_COMPLEX", read->local_name, "The schemas are too complex to compare.",
                       "Use fewer types.");
                break;
            }

            compare_fields(*read, *written);
            check_missing_fields(*read, *written);
            check_merged_oneofs(*read, *written);
            match_messages(read->nested, written->nested);
        }

        return std::move(found_);
    }

private:
    using Messages = std::vector<const MessageType*>;
    using Pair = std::pair<const MessageType*, const MessageType*>;
    static constexpr std::size_t max_reports = 100, max_comparisons = 1'000'000;

    void report(const char* rule, const std::string& path, std::string message, const char* remedy) {
        if (found_.size() < max_reports) found_.push_back({rule, path, std::move(message), remedy});
    }
    std::string changed(std::string_view what, std::string_view reader, std::string_view writer) const {
        return fmt::format("The {} changed from {} to {}.", what, backward_ ? writer : reader,
                           backward_ ? reader : writer);
    }
    void enqueue(const MessageType* reader, const MessageType* writer) {
        if (visited_.emplace(reader, writer).second) queue_.emplace_back(reader, writer);
    }

    void match_messages(const Messages& readers, const Messages& writers) {
        ByName<const MessageType*> by_name;
        for (const MessageType* reader : readers) by_name[reader->local_name] = reader;

        for (const MessageType* writer : writers) {
            if (writer->map_entry) continue;
            if (const auto* reader = find_in(by_name, writer->local_name)) {
                enqueue(*reader, writer);
            } else if (backward_) {
                report("MESSAGE_REMOVED", writer->local_name, "The message was removed.",
                       "Keep it, and mark it as deprecated.");
            } else {
                report("MESSAGE_REMOVED", writer->local_name, "The old schema does not have this message.",
                       "Declare it in an imported schema, or use BACKWARD compatibility.");
            }
        }
    }

    void report_required(const char* rule, const std::string& path, bool added) {
        report(rule, path, added ? "A required field was added." : "A required field was removed.",
               added ? "Make the field optional." : "Keep the field.");
    }

    void compare_fields(const MessageType& reader, const MessageType& writer) {
        for (const Field& field : reader.fields) {
            if (field.is_extension()) continue;
            const std::string path = reader.local_name + '.' + field.name;
            if (const Field* written = declared_field(writer, field.number))
                compare_types(field, *written, path);
            else if (field.label == Label::required)
                report_required("REQUIRED_FIELD_ADDED", path, backward_);
        }
    }

    void compare_types(const Field& reader, const Field& writer, const std::string& path) {
        const char* remedy = "Keep the field as it was, and add a field with a new number.";
        const auto type_changed = [&](const char* rule) {
            report(rule, path, changed("type", describe_type(reader), describe_type(writer)), remedy);
        };

        if (reader.message || writer.message) {
            if (reader.type != writer.type || reader.is_map() != writer.is_map())
                return type_changed("FIELD_KIND_CHANGED");
            if (reader.is_map()) {
                compare_types(reader.message->fields[0], writer.message->fields[0], path + ".key");
                return compare_types(reader.message->fields[1], writer.message->fields[1], path + ".value");
            }

            if (reader.message->local_name != writer.message->local_name)
                return type_changed("FIELD_NAMED_TYPE_CHANGED");
            return enqueue(reader.message, writer.message);
        }

        if (scalar_group(reader.type) != scalar_group(writer.type))
            return type_changed("FIELD_SCALAR_KIND_CHANGED");
        const bool both_labelled = reader.label != Label::none && writer.label != Label::none;
        if (both_labelled && reader.label != writer.label && is_packable(reader.type)) {
            report("FIELD_NUMERIC_LABEL_CHANGED", path,
                   changed("label", keyword_of(reader.label), keyword_of(writer.label)), remedy);
        }
    }

    /// A oneof may be deleted as a whole, but not in part.
    void check_missing_fields(const MessageType& reader, const MessageType& writer) {
        std::set<std::string_view> kept_oneofs;
        for (const Field& field : reader.fields) {
            if (field.oneof >= 0) kept_oneofs.insert(reader.oneof_of(field));
            const Field* written = writer.field(field.number);
            if (written && written->oneof >= 0) kept_oneofs.insert(writer.oneof_of(*written));
        }

        for (const Field& field : writer.fields) {
            if (declared_field(reader, field.number)) continue;
            const std::string path = writer.local_name + '.' + field.name;
            if (field.label == Label::required) report_required("REQUIRED_FIELD_REMOVED", path, !backward_);
            if (field.oneof >= 0 && kept_oneofs.contains(writer.oneof_of(field))) {
                report("ONEOF_FIELD_REMOVED", path,
                       fmt::format("The field was {} oneof {}.", backward_ ? "removed from" : "added to",
                                   writer.oneof_of(field)),
                       backward_ ? "Keep it, and mark it as deprecated." : "Add it outside the oneof.");
            }
        }
    }

    /// A reader's oneof loses data if the writer can set two of its members at once.
    void check_merged_oneofs(const MessageType& reader, const MessageType& writer) {
        ByName<std::multiset<std::int32_t>> sources; // For each member, its oneof in the writer, or -1.
        for (const Field& field : reader.fields) {
            if (const Field* written = declared_field(writer, field.number); written && field.oneof >= 0)
                sources[reader.oneof_of(field)].insert(written->oneof);
        }

        for (const auto& [name, oneofs] : sources) {
            const bool several_plain = oneofs.count(-1) > 1;
            if (!several_plain && *oneofs.begin() == *oneofs.rbegin()) continue;
            report(several_plain ? "MULTIPLE_FIELDS_MOVED_TO_ONEOF" : "FIELD_MOVED_TO_EXISTING_ONEOF",
                   reader.local_name + '.' + name,
                   backward_ ? "Fields that could be set together are now in one oneof."
                             : "Fields of this oneof can now be set together.",
                   "Leave the existing fields where they were, and add fields with new numbers.");
        }
    }

    bool backward_;
    std::set<Pair> visited_;
    std::vector<Pair> queue_;
    std::vector<Incompatibility> found_;
};

} // namespace

std::vector<Incompatibility> find_incompatibilities(const TypeTable& reader, const TypeTable& writer,
                                                    Direction direction) {
    return SchemaDiff(direction).run(reader, writer);
}

} // namespace serde::protobuf
