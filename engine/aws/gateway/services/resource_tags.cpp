#include "aws/gateway/services/resource_tags.h"

#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"

namespace gateway {

void add_resource_tags(const Call& call, ResourceTags& tags, const ResourceTags& added) {
    for (const auto& [key, value] : added) tags[key] = value;
    try {
        check_tags(tags);
    } catch (const ApiError& error) {
        throw_api_error(std::string(call.service->invalid), error.message);
    }
}

void remove_resource_tags(ResourceTags& tags, const std::vector<std::string>& keys) {
    for (const std::string& key : keys) tags.erase(key);
}

} // namespace gateway
