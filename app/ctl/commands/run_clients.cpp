// Writes the client configurations with which the command of `ripariumctl run` connects to a secured cluster.

#include "api/client_config.h"
#include "api/commands/security_commands.h"
#include "app/ctl/commands/run.h"
#include "app/ctl/input_file.h"
#include "kafka/client/admin/users.h"
#include "platform/private_files.h"
#include "session/local/control/security_json.h"
#include "session/local/security/secrets.h"
#include "session/local/security/trust_stores.h"

#include <boost/json.hpp>
#include <cstdlib>
#include <fmt/format.h>

namespace ctl {

namespace fs = std::filesystem;

namespace {

constexpr const char* default_client_name = "app";

base::Result<> issue_client_certificate_into(const fs::path& folder, const std::string& data_dir) {
    const base::SystemClock clock;
    local::Secrets secrets(data_dir, clock);
    crypto::CertificateSpec wanted;
    wanted.subject = std::string("CN=") + default_client_name;
    wanted.period = crypto::validity_period(clock.wall_ms(), 365);
    const auto made = secrets.issue(wanted);
    if (!made) return made.error();
    return platform::write_private_file(folder / "app.pem", made->key + made->certificates);
}

base::Result<> write_configs_for_all_languages(const fs::path& folder, const api::ClientAccess& access) {
    if (const auto made = platform::make_private_folder(folder); !made) return made;
    for (const std::string_view word : api::client_languages()) {
        const api::ClientConfig config = api::client_config(*api::client_language(word), access);
        if (const auto written = platform::write_private_file(folder / config.file, config.text); !written)
            return written;
    }
    return {};
}

} // namespace

base::Result<> add_trust_variables(const api::ClusterRow& cluster, base::JsonObject& environment) {
    const auto authorities = read_input_file(cluster.security.authority_file, 16);
    if (!authorities) return {}; // No listener uses TLS.

    const auto variables =
        local::write_trust_stores(fs::path(cluster.data_dir) / cluster_account_folder, *authorities);
    if (!variables) return variables.error();
    for (const auto& [name, value] : *variables) environment[name] = value;
    return {};
}

base::Result<> write_client_configs(ClusterRunner& runner, const api::ClusterResources& declared) {
    const api::ClusterRow row = runner.cluster();
    const api::ListenerPlan& plan = row.security.plan;
    const fs::path folder = fs::path(row.data_dir) / client_configs_folder;

    std::string password = client::generated_password();
    if (declared.users) {
        for (const api::UserSpec& user : *declared.users)
            if (user.name == default_client_name) password = user.password.value_or(password);
    }
    base::Result<> done = platform::make_private_folder(folder);
    if (done && (plan.scram || plan.sasl_plaintext))
        done = runner.execute(api::SetUser{default_client_name, password});
    if (done && plan.certificate != api::ClientCertificate::none)
        done = issue_client_certificate_into(folder, row.data_dir);

    boost::json::object ways;
    local::add_listeners_json(ways, row.security);
    for (const auto& [word, bootstrap] : ways["listeners"].as_object()) {
        api::ClientAccess access;
        access.bootstrap = std::string(bootstrap.as_string());
        access.encrypted = !word.ends_with("plaintext");
        access.authority = row.security.authority_file;
        access.iam = word == "iam";
        if (word == "mtls") access.certificate = folder / "app.pem";

        if (word == "scram" || word == "sasl_plaintext") {
            access.user = default_client_name;
            access.password = password;
        }
        access.registry = api::registry_access(row, access);

        if (done) done = write_configs_for_all_languages(folder / std::string(word), access);
    }

    return done;
}

} // namespace ctl
