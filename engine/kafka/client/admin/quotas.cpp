#include "kafka/client/admin/quotas.h"

#include "kafka/client/admin_call.h"
#include "kafka/wire/messages/admin/quotas.h"

namespace client {

Awaitable<base::Result<std::vector<Quota>>> describe_quotas(const ClusterClient& cluster,
                                                            std::optional<std::int32_t> broker) {
    const auto state = cluster.state();

    const wire::DescribeClientQuotasRequest request;
    const auto error_of = [](const wire::DescribeClientQuotasResponse& response, bool) {
        return response.error_code == 0 ? no_error()
                                        : broker_error(response.error_code, response.error_message);
    };
    const auto done = co_await call_with_retries<wire::DescribeClientQuotasResponse>(
        state, request, error_of, base::Duration(), broker);
    if (!done) co_return done.error();

    std::vector<Quota> quotas;
    if (!done->entries) co_return quotas;
    for (const auto& entry : *done->entries) {
        Quota& quota = quotas.emplace_back();
        for (const auto& part : entry.entity) quota.owner[part.entity_type] = part.entity_name;
        for (const auto& limit : entry.values) quota.limits[limit.key] = limit.value;
    }
    co_return quotas;
}

Awaitable<base::Result<>> alter_quota(const ClusterClient& cluster, ClientQuotaEntity owner,
                                      std::map<std::string, std::optional<double>> changes) {
    const auto state = cluster.state();

    wire::AlterClientQuotasRequest request;
    auto& entry = request.entries.emplace_back();
    for (const auto& [type, name] : owner) {
        auto& part = entry.entity.emplace_back();
        part.entity_type = type;
        part.entity_name = name;
    }

    for (const auto& [key, value] : changes) {
        auto& change = entry.ops.emplace_back();
        change.key = key;
        change.value = value.value_or(0);
        change.remove = !value;
    }

    const auto error_of = [](const wire::AlterClientQuotasResponse& response, bool) {
        return first_error(response.entries, "the quota");
    };
    const auto done = co_await call_with_retries<wire::AlterClientQuotasResponse>(state, request, error_of,
                                                                                  base::Duration());
    if (!done) co_return done.error();
    co_return base::Result<>();
}

} // namespace client
