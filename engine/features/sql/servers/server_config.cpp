#include "features/sql/servers/server_config.h"

#include "api/rows/feature_settings.h"
#include "platform/helper_mark.h"
#include "services/components/jars/java_installation.h"

#include <fmt/format.h>

namespace sql {

void ServerConfig::add_tls(const std::string& prefix, const std::string& authorities,
                           const std::string& certificates, const std::string& key) {
    if (!authorities.empty()) {
        properties[prefix + "ssl.truststore.type"] = "PEM";
        properties[prefix + "ssl.truststore.certificates"] = authorities;
    }

    if (key.empty()) return;
    properties[prefix + "ssl.keystore.type"] = "PEM";
    properties[prefix + "ssl.keystore.certificate.chain"] = certificates;
    properties[prefix + "ssl.keystore.key"] = key;
}

void ServerConfig::add_secret(const std::string& key, const std::string& value) {
    if (value.empty()) return;
    properties[key] = value;
    secrets.push_back(value);
}

base::Result<> validate_server_count(std::int32_t servers) {
    if (servers >= 0 && servers <= api::max_service_processes) return {};
    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format("Streaming SQL runs with at most {} servers.", api::max_service_processes));
}

ServerConfig user_config(const Settings& user_environment) {
    return {components::settings_from_environment(user_environment, "RIPARIUM_SQL_"),
            components::server_environment(user_environment, "KSQL_")};
}

Settings server_properties(const ServerConfig& config, const ServerPlacement& placement,
                           const std::filesystem::path& folder) {
    Settings all = config.properties;
    all["listeners"] = "http://" + placement.endpoint.text();
    all["ksql.streams.state.dir"] = folder / "state";
    if (!placement.az.empty()) all.emplace("client.rack", placement.az);
    return all;
}

platform::CommandLine server_command(const ServerConfig& config,
                                     const components::JavaInstallation& installation,
                                     const std::filesystem::path& folder, const std::string& sharing_option) {
    platform::CommandLine command = components::server_jvm(
        installation.java.executable,
        {"-Xmx1g", "-XX:MinHeapFreeRatio=20", "-XX:MaxHeapFreeRatio=40", sharing_option,
         "-Djava.io.tmpdir=" + (folder / temporary_subfolder).string()},
        config.environment, "KSQL_");

    command.arguments.insert(command.arguments.end(), {"-cp", installation.class_path_text(),
                                                       "io.riparium.sql.SqlServer", "/dev/stdin"});
    command.arguments = platform::as_helper(platform::HelperKind::sql_server, command.arguments);
    command.folder = folder; // A crashing JVM writes its report there.
    return command;
}

} // namespace sql
