#include "session/local/faults/replaced_quotas.h"

#include "base/log.h"
#include "kafka/storage/disk/private_files.h"

#include <boost/json.hpp>

namespace local {

namespace {

using QuotaList = std::vector<std::pair<QuotaValues::key_type, QuotaValues::mapped_type>>;

} // namespace

QuotaValues load_replaced_quotas(const std::filesystem::path& data_dir) {
    const auto text = storage::read_private_file(data_dir / replaced_quotas_file);
    if (!text) return {};
    boost::system::error_code error;
    const auto list = boost::json::try_value_to<QuotaList>(boost::json::parse(*text, error));
    if (list) return {list->begin(), list->end()};
    base::log::warn("cluster", "{} is damaged. Check the quotas, and delete it.",
                    (data_dir / replaced_quotas_file).string());
    return {};
}

base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const QuotaValues& values) {
    const std::filesystem::path path = data_dir / replaced_quotas_file;
    if (std::error_code error; values.empty() && (remove(path, error) || !error)) return {};
    return storage::write_private_file(
        path, boost::json::serialize(boost::json::value_from(QuotaList(values.begin(), values.end()))));
}

} // namespace local
