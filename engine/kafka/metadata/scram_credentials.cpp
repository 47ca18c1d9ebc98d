#include "kafka/metadata/scram_credentials.h"

#include <fmt/format.h>

namespace metadata {

const UserScramCredentialRecord* scram_credential_of(const ClusterImage& image, const std::string& user,
                                                     std::int8_t mechanism) {
    const auto found = image.scram_credentials().find({user, mechanism});
    return found == image.scram_credentials().end() ? nullptr : &found->second;
}

wire::DescribeUserScramCredentialsResponse
describe_scram_credentials(const ClusterImage& image,
                           const wire::DescribeUserScramCredentialsRequest& request) {
    wire::DescribeUserScramCredentialsResponse response;
    response.error_message = ""; // Kafka sends an empty string on success.

    std::map<std::string, int> request_counts;
    if (request.users)
        for (const auto& user : *request.users) ++request_counts[user.name];
    if (request_counts.empty())
        for (const auto& [key, credential] : image.scram_credentials()) request_counts[key.first] = 1;

    for (const auto& [name, times] : request_counts) {
        auto& user = response.results.emplace_back();
        user.user = name;

        const auto refuse = [&](kafka::ErrorCode code, std::string_view why) {
            user.error_code = static_cast<std::int16_t>(code);
            user.error_message = fmt::format("{}: {}", why, name);
        };
        if (times > 1) {
            refuse(kafka::ErrorCode::duplicate_resource,
                   "Cannot describe SCRAM credentials for the same user twice in a single request");
            continue;
        }

        const auto& all = image.scram_credentials();
        for (auto at = all.lower_bound({name, INT8_MIN}); at != all.end() && at->first.first == name; ++at) {
            auto& info = user.credential_infos.emplace_back();
            info.mechanism = at->second.mechanism;
            info.iterations = at->second.iterations;
        }
        if (user.credential_infos.empty()) {
            refuse(kafka::ErrorCode::resource_not_found,
                   "Attempt to describe a user credential that does not exist");
        }
    }

    return response;
}

} // namespace metadata
