#include "session/local/faults/replaced_quotas.h"

#include "base/log.h"
#include "platform/damaged_files.h"
#include "platform/private_files.h"
#include "session/local/cluster_context.h"

#include <boost/json.hpp>
#include <cmath>

namespace local {

namespace {

using QuotaList =
    std::vector<std::tuple<QuotaValues::key_type, std::optional<double>, std::vector<std::optional<double>>>>;

void postpone_restore(const base::Error& error, const std::function<void()>& done) {
    base::log::warn("cluster", "An interrupted scenario's quotas remain until the next start. {}",
                    error.detail);
    done();
}

void restore_next_quota(ClusterContext& cluster, ReplacedQuotas rest, const std::function<void()>& done) {
    if (rest.empty()) {
        (void)save_replaced_quotas(cluster.data_dir.path(), {}); // If it stays, restoring again is harmless.
        return done();
    }

    const auto first = rest.extract(rest.begin());
    const auto& [entity, key] = first.key();
    const std::optional<double> value = first.mapped().former;
    base::log::info("cluster", "restoring the quota {:?} to {} after an interrupted scenario", key,
                    value ? fmt::to_string(*value) : "none");

    const auto go_on = [&cluster, rest, done](const api::ResponseBody& body) {
        // An invalid entity was never set.
        const auto* failed = body.get_if<api::Failed>();
        if (!failed || failed->code == kafka::ErrorCode::invalid_request)
            return restore_next_quota(cluster, rest, done);
        postpone_restore(*failed, done);
    };

    cluster.commands.dispatch(cluster.responder.request_with_callback(go_on),
                              api::AlterQuota{entity, {{key, value}}});
}

} // namespace

QuotaValues quota_values(const std::vector<api::Quota>& quotas) {
    QuotaValues values;
    for (const api::Quota& quota : quotas)
        for (const auto& [key, limit] : quota.limits) values[{quota.owner, key}] = limit;
    return values;
}

void drop_changed_quotas(ReplacedQuotas& quotas, QuotaValues current) {
    std::erase_if(quotas, [&](const auto& entry) {
        const double now = current[entry.first].value_or(-1);
        // Boost.JSON does not read every double back exactly.
        const auto is_current = [now](const std::optional<double>& value) {
            return std::abs(value.value_or(-1) - now) <= 1e-12 * std::abs(now);
        };

        return !is_current(entry.second.former) &&
               std::ranges::none_of(entry.second.replacements, is_current);
    });
}

base::Result<ReplacedQuotas> load_replaced_quotas(const std::filesystem::path& data_dir) {
    ReplacedQuotas quotas;
    if (std::error_code error; !exists(data_dir / replaced_quotas_file, error) && !error) return quotas;
    const auto text = platform::read_private_file(data_dir / replaced_quotas_file);
    if (!text) return text.error();

    boost::system::error_code error;
    const auto list = boost::json::try_value_to<QuotaList>(boost::json::parse(*text, error));
    if (!list) {
        const auto kept = platform::set_aside_damaged(data_dir / replaced_quotas_file,
                                                      "check whether a scenario has left a quota");
        if (!kept) return kept.error();
        return quotas;
    }

    for (const auto& [key, former, replacements] : *list) quotas[key] = {former, replacements};
    return quotas;
}

base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const ReplacedQuotas& quotas) {
    const std::filesystem::path path = data_dir / replaced_quotas_file;
    if (std::error_code error; quotas.empty() && (remove(path, error) || !error)) return {};
    QuotaList list;
    for (const auto& [key, quota] : quotas) list.emplace_back(key, quota.former, quota.replacements);
    return platform::write_private_file(path, boost::json::serialize(boost::json::value_from(list)));
}

void restore_replaced_quotas(ClusterContext& cluster, const QuotaValues& declared,
                             const std::function<void()>& done) {
    if (std::error_code error; !exists(cluster.data_dir.path() / replaced_quotas_file, error)) return done();

    const auto restore = [&cluster, declared, done](const api::ResponseBody& body) {
        const auto* current = body.get_if<api::QuotasResponse>();
        if (!current) return postpone_restore(*body.get_if<api::Failed>(), done);

        auto quotas = load_replaced_quotas(cluster.data_dir.path());
        if (!quotas) return postpone_restore(quotas.error(), done);

        drop_changed_quotas(*quotas, quota_values(current->quotas));
        for (auto& [key, quota] : *quotas)
            if (declared.contains(key)) quota.former = declared.at(key);
        restore_next_quota(cluster, std::move(*quotas), done);
    };

    cluster.commands.dispatch(cluster.responder.request_with_callback(restore), api::DescribeQuotas{});
}

} // namespace local
