#pragma once
// The client sides of the SASL mechanisms that present a short-lived token. Not thread-safe. Source: RFC
// 7628, KIP-342, and the README of aws-msk-iam-auth.

#include "kafka/security/sasl.h"

#include <map>

namespace security {

using SaslExtensions = std::map<std::string, std::string>;

std::unique_ptr<SaslClient> oauthbearer_client(std::string token, const SaslExtensions& extensions = {});
/// For PLAIN and AWS_MSK_IAM, where the client sends one message and ignores the content of the response.
std::unique_ptr<SaslClient> single_message_client(std::string message);

} // namespace security
