#include "services/components/jars/package_builder.h"

#include "base/text.h"
#include "services/components/jars/archives.h"
#include "services/components/jars/files.h"
#include "services/components/jars/jar_downloads.h"

#include <fmt/format.h>

namespace components {
namespace {

namespace fs = std::filesystem;

constexpr double jar_download_share = 0.85; ///< Of the progress bar.

std::string class_path_of(std::initializer_list<fs::path> folders) {
    std::string path;
    for (const fs::path& folder : folders)
        for (const fs::path& jar : folder_entries(folder)) path += jar.string() + ':';
    return path + '.';
}

std::string compiler_failure(const ProcessResult& result) {
    if (result.timed_out) return "Java did not finish in time";
    const std::string_view text = base::trimmed(result.error_output).substr(0, 1500);
    return text.empty() ? fmt::format("Java exited with code {}", result.exit_code) : std::string(text);
}

} // namespace

base::Result<> PackageBuilder::build(const JavaPackage& package, const Options& options) const {
    if (store_.is_built(package)) return {};

    const fs::path staged = store_.work / package.name / "jars";
    fs::create_directories(staged);

    auto result = stage_jars(package, staged, options.may_download);
    if (result && !package.sources.empty()) result = compile(package, staged, options);
    if (result && options.finish) {
        on_progress_({"Inspecting " + package.name, jar_download_share});
        result = options.finish(staged);
    }

    if (result) store_.publish(staged, store_.folder(package));
    return result;
}

base::Result<> PackageBuilder::stage_jars(const JavaPackage& package, const fs::path& staged,
                                          bool may_download) const {
    if (may_download) {
        const auto downloaded =
            download_jars(package, store_, progress_range(on_progress_, 0, jar_download_share), stop_);
        if (!downloaded) return downloaded;
    }

    for (const PinnedJar& jar : package.jars()) {
        const fs::path stored = store_.downloads / jar.sha256;
        if (!fs::exists(stored))
            return base::Error(base::ErrorCategory::not_found, jar.file_name + " has not been downloaded.");

        std::error_code no_link;
        fs::create_hard_link(stored, staged / jar.file_name, no_link);
        if (no_link) fs::copy_file(stored, staged / jar.file_name);
    }

    return {};
}

base::Result<std::vector<std::string>> PackageBuilder::compiler_arguments(bool may_download) const {
    std::vector<std::string> arguments{"--module", "jdk.compiler/com.sun.tools.javac.Main"};
    if (!java_.has_compiler) {
        const JavaPackage ecj = embedded_package("ecj");
        const auto built =
            PackageBuilder(store_, java_, {}, stop_).build(ecj, {.may_download = may_download});
        if (!built) return built.error();

        arguments = {"-cp", class_path_of({store_.folder(ecj)}),
                     "org.eclipse.jdt.internal.compiler.batch.Main"};
    }

    // --release would need the file ct.sym, which some JREs lack.
    const std::string level = std::to_string(min_java_version);
    arguments.insert(arguments.end(), {"-source", level, "-target", level, "-encoding", "UTF-8", "-proc:none",
                                       "-nowarn", "-g"});
    return arguments;
}

base::Result<> PackageBuilder::compile(const JavaPackage& package, const fs::path& staged,
                                       const Options& options) const {
    on_progress_({"Compiling " + package.name, jar_download_share});

    auto arguments = compiler_arguments(options.may_download);
    if (!arguments) return arguments.error();

    const fs::path folder = staged.parent_path(), classes = folder / "classes";
    fs::create_directories(classes);
    arguments->insert(arguments->end(), {"-d", classes, "-cp", class_path_of({staged, options.provided})});

    std::map<std::string, std::string> entries;
    for (const auto& [path, content] : package.sources) {
        if (path.starts_with("resources/")) {
            entries.emplace(path.substr(path.find('/') + 1), content);
        } else if (path.ends_with(".java")) {
            append_to_file(folder / path, content);
            arguments->emplace_back(path);
        }
    }

    const auto result = run_process(java_.tool(*arguments, folder), {}, std::chrono::minutes(15), 0, stop_);
    if (!result) return result.error();
    if (result->exit_code != 0) {
        return install_error(fmt::format("Cannot compile {} with {}. Check that the disk has room, or set "
                                         "JAVA_HOME to another Java. The cause: {}",
                                         package.name, java_.executable.string(), compiler_failure(*result)));
    }

    for (const fs::directory_entry& file : fs::recursive_directory_iterator(classes))
        if (file.is_regular_file()) entries[file.path().lexically_relative(classes)] = file_content(file);
    // The name sorts first, so that its classes and resources take precedence.
    return write_jar(staged / fmt::format("0-{}.jar", package.name), entries);
}

} // namespace components
