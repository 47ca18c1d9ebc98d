// Handles AlterUserScramCredentials.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>
#include <unordered_map>

namespace metadata {
namespace {

constexpr std::int8_t last_scram_mechanism = 2;
constexpr std::int32_t min_scram_iterations = 4096, max_scram_iterations = 16384;

base::Result<> check_scram_user(const std::string& name, std::int8_t mechanism) {
    if (name.empty())
        return base::Error(kafka::ErrorCode::unacceptable_credential, "Username must not be empty");
    if (mechanism < 1 || mechanism > last_scram_mechanism)
        return base::Error(kafka::ErrorCode::unsupported_sasl_mechanism, "Unknown SCRAM mechanism");
    return {};
}

base::Result<> check_iterations(std::int32_t iterations) {
    if (iterations < min_scram_iterations)
        return base::Error(kafka::ErrorCode::unacceptable_credential, "Too few iterations");
    if (iterations > max_scram_iterations)
        return base::Error(kafka::ErrorCode::unacceptable_credential, "Too many iterations");
    return {};
}

/// The change for each user, in request order. A user that occurs twice gets an error and is not changed.
struct ScramChanges {
    struct Change {
        std::string user;
        base::Result<> status;
        std::optional<RecordToWrite> record;
    };
    std::vector<Change> changes;
    std::unordered_map<std::string, std::size_t> index_of_user;

    void add(const std::string& user, const base::Result<>& status, MetadataRecord record) {
        const auto [known, is_new] = index_of_user.try_emplace(user, changes.size());
        if (is_new) {
            changes.push_back({user, status, versioned(std::move(record))});
        } else if (Change& first = changes[known->second]; first.status) {
            first.status = base::Error(kafka::ErrorCode::duplicate_resource,
                                       "A user credential cannot be altered twice in the same request");
        }
    }
};

} // namespace

Decision<wire::AlterUserScramCredentialsResponse>
ControllerCore::alter_scram_credentials(const wire::AlterUserScramCredentialsRequest& request,
                                        const ScramKeyDeriver& keys_of) {
    ScramChanges all;
    for (const auto& deletion : request.deletions) {
        base::Result<> status = check_scram_user(deletion.name, deletion.mechanism);
        if (status && !scram_credential_of(image_, deletion.name, deletion.mechanism)) {
            status = base::Error(kafka::ErrorCode::resource_not_found,
                                 "Attempt to delete a user credential that does not exist");
        }

        RemoveUserScramCredentialRecord record;
        record.name = deletion.name;
        record.mechanism = deletion.mechanism;
        all.add(deletion.name, status, std::move(record));
    }

    for (const auto& upsertion : request.upsertions) {
        base::Result<> status = check_scram_user(upsertion.name, upsertion.mechanism);
        if (status) status = check_iterations(upsertion.iterations);

        UserScramCredentialRecord record;
        record.name = upsertion.name;
        record.mechanism = upsertion.mechanism;
        record.salt = upsertion.salt;
        record.iterations = upsertion.iterations;
        if (status) {
            auto keys = keys_of(upsertion.mechanism, upsertion.salted_password);
            record.stored_key = std::move(keys.stored_key);
            record.server_key = std::move(keys.server_key);
        }
        all.add(upsertion.name, status, std::move(record));
    }

    Decision<wire::AlterUserScramCredentialsResponse> decision;
    for (ScramChanges::Change& change : all.changes) {
        auto& result = decision.response.results.emplace_back();
        result.user = change.user;

        if (change.status) {
            decision.records.push_back(std::move(*change.record));
            continue;
        }
        result.error_code = static_cast<std::int16_t>(change.status.error().code);
        result.error_message = change.status.error().detail;
    }

    return decision;
}

} // namespace metadata
