#include "services/components/cache_layout.h"

#include "base/crc32c.h"

#include <fmt/format.h>

namespace components {

CacheLayout::CacheLayout(const Component& component, const std::filesystem::path& cache)
    : root(cache / component.name), work(root / "work"),
      installation(root / fmt::format("{}-{:08x}", component.version,
                                      base::crc32c(base::as_bytes(component.requirements)))),
      packages(installation / "packages"), python_file(installation / "python"),
      install_lock(root.string() + ".install.lock"), use_lock(root.string() + ".use.lock") {}

} // namespace components
