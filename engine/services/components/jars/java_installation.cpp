#include "services/components/jars/java_installation.h"

#include "services/components/installer.h"
#include "services/components/jars/files.h"
#include "services/components/jars/package_builder.h"

#include <fmt/format.h>

namespace components {

std::string JavaInstallation::class_path_text() const {
    std::string text;
    for (const auto& jar : class_path) text += (text.empty() ? "" : ":") + jar.string();
    return text;
}

base::Result<JavaInstallation> open_java_component(const Component& component,
                                                   const std::filesystem::path& cache,
                                                   const std::stop_token& stop) {
    const base::Error missing(
        base::ErrorCategory::not_found,
        fmt::format("The component {0} is not installed. Run 'ripariumctl components install {0}'.",
                    component.name));
    if (!is_installed(component, cache)) return missing;

    const auto java = find_java(stop);
    if (!java) return java.error();

    const JavaPackage package = embedded_package(component.name, component.java_modules);
    if (const auto compiled = recompile(component, cache, package, *java, stop); !compiled)
        return compiled.error();

    const PackageStore store(component, cache);
    const auto use_lock = store.hold(store.folder(package));
    if (!use_lock) return missing;

    // Named like a revision, so that it is deleted together with the package's version.
    const auto scratch = store.folder(package.name, package.version() + "-scratch");
    std::error_code ignored;
    create_directories(scratch, ignored);

    return JavaInstallation{*java, folder_entries(store.folder(package)), scratch, use_lock};
}

base::Result<> recompile(const Component& component, const std::filesystem::path& cache,
                         const JavaPackage& package, const JavaRuntime& java, const std::stop_token& stop) {
    const PackageStore store(component, cache);
    if (store.is_built(package)) return {};

    const auto built = with_install_lock(component, cache, {}, stop, [&]() -> base::Result<> {
        if (!store.is_installed(package)) return {}; // It was removed during the wait for the lock.

        const auto provided = store.folder(embedded_package(component.name, component.java_modules));
        return PackageBuilder(store, java, {}, stop)
            .build(package, {.may_download = false, .provided = provided});
    });

    if (built || !built.error().is(base::ErrorCategory::not_found)) return built;
    return install_error(fmt::format("{} Run 'ripariumctl {} install {}'.", built.error().detail,
                                     package.name == component.name ? "components" : "connect plugin",
                                     package.name));
}

} // namespace components
