#include "platform/lazy_library.h"

#include <dlfcn.h>

namespace platform {

base::Result<> LazyLibrary::load() {
    if (handle_) return {};
    void* const handle = ::dlopen(soname_, RTLD_LAZY | RTLD_LOCAL);
    if (!handle) {
        return base::Error(
            base::ErrorCategory::invalid_config,
            fmt::format("Cannot load {} ({}). Install the package {}.", soname_, ::dlerror(), package_));
    }
    handle_ = handle;
    return {};
}

void* LazyLibrary::address_of(const char* symbol) const {
    RIPARIUM_ASSERT(handle_, symbol);
    void* const address = ::dlsym(handle_, symbol);
    RIPARIUM_ASSERT(address, fmt::format("{} is missing. Upgrade the package {}.", symbol, package_).c_str());
    return address;
}

} // namespace platform
