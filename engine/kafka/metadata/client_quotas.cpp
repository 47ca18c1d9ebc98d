#include "kafka/metadata/client_quotas.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace metadata {
namespace {

using kafka::ErrorCode;
using Entity = ClusterImage::QuotaEntity;
using Component = wire::DescribeClientQuotasRequest::ComponentData;

enum class Match : std::int8_t { exact = 0, by_default = 1, any = 2 };

const double* find_quota_limit(const ClusterImage& image, Entity entity, std::string_view kind) {
    std::sort(entity.begin(), entity.end());
    const auto found = image.quotas().find({std::move(entity), std::string(kind)});
    return found == image.quotas().end() ? nullptr : &found->second.value;
}

base::Result<> check(const std::vector<Component>& components) {
    const auto refuse = [](ErrorCode code, std::string why) { return base::Error(code, std::move(why)); };

    std::set<std::string_view> seen;
    for (const Component& component : components) {
        if (component.entity_type.empty())
            return refuse(ErrorCode::invalid_request, "Unexpected empty entity type.");
        if (!seen.insert(component.entity_type).second) {
            return refuse(ErrorCode::invalid_request,
                          fmt::format("Entity type {} cannot appear more than once in the filter.",
                                      component.entity_type));
        }
        if (component.entity_type != "user" && component.entity_type != "client-id" &&
            component.entity_type != "ip") {
            return refuse(ErrorCode::unsupported_version,
                          fmt::format("Unsupported entity type {}.", component.entity_type));
        }

        const auto match = static_cast<Match>(component.match_type);
        if (match != Match::exact && match != Match::by_default && match != Match::any) {
            return refuse(ErrorCode::invalid_request,
                          fmt::format("Unexpected match type {}.", component.match_type));
        }
        if (match == Match::exact && !component.match) {
            return refuse(ErrorCode::invalid_request,
                          "Request specified MATCH_TYPE_EXACT, but set match string to null.");
        }
        if (match != Match::exact && component.match) {
            return refuse(ErrorCode::invalid_request,
                          "Request specified a match string that its match type does not take.");
        }
    }

    if (seen.contains("ip") && seen.size() > 1) {
        return refuse(ErrorCode::invalid_request,
                      "Invalid entity filter component combination, IP filter component should "
                      "not be used with user or clientId filter component.");
    }
    return {};
}

bool matches(const Entity& entity, const std::vector<Component>& components, bool strict) {
    if (strict && entity.size() != components.size()) return false;
    return std::ranges::all_of(components, [&](const Component& wanted) {
        const auto at =
            std::ranges::find(entity, wanted.entity_type, [](const auto& part) { return part.first; });
        if (at == entity.end()) return false;
        const auto match = static_cast<Match>(wanted.match_type);
        return match == Match::any || (match == Match::by_default ? !at->second : at->second == wanted.match);
    });
}

} // namespace

std::optional<AppliedQuota> quota_of(const ClusterImage& image, std::string_view kind,
                                     const std::string& user, const std::string& client_id) {
    if (image.quotas().empty()) return std::nullopt;

    const std::optional<std::string> default_name;
    const Entity precedence[] = {
        {{"user", user}, {"client-id", client_id}},
        {{"user", user}, {"client-id", default_name}},
        {{"user", user}},
        {{"user", default_name}, {"client-id", client_id}},
        {{"user", default_name}, {"client-id", default_name}},
        {{"user", default_name}},
        {{"client-id", client_id}},
        {{"client-id", default_name}},
    };

    for (const Entity& entity : precedence) {
        const double* limit = find_quota_limit(image, entity, kind);
        if (!limit) continue;

        const auto has_entity_type = [&](std::string_view type) {
            return std::ranges::any_of(entity, [&](const auto& part) { return part.first == type; });
        };
        return AppliedQuota{*limit, has_entity_type("user") ? user : "",
                            has_entity_type("client-id") ? client_id : ""};
    }
    return std::nullopt;
}

std::optional<double> connection_quota_of(const ClusterImage& image, const std::string& ip) {
    if (image.quotas().empty()) return std::nullopt;
    for (const Entity& entity : {Entity{{"ip", ip}}, Entity{{"ip", std::nullopt}}})
        if (const double* limit = find_quota_limit(image, entity, connection_creation_rate)) return *limit;
    return std::nullopt;
}

wire::DescribeClientQuotasResponse describe_client_quotas(const ClusterImage& image,
                                                          const wire::DescribeClientQuotasRequest& request) {
    wire::DescribeClientQuotasResponse response;
    if (const auto checked = check(request.components); !checked) {
        response.error_code = static_cast<std::int16_t>(checked.error().code);
        response.error_message = checked.error().detail;
        return response;
    }

    response.error_message = ""; // Kafka sends an empty string on success.
    response.entries.emplace();

    const Entity* last = nullptr;
    for (const auto& [key, quota] : image.quotas()) {
        if (!matches(key.first, request.components, request.strict)) continue;

        if (!last || *last != key.first) {
            auto& entry = response.entries->emplace_back();
            for (const auto& [type, name] : key.first) {
                auto& part = entry.entity.emplace_back();
                part.entity_type = type;
                part.entity_name = name;
            }
        }
        last = &key.first;

        auto& value = response.entries->back().values.emplace_back();
        value.key = key.second;
        value.value = quota.value;
    }

    return response;
}

} // namespace metadata
