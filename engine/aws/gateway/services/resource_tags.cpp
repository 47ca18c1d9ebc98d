#include "aws/gateway/services/resource_tags.h"

#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"

namespace gateway {

void add_resource_tags(const Call& call, ResourceTags& tags, std::string_view member) {
    for (const auto& tag : object_at(call.in, member)) tags[std::string(tag.key())] = tag.value().as_string();
    for (const Json& item : array_at(call.in, member)) {
        const JsonObject& tag = item.as_object();
        tags[text_at(tag, "Key", text_at(tag, "TagKey"))] = text_at(tag, "Value", text_at(tag, "TagValue"));
    }
    try {
        check_tags(tags);
    } catch (const ApiError& error) {
        throw_api_error(std::string(call.service->invalid), error.message);
    }
}

void remove_resource_tags(const Call& call, ResourceTags& tags, std::string_view member) {
    for (const std::string& key : texts_at(call.in, member)) tags.erase(key);
}

JsonArray resource_tag_list(const ResourceTags& tags, const std::string& prefix) {
    JsonArray list;
    for (const auto& [key, value] : tags)
        list.push_back(JsonObject{{prefix + "Key", key}, {prefix + "Value", value}});
    return list;
}

} // namespace gateway
