// Where a component's files are in the cache. Pure. Private to engine/services/components.
#pragma once

#include "services/components/catalogue.h"

#include <filesystem>

namespace components {

struct CacheLayout {
    CacheLayout(const Component& component, const std::filesystem::path& cache);

    std::filesystem::path root;         ///< Everything but the lock files, which are never deleted.
    std::filesystem::path work;         ///< In `root`: the temporary files of the holder of `install_lock`.
    std::filesystem::path installation; ///< Named after the pinned versions. It appears by a rename.
    std::filesystem::path packages;     ///< In `installation`: the value for PYTHONPATH.
    std::filesystem::path python_file;  ///< In `installation`: holds the path of the interpreter.
    std::filesystem::path install_lock; ///< Held exclusively during an installation or a removal.
    std::filesystem::path use_lock;     ///< Shared by the processes that run the component.
};

} // namespace components
