#pragma once
// The file that holds a cluster's record templates. Every call reads it again, so an edit by hand takes
// effect at once. A change is atomic and durable, and keeps the rest of the file. Any thread that may read
// files.

#include "api/commands/template_commands.h"
#include "base/result.h"

#include <filesystem>

namespace router {

/// The file in a data folder or a context's folder, for a cluster that has no document.
inline constexpr const char* template_file_name = "templates.yaml";

struct TemplateStore {
    std::filesystem::path file{}; ///< Empty if nothing can be saved. A missing file is created privately.
    /// Set if `file` is the user's cluster file. Rejects a new text in which the rest of it is invalid.
    base::Result<> (*check_text)(std::string_view text) = nullptr;

    base::Result<std::vector<serde::RecordTemplate>> load() const;
    base::Result<> save(const api::SaveTemplate& command) const;
    base::Result<> remove(const std::string& name) const;
    /// Saves or replaces some templates, and removes others if they exist, in one write.
    base::Result<> change(const std::vector<serde::RecordTemplate>& saved,
                          const std::vector<std::string>& removed) const;

    /// REQUIRES: `command` is one of api::TemplateCommands.
    api::ResponseBody respond(const api::Command& command) const;
};

} // namespace router
