// A new private folder that lasts as long as this object. Any thread that may block.
#pragma once

#include "base/result.h"
#include "platform/descriptor.h"

#include <filesystem>
#include <memory>

namespace components {

class StateFolder {
public:
    /// Creates it in `parent`, and deletes the folders there whose process has died.
    static base::Result<std::unique_ptr<StateFolder>> create(const std::filesystem::path& parent);
    ~StateFolder();
    StateFolder(const StateFolder&) = delete;
    StateFolder& operator=(const StateFolder&) = delete;

    const std::filesystem::path& path() const { return path_; }

private:
    explicit StateFolder(std::filesystem::path path);

    const std::filesystem::path path_;
    const platform::Descriptor lock_; ///< Tells other processes that the folder is in use.
};

} // namespace components
