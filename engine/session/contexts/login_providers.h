#pragma once
// The providers of OAuth tokens and of IAM signatures. They fetch when the first connection needs them. Any
// thread that may read files. Private to engine/session/contexts.

#include "kafka/client/login_provider.h"
#include "session/contexts/client_settings.h"

namespace contexts {

base::Result<std::shared_ptr<client::LoginProvider>> oauth_provider(const OAuthLogin& login,
                                                                    const ClientSettings& settings);
/// Fails if the region is unknown.
base::Result<std::shared_ptr<client::LoginProvider>> iam_provider(const IamLogin& login,
                                                                  const ClientSettings& settings);

} // namespace contexts
