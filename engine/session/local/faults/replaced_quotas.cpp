#include "session/local/faults/replaced_quotas.h"

#include "base/log.h"
#include "kafka/storage/disk/private_files.h"
#include "session/local/cluster_context.h"

#include <boost/json.hpp>
#include <cmath>

namespace local {

namespace {

using QuotaList =
    std::vector<std::tuple<QuotaValues::key_type, std::optional<double>, std::vector<std::optional<double>>>>;

void restore_next_quota(ClusterContext& cluster, ReplacedQuotas rest, const std::function<void()>& done) {
    if (rest.empty()) {
        (void)save_replaced_quotas(cluster.data_dir.path(), {}); // If it stays, its entries no longer match.
        return done();
    }
    const auto first = rest.extract(rest.begin());
    const auto& [entity, key] = first.key();
    base::log::info("cluster", "restoring the quota {:?}, which an interrupted scenario has changed", key);
    const auto go_on = [&cluster, rest, done](const api::ResponseBody& body) {
        if (!body.get_if<api::Failed>()) return restore_next_quota(cluster, rest, done);
        base::log::warn("cluster", "The quota was not restored. The next start tries again.");
        done();
    };
    cluster.commands.dispatch(cluster.responder.request_with_callback(go_on),
                              api::AlterQuota{entity, {{key, first.mapped().former}}});
}

} // namespace

QuotaValues quota_values(const api::QuotasResponse& response) {
    QuotaValues values;
    for (const api::Quota& quota : response.quotas)
        for (const auto& [key, limit] : quota.limits) values[{quota.owner, key}] = limit;
    return values;
}

ReplacedQuotas load_replaced_quotas(const std::filesystem::path& data_dir, QuotaValues current) {
    const auto text = storage::read_private_file(data_dir / replaced_quotas_file);
    if (!text) return {};
    boost::system::error_code error;
    const auto list = boost::json::try_value_to<QuotaList>(boost::json::parse(*text, error));
    if (!list) {
        base::log::warn("cluster", "{} is damaged. Check whether a scenario has left a quota.",
                        (data_dir / replaced_quotas_file).string());
        return {};
    }
    ReplacedQuotas quotas;
    for (const auto& [key, former, replacements] : *list)
        for (const std::optional<double>& replacement : replacements)
            // Boost.JSON does not read every double back exactly.
            if (std::abs(current[key].value_or(-1) - replacement.value_or(-1)) < 1e-6)
                quotas[key] = {former, replacements};
    return quotas;
}

base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const ReplacedQuotas& quotas) {
    const std::filesystem::path path = data_dir / replaced_quotas_file;
    if (std::error_code error; quotas.empty() && (remove(path, error) || !error)) return {};
    QuotaList list;
    for (const auto& [key, quota] : quotas) list.emplace_back(key, quota.former, quota.replacements);
    return storage::write_private_file(path, boost::json::serialize(boost::json::value_from(list)));
}

void restore_replaced_quotas(ClusterContext& cluster, const std::function<void()>& done) {
    if (std::error_code error; !exists(cluster.data_dir.path() / replaced_quotas_file, error)) return done();
    const auto restore = [&cluster, done](const api::ResponseBody& body) {
        const auto* current = body.get_if<api::QuotasResponse>();
        if (!current) return done();
        restore_next_quota(cluster, load_replaced_quotas(cluster.data_dir.path(), quota_values(*current)),
                           done);
    };
    cluster.commands.dispatch(cluster.responder.request_with_callback(restore), api::DescribeQuotas{});
}

} // namespace local
