// The tags of resources outside MSK, in the forms that their services use. Thread: gateway. Private to
// engine/aws/gateway. Source: AWS's "Tag naming limits and requirements".
#pragma once

#include "aws/gateway/call.h"
#include "aws/gateway/store/iam_store.h"

namespace gateway {

/// Throws the service's error for an invalid parameter if the tags then exceed AWS's limits.
void add_resource_tags(const Call& call, ResourceTags& tags, const ResourceTags& added);
void remove_resource_tags(ResourceTags& tags, const std::vector<std::string>& keys);

/// `Tag` is a service's structure of a key and a value.
template <class Tag>
ResourceTags resource_tag_map(const std::vector<Tag>& list) {
    ResourceTags tags;
    for (const auto& [key, value] : list) tags[*key] = *value;
    return tags;
}

template <class Tag>
std::vector<Tag> resource_tag_list(const ResourceTags& tags) {
    std::vector<Tag> list;
    for (const auto& [key, value] : tags) list.push_back({key, value});
    return list;
}

} // namespace gateway
