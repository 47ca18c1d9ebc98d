#pragma once
// Compiles a schema and its imports with libprotobuf. Private to engine/serde.

#include "serde/protobuf/types.h"
#include "serde/schema/schema.h"

#include <functional>
#include <optional>

namespace serde::protobuf {

struct FileContent {
    std::string bytes;
    bool binary = false; ///< A serialized FileDescriptorProto instead of .proto text.
};
using FileLoader = std::function<std::optional<FileContent>(const std::string& path)>;

struct CompiledSchema {
    TypeTable types;
    std::string text, normalized_text;
    std::string descriptor; ///< A serialized FileDescriptorProto.
};

/// An import that `load` does not find is looked up among the bundled files.
SchemaResult<std::shared_ptr<const CompiledSchema>> compile(const FileContent& main, const FileLoader& load);

/// Returns a file of google/protobuf, google/type or confluent, which a schema may import without a
/// reference.
std::optional<FileContent> bundled_file(const std::string& path);
/// The types of descriptor.proto, which declare the standard options. They are built on first use.
const TypeTable& descriptor_types();

} // namespace serde::protobuf
