// The tags of resources outside MSK, in the forms that their services use. Thread: gateway. Private to
// engine/aws/gateway. Source: AWS's "Tag naming limits and requirements".
#pragma once

#include "aws/gateway/call.h"
#include "aws/gateway/store/iam_store.h"

namespace gateway {

/// Adds the tags in the input's `member`: a map, or a list of Key and Value, or of TagKey and TagValue.
/// Throws the service's error for an invalid parameter if they exceed AWS's limits.
void add_resource_tags(const Call& call, ResourceTags& tags, std::string_view member = "Tags");
/// Removes the keys that the input's `member` lists.
void remove_resource_tags(const Call& call, ResourceTags& tags, std::string_view member = "TagKeys");
/// Returns a list of Key and Value. KMS's `prefix` "Tag" gives TagKey and TagValue.
JsonArray resource_tag_list(const ResourceTags& tags, const std::string& prefix = {});

} // namespace gateway
