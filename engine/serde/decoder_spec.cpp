// Parses decoder specs of the form FORMAT[:SCHEMA_FILE], or the name of a text encoding.

#include "base/spelling.h"
#include "base/text_decoder.h"
#include "base/user_files.h"
#include "serde/avro/avro_schema.h"
#include "serde/avro/sibling_files.h"
#include "serde/decoder.h"
#include "serde/protobuf/protobuf_schema.h"

#include <cctype>
#include <filesystem>
#include <iterator>

namespace serde {
namespace {

constexpr std::string_view format_names[] = {
    "auto",     "text",   "json",         "hex",      "uuid",     "int8",     "int16",     "int32",   "int64",
    "float",    "double", "int16-le",     "int32-le", "int64-le", "float-le", "double-le", "msgpack", "avro",
    "protobuf", "cbor",   "protobuf-raw", "gzip",     "zstd",     "encoding", "command"};
static_assert(std::size(format_names) == static_cast<std::size_t>(last_format) + 1);

DecoderCommand (*decoder_command_source)() = nullptr;

bool is_encoding_name(std::string_view word) {
    // ICU would take other characters for the path of a converter or for its options.
    const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
    return std::ranges::all_of(word, is_plain) && base::decode_text({}, std::string(word)).has_value();
}

base::Error spec_error(const std::string& what) {
    return {base::ErrorCategory::invalid_argument, what};
}

constexpr std::size_t max_schema_file_bytes = std::size_t{16} << 20U;

base::Result<std::string> read_schema_text(const std::filesystem::path& path) {
    return base::read_text_file(path, max_schema_file_bytes, base::FileTypes::also_pipes);
}

/// `unread` is the error of another file that the schema may need.
base::Error schema_file_error(std::string_view file, const SchemaError& error, const std::string& unread) {
    return spec_error(std::string(file) + ": " + describe(error) + (unread.empty() ? "." : ". " + unread));
}

/// The import root is unknown, so this searches the importing file's folder and its ancestors.
std::optional<std::string> read_import(std::filesystem::path folder, const std::string& path,
                                       std::string& unread) {
    for (std::error_code ignored; !std::filesystem::is_regular_file(folder / path, ignored);) {
        if (folder == folder.parent_path()) return {};
        folder = folder.parent_path();
    }

    auto text = read_schema_text(folder / path);
    if (text) return std::move(*text);
    unread = text.error().detail;
    return {};
}

base::Result<ProtobufSchema::ParseResult> read_protobuf_schema(const std::filesystem::path& path,
                                                               std::string& unread) {
    if (base::file_ending(path) != ".proto") {
        const auto bytes = base::read_binary_file(path, max_schema_file_bytes, base::FileTypes::also_pipes);
        if (!bytes) return ProtobufSchema::ParseResult(SchemaError{bytes.error().detail});
        return ProtobufSchema::from_descriptors(base::as_bytes(*bytes));
    }

    const auto text = read_schema_text(path);
    if (!text) return text.error();
    std::error_code ignored;
    const std::filesystem::path folder = std::filesystem::absolute(path, ignored).parent_path();
    return ProtobufSchema::from_file(
        *text, [&](const std::string& import) { return read_import(folder, import, unread); });
}

} // namespace

std::string_view name(Format format) {
    return format_names[static_cast<std::size_t>(format)];
}

std::optional<Format> find_format(std::string_view wanted) {
    if (wanted.empty()) return Format::automatic;
    const auto index = base::find_spelling(wanted, format_names);
    return index ? std::optional(static_cast<Format>(*index)) : std::nullopt;
}

void set_decoder_command_source(DecoderCommand (*source)()) {
    decoder_command_source = source;
}

base::Result<Decoder> Decoder::from_spec(std::string_view spec) {
    const std::size_t colon = std::min(spec.find(':'), spec.size());
    std::string_view file = spec.substr(std::min(colon + 1, spec.size()));

    auto format = find_format(spec.substr(0, colon));
    if (!format || format == Format::encoding) {
        if (!is_encoding_name(spec))
            return spec_error("Unknown format " + std::string(spec.substr(0, colon)) + ".");
        format = Format::encoding;
    }
    if (format == Format::protobuf && colon == spec.size()) format = Format::protobuf_raw;

    const bool has_schema = *format == Format::avro || *format == Format::protobuf;
    if (has_schema == file.empty()) {
        return spec_error(
            std::string(name(*format)) +
            (has_schema ? " needs a schema: " + std::string(name(*format)) + ":FILE." : " takes no schema."));
    }

    Decoder decoder(*format);
    decoder.spec_ = spec;
    if (*format == Format::command && decoder_command_source) decoder.command_ = decoder_command_source();

    std::string unread;
    if (*format == Format::avro) {
        auto text = read_schema_text(file);
        if (!text) return spec_error(text.error().detail);

        auto schema = AvroSchema::parse(avro::with_sibling_files(file, std::move(*text), unread),
                                        avro::Validation::lenient);
        if (!schema) return schema_file_error(file, schema.error(), unread);
        decoder.schema_ = std::move(*schema);
    }

    if (*format == Format::protobuf) {
        std::string_view message;
        if (const auto hash = file.rfind('#'); hash != std::string_view::npos) {
            message = file.substr(hash + 1);
            file = file.substr(0, hash);
        }

        auto read = read_protobuf_schema(file, unread);
        if (!read) return spec_error(read.error().detail);
        auto& schema = *read;
        if (!schema) return schema_file_error(file, schema.error(), unread);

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
