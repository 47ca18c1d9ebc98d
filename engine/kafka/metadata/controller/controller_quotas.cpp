// Handles AlterClientQuotas.
#include "kafka/metadata/client_quotas.h"
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace metadata {
namespace {

using QuotaEntry = wire::AlterClientQuotasRequest::EntryData;

base::Error bad_quota(std::string why) {
    return {kafka::ErrorCode::invalid_request, std::move(why)};
}

base::Result<> check_quota_entity(const QuotaEntry& entry) {
    if (entry.entity.empty()) return bad_quota("Invalid empty client quota entity");

    std::set<std::string_view> types;
    for (const auto& part : entry.entity) {
        if (part.entity_type != "user" && part.entity_type != "client-id" && part.entity_type != "ip")
            return bad_quota(fmt::format("Unhandled client quota entity type: {}", part.entity_type));
        if (part.entity_name && part.entity_name->empty())
            return bad_quota(fmt::format("Empty {} not supported", part.entity_type));
        if (!types.insert(part.entity_type).second)
            return bad_quota(fmt::format("Duplicate entity type {}", part.entity_type));
    }

    if (types.contains("ip") && types.size() > 1) {
        return bad_quota(
            "Invalid quota entity combination, IP entity should not be combined with User or ClientId");
    }
    return {};
}

/// Byte rates and connection rates must be whole numbers.
base::Result<> check_quota_value(const std::string& key, double value, bool for_ip) {
    const bool whole =
        key == producer_byte_rate || key == consumer_byte_rate || key == connection_creation_rate;
    const bool known = for_ip ? key == connection_creation_rate
                              : key == producer_byte_rate || key == consumer_byte_rate ||
                                    key == request_percentage || key == controller_mutation_rate;
    if (!known) return bad_quota(fmt::format("Invalid configuration key {}", key));
    if (!(value > 0) || !std::isfinite(value))
        return bad_quota(fmt::format("{} must be greater than 0", key));

    constexpr double tolerated = 1e-6;
    if (whole && std::abs(value - std::round(value)) > tolerated)
        return bad_quota(fmt::format("{} cannot be a fractional value.", key));

    constexpr double max_connection_rate = 2147483647;
    constexpr double max_long = 0x1p63;
    if (whole && value > (key == connection_creation_rate ? max_connection_rate : max_long))
        return bad_quota(fmt::format("Proposed value for {} is too large.", key));
    return {};
}

} // namespace

base::Result<> ControllerCore::alter_quota(const QuotaEntry& entry, Records& records) const {
    if (auto checked = check_quota_entity(entry); !checked) return checked;

    ClusterImage::QuotaEntity entity;
    for (const auto& part : entry.entity) entity.emplace_back(part.entity_type, part.entity_name);
    std::sort(entity.begin(), entity.end());
    const bool for_ip = entity.front().first == "ip";

    Records wanted;
    std::set<std::string_view> keys;
    for (const auto& op : entry.ops) {
        if (!keys.insert(op.key).second) return bad_quota(fmt::format("Duplicate quota key {}", op.key));
        if (op.remove && !check_quota_value(op.key, 1, for_ip)) continue; // An unknown key is never set.
        if (!op.remove)
            if (auto checked = check_quota_value(op.key, op.value, for_ip); !checked) return checked;

        const auto present = image_.quotas().find({entity, op.key});
        const bool there = present != image_.quotas().end();
        if (op.remove ? !there : there && present->second.value == op.value) continue;

        ClientQuotaRecord record;
        for (const auto& [type, name] : entity) {
            auto& part = record.entity.emplace_back();
            part.entity_type = type;
            part.entity_name = name;
        }
        record.key = op.key;
        record.value = op.remove ? 0 : op.value;
        record.remove = op.remove;
        wanted.push_back(versioned(std::move(record)));
    }

    records.insert(records.end(), wanted.begin(), wanted.end());
    return {};
}

Decision<wire::AlterClientQuotasResponse>
ControllerCore::alter_client_quotas(const wire::AlterClientQuotasRequest& request) {
    Decision<wire::AlterClientQuotasResponse> decision;
    for (const QuotaEntry& entry : request.entries) {
        auto& result = decision.response.entries.emplace_back();
        for (const auto& part : entry.entity) {
            auto& same = result.entity.emplace_back();
            same.entity_type = part.entity_type;
            same.entity_name = part.entity_name;
        }

        if (const auto done = alter_quota(entry, decision.records); !done) {
            result.error_code = static_cast<std::int16_t>(done.error().code);
            result.error_message = done.error().detail;
        }
    }

    if (request.validate_only) decision.records.clear();
    return decision;
}

} // namespace metadata
