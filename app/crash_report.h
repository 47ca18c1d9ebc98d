#pragma once
// Where both programs write their crash reports, and which build those name. Any thread.

#include "platform/crash_handler.h"
#include "session/local/topology/address_registry.h"

namespace app {

/// The version and the commit. packaging/cmake/BuildName.cmake generates it.
extern const char* const build_name;

inline platform::CrashReportOptions crash_report_options(const std::string& program) {
    const std::filesystem::path state_folder = local::AddressRegistry::default_path().parent_path();
    if (state_folder.empty()) return {program, build_name};
    return {program, build_name, state_folder / (program + "-crash.txt")};
}

} // namespace app
