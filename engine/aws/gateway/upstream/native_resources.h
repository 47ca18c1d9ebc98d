// Keeps the resources that the gateway implements out of the user's own emulator, where they would be created
// but never run. Private to engine/aws/gateway. Source: decision 0076.
#pragma once

#include "base/json/members.h"
#include "features/pipelines/aws_client.h"

namespace gateway {

/// Whether a forwarded operation can create such a resource or connect to one. Any thread.
bool can_involve_native_resources(std::string_view service, std::string_view operation);

/// Returns the reason to refuse a request with these parameters, with the next step, or an empty string. It
/// reads templates and nested templates from the emulator's S3, and refuses those that it cannot read. Any
/// thread that may block.
std::string native_resource_refusal(const base::JsonObject& parameters, const pipelines::AwsClient& aws,
                                    const std::stop_token& stop);

} // namespace gateway
