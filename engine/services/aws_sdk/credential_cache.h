#pragma once
// CredentialCache keeps AWS credentials until they are about to expire. Any thread that may block.

#include "services/aws_sdk/credentials.h"

#include <functional>
#include <mutex>

namespace aws_sdk {

using CredentialProvider = std::function<base::Result<Credentials>(const std::stop_token&)>;

class CredentialCache {
public:
    explicit CredentialCache(CredentialProvider provider) : provider_(std::move(provider)) {}

    base::Result<Credentials> get(const std::stop_token& stop);
    /// Call this when AWS has refused the credentials.
    void invalidate();

private:
    const CredentialProvider provider_;
    std::mutex mutex_;
    std::optional<Credentials> credentials_;
};

} // namespace aws_sdk
