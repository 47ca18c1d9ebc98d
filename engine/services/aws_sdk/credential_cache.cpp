#include "services/aws_sdk/credential_cache.h"

#include "base/clock.h"

namespace aws_sdk {

base::Result<Credentials> CredentialCache::get(const std::stop_token& stop) {
    const std::int64_t soon_ms = base::SystemClock().wall_ms() + 60'000;
    std::unique_lock lock(mutex_);
    if (credentials_ && credentials_->expires_ms.value_or(soon_ms) >= soon_ms) return *credentials_;
    lock.unlock();
    const auto fresh = provider_(stop);
    lock.lock();
    if (fresh) credentials_ = *fresh;
    return fresh;
}

void CredentialCache::invalidate() {
    const std::lock_guard lock(mutex_);
    credentials_.reset();
}

} // namespace aws_sdk
