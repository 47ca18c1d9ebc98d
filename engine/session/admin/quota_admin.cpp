#include "session/admin/quota_admin.h"

namespace admin {

client::Awaitable<base::Result<api::QuotasResponse>> describe_quotas(const client::ClusterClient& client) {
    auto quotas = co_await client::describe_quotas(client);
    if (!quotas) co_return quotas.error();

    api::QuotasResponse response;
    for (client::Quota& entry : *quotas) {
        api::Quota& quota = response.quotas.emplace_back();
        quota.owner = std::move(entry.owner);
        quota.limits = std::move(entry.limits);
    }
    co_return std::move(response);
}

} // namespace admin
