// Parses decoder specs of the form FORMAT[:SCHEMA_FILE].

#include "serde/avro/avro_schema.h"
#include "serde/avro/sibling_files.h"
#include "serde/decoder.h"
#include "serde/protobuf/protobuf_schema.h"

#include <filesystem>
#include <fstream>
#include <iterator>

namespace serde {
namespace {

constexpr std::string_view format_names[] = {"auto",      "text",     "json",     "hex",      "uuid",
                                             "int8",      "int16",    "int32",    "int64",    "float",
                                             "double",    "int16-le", "int32-le", "int64-le", "float-le",
                                             "double-le", "msgpack",  "avro",     "protobuf"};
static_assert(std::size(format_names) == static_cast<std::size_t>(last_format) + 1);

base::Error spec_error(const std::string& what) {
    return {base::ErrorCategory::invalid_argument, what};
}

base::Result<std::string> read_file(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    constexpr std::size_t longest = std::size_t{16} << 20U;
    std::string text;
    char part[1 << 16];
    while (file.read(part, sizeof part), file.gcount() > 0 && text.size() < longest)
        text.append(part, static_cast<std::size_t>(file.gcount()));
    if (!file.eof() || text.size() >= longest) return spec_error("it cannot be read");
    return text;
}

/// The import root is unknown, so this searches the importing file's folder and its ancestors.
std::optional<std::string> read_import(std::filesystem::path folder, const std::string& path) {
    for (;;) {
        std::error_code ignored;
        if (std::filesystem::is_regular_file(folder / path, ignored))
            if (auto text = read_file(folder / path)) return std::move(*text);
        if (folder == folder.parent_path()) return {};
        folder = folder.parent_path();
    }
}

ProtobufSchema::ParseResult read_protobuf_schema(const std::filesystem::path& path) {
    const auto text = read_file(path);
    if (!text) return SchemaError{text.error().detail};
    if (path.extension() != ".proto") return ProtobufSchema::from_descriptors(base::as_bytes(*text));
    std::error_code ignored;
    const std::filesystem::path folder = std::filesystem::absolute(path, ignored).parent_path();
    return ProtobufSchema::from_file(
        *text, [folder](const std::string& import) { return read_import(folder, import); });
}

} // namespace

std::string_view name(Format format) {
    return format_names[static_cast<std::size_t>(format)];
}

std::optional<Format> find_format(std::string_view wanted) {
    if (wanted.empty()) return Format::automatic;
    for (std::size_t i = 0; i < std::size(format_names); ++i)
        if (format_names[i] == wanted) return static_cast<Format>(i);
    return {};
}

base::Result<Decoder> Decoder::from_spec(std::string_view spec) {
    const std::size_t colon = std::min(spec.find(':'), spec.size());
    const auto format = find_format(spec.substr(0, colon));
    if (!format) return spec_error("Unknown format " + std::string(spec.substr(0, colon)) + ".");

    const bool has_schema = *format == Format::avro || *format == Format::protobuf;
    std::string_view file = spec.substr(std::min(colon + 1, spec.size()));
    if (has_schema == file.empty()) {
        return spec_error(
            std::string(name(*format)) +
            (has_schema ? " needs a schema: " + std::string(name(*format)) + ":FILE." : " takes no schema."));
    }

    Decoder decoder(*format);
    decoder.spec_ = spec;

    if (*format == Format::avro) {
        auto text = read_file(file);
        if (!text) return spec_error(std::string(file) + ": " + text.error().detail + ".");

        auto schema =
            AvroSchema::parse(avro::with_sibling_files(file, std::move(*text)), avro::Validation::lenient);
        if (!schema) return spec_error(std::string(file) + ": " + describe(schema.error()) + ".");
        decoder.schema_ = std::move(*schema);
    }

    if (*format == Format::protobuf) {
        std::string_view message;
        if (const auto hash = file.rfind('#'); hash != std::string_view::npos) {
            message = file.substr(hash + 1);
            file = file.substr(0, hash);
        }

        auto schema = read_protobuf_schema(file);
        if (!schema) return spec_error(std::string(file) + ": " + describe(schema.error()) + ".");

        const auto found =
            (*schema)->find_message(message.empty() ? (*schema)->name() : std::string(message));
        if (!found) return spec_error(std::string(file) + " has no message " + std::string(message) + ".");
        decoder.message_ = *found;
        decoder.schema_ = std::move(*schema);
    }

    return decoder;
}

std::vector<std::string> Decoder::messages() const {
    std::vector<std::string> names;
    if (!schema_ || format_ != Format::protobuf) return names;
    const auto& file = static_cast<const ProtobufSchema&>(*schema_);
    const std::vector<std::string> all = file.message_names();
    for (MessageIndex index = 0; index < all.size(); ++index)
        if (file.path_of(index).size() == 1) names.push_back(all[index]);
    return names;
}

} // namespace serde
