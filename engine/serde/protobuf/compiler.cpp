#include "serde/protobuf/compiler.h"

#include "serde/protobuf/linker.h"
#include "serde/protobuf/options.h"
#include "serde/protobuf/printer.h"

#include <fmt/format.h>

namespace serde::protobuf {
namespace {

constexpr std::size_t max_import_depth = 100;
/// Limits the text of the files that are parsed but wait for their imports, because their tokens are in
/// memory.
constexpr std::size_t max_open_bytes = 2 * max_schema_bytes;

class Compiler {
public:
    Compiler(const FileLoader& load, TypeTable& types) : load_(load), types_(types) {}

    const pb::DescriptorPool& pool() const { return pool_; }

    std::unique_ptr<ProtoFile> add_file(const std::string& name, const FileContent& content) {
        auto file = std::make_unique<ProtoFile>(content, budget_);
        file->proto.set_name(name);

        open_.insert(name);
        open_bytes_ += content.bytes.size();
        for (const std::string& path : file->proto.dependency())
            if (!pool_.FindFileByName(path)) add_import(*file, path);
        open_bytes_ -= content.bytes.size();
        open_.erase(name);

        link_file(*file, pool_, types_);
        return file;
    }

private:
    void add_import(const ProtoFile& importer, const std::string& path) {
        const int token = importer.token_of_import(path);
        if (open_.contains(path)) importer.fail(token, "the import of " + quote(path) + " is cyclic");

        std::optional<FileContent> content = load_(path);
        if (!content) content = bundled_file(path);
        // Generated code does not have the files of `import option`, so serializers cannot register them.
        if (!content && importer.is_option_import(path)) content.emplace();
        if (!content) {
            importer.fail(token, "the import " + quote(path) +
                                     " was not found; add the file, or a reference with this name");
        }

        imported_bytes_ += content->bytes.size();
        if (++imports_ > max_dependencies || imported_bytes_ > max_dependency_bytes ||
            open_.size() > max_import_depth || open_bytes_ + content->bytes.size() > max_open_bytes) {
            importer.fail(token, fmt::format("there are too many imports, or they are too large: the limits "
                                             "are {} with {} MiB, and a chain of {} with {} MiB",
                                             max_dependencies, max_dependency_bytes >> 20U, max_import_depth,
                                             max_open_bytes >> 20U));
        }

        try {
            add_file(path, *content);
        } catch (const SchemaError& error) {
            // The message names only the file that has the error, not those in between.
            importer.fail(token, std::exchange(failed_, true) ? error.message
                                                              : "in " + path + ": " + describe(error));
        }
    }

    const FileLoader& load_;
    TypeTable& types_;
    pb::DescriptorPool pool_;
    CompileBudget budget_;
    std::set<std::string> open_;
    std::size_t imports_ = 0, imported_bytes_ = 0, open_bytes_ = 0;
    bool failed_ = false;
};

} // namespace

const TypeTable& descriptor_types() {
    // Never destroyed, because other threads may still compile a schema while the process exits.
    static const TypeTable* const types = [] {
        auto* table = new TypeTable;
        Compiler(bundled_file, *table)
            .add_file("descriptor", *bundled_file("google/protobuf/descriptor.proto"));
        return table;
    }();
    return *types;
}

SchemaResult<std::shared_ptr<const CompiledSchema>> compile(const FileContent& main, const FileLoader& load) {
#if GOOGLE_PROTOBUF_VERSION < 4022000
    [[maybe_unused]] static const auto previous_log_handler = pb::SetLogHandler(nullptr);
#endif
    try {
        auto schema = std::make_shared<CompiledSchema>();
        TypeTable& types = schema->types;
        Compiler compiler(load, types);
        const std::unique_ptr<ProtoFile> file = compiler.add_file("this schema", main);

        for (auto& [name, message] : types.messages) message.well_known = classify(message);
        types.package = file->proto.package();
        for (const auto& message : file->proto.message_type())
            types.top_level.push_back(&types.messages.at(file->declaration_of(message).full_name));
        interpret_options(*file, types);

        schema->text = print_file(*file, compiler.pool(), types, false);
        schema->normalized_text = print_file(*file, compiler.pool(), types, true);
        schema->descriptor = file->serialize();
        return std::shared_ptr<const CompiledSchema>(std::move(schema));
    } catch (const SchemaError& error) {
        return error;
    } catch (const std::exception& error) { // libprotobuf 3 throws when an internal check fails.
        return SchemaError{std::string("libprotobuf rejected the schema: ") + error.what()};
    }
}

} // namespace serde::protobuf
