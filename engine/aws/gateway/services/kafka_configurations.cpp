// MSK configurations and their revisions. UpdateClusterConfiguration applies one to a cluster.
#include "api/analysis/ineffective_configs.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "base/assert.h"
#include "base/base64.h"
#include "kafka/iam/times.h"
#include "kafka/metadata/kafka_release.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr std::size_t max_configurations = 100, max_revisions = 50;

msk::Properties checked_properties(const std::string& text) {
    const auto properties = msk::parse_properties(text);
    if (!properties) throw_bad_request("serverProperties", properties.error().detail);
    metadata::StaticConfig known;
    for (const auto& [key, value] : *properties) {
        if (!msk::is_settable(key))
            throw_bad_request(
                "serverProperties",
                fmt::format("Key '{}' is not supported by at least one Apache Kafka version.", key));
        if (metadata::find_broker_config(key))
            known[key] = value;
        else if (const auto* older =
                     metadata::find_config_before_kafka_4(metadata::ConfigResourceType::broker, key))
            if (const auto sound = metadata::validate_value(*older, value); !sound)
                throw_bad_request("serverProperties", sound.error().detail);
    }
    if (const auto sound = metadata::validate_static_broker_configs(known); !sound)
        throw_bad_request("serverProperties", sound.error().detail);
    if (const auto lag = known.find("replica.lag.time.max.ms"); lag != known.end())
        if (const long long ms = std::atoll(lag->second.c_str()); ms < 10'000 || ms > 30'000)
            throw_bad_request("serverProperties", "replica.lag.time.max.ms must be between 10000 and 30000.");
    return *properties;
}

Configuration& configuration_of(const Call& call) {
    Configuration* found = find_in(call.store().msk.configurations, call.text("arn"));
    if (!found) throw_bad_request("arn", "Configuration ARN does not exist.");
    return *found;
}

bool is_in_region(const Call& call, const Configuration& configuration) {
    return configuration.arn.starts_with(call.arn("kafka", "configuration/"));
}

JsonObject revision_summary(const ConfigurationRevision& revision) {
    return {{"creationTime", revision.creation_time},
            {"description", revision.description},
            {"revision", revision.number}};
}

JsonObject configuration_summary(const Configuration& configuration) {
    RIPARIUM_ASSERT(!configuration.revisions.empty(), "a configuration has a revision");
    return {{"arn", configuration.arn},
            {"creationTime", configuration.creation_time},
            {"description", configuration.description},
            {"kafkaVersions", base::array_of(configuration.kafka_versions)},
            {"name", configuration.name},
            {"latestRevision", revision_summary(configuration.revisions.back())},
            {"state", "ACTIVE"}};
}

void add_revision(const Call& call, Configuration& configuration, const std::string& properties) {
    for (const auto& [key, value] : checked_properties(properties))
        if (auto warning = api::no_effect_warning(key, api::ConfigUse::at_start))
            call.add_note(std::move(*warning));
        else if (!metadata::find_broker_config(key) && key != "log.message.timestamp.difference.max.ms")
            call.add_note(fmt::format("The property {} has no effect here.", key));
    std::vector<ConfigurationRevision>& revisions = configuration.revisions;
    if (revisions.size() >= max_revisions)
        throw_bad_request("arn",
                          fmt::format("A configuration can have at most {} revisions.", max_revisions));
    revisions.push_back({std::ssize(revisions) + 1, iam::iso_time(call.now), call.text("description"),
                         encode_blob(properties)});
}

JsonObject handle_create_configuration(Call& call) {
    for (const std::string& version : texts_at(call.in, "kafkaVersions"))
        check_kafka_version(call, "kafkaVersions", version);
    const std::string arn =
        create_configuration(call, call.text("name"), decode_blob(call, "serverProperties"));
    return only(configuration_summary(call.store().msk.configurations.at(arn)),
                {"arn", "creationTime", "latestRevision", "name", "state"});
}

JsonObject handle_update_configuration(Call& call) {
    add_revision(call, configuration_of(call), decode_blob(call, "serverProperties"));
    return only(configuration_summary(configuration_of(call)), {"arn", "latestRevision"});
}

JsonObject delete_configuration(Call& call) {
    configuration_of(call);
    const std::string arn = call.text("arn");
    const auto uses_it = [&](const std::optional<msk::Provisioned>& provisioned) {
        return provisioned && provisioned->software.configuration.arn == arn;
    };
    for (const auto& [cluster_arn, cluster] : call.store().msk.clusters)
        if (uses_it(cluster.info.provisioned) || (cluster.work && uses_it(cluster.work->wanted)))
            throw_bad_request("arn",
                              "Configuration is in use by one or more clusters. Dissociate the configuration "
                              "from the clusters.");
    call.store().msk.configurations.erase(arn);
    return {{"arn", arn}, {"state", "DELETING"}};
}

const ConfigurationRevision& revision_of(const Configuration& configuration, std::int64_t number) {
    const std::vector<ConfigurationRevision>& revisions = configuration.revisions;
    if (number < 1 || number > std::ssize(revisions))
        throw_bad_request("revision",
                          fmt::format("The revision must be between 1 and {}.", revisions.size()));
    return revisions[static_cast<std::size_t>(number - 1)];
}

JsonObject describe_revision(Call& call) {
    JsonObject revision = to_json(revision_of(configuration_of(call), call.number("revision")));
    revision["arn"] = call.text("arn");
    return revision;
}

JsonObject list_revisions(Call& call) {
    JsonArray all;
    for (const ConfigurationRevision& revision : configuration_of(call).revisions)
        all.push_back(revision_summary(revision));
    return call.page("revisions", all);
}

JsonObject list_configurations(Call& call) {
    JsonArray all;
    for (const auto& [arn, configuration] : call.store().msk.configurations)
        if (is_in_region(call, configuration)) all.push_back(configuration_summary(configuration));
    return call.page("configurations", all);
}

} // namespace

std::string create_configuration(const Call& call, const std::string& name, const std::string& properties) {
    check_name("name", name);
    auto& all = call.store().msk.configurations;
    if (all.size() >= max_configurations)
        throw_bad_request("name",
                          fmt::format("An account can have at most {} configurations.", max_configurations));
    for (const auto& [other_arn, other] : all)
        if (other.name == name && is_in_region(call, other))
            throw ApiError{409, "ConflictException", "A resource with this name already exists.", "name"};
    const std::string arn = call.arn("kafka", fmt::format("configuration/{}/{}-1", name, random_uuid()));
    Configuration& configuration = all[arn];
    configuration.arn = arn;
    configuration.name = name;
    configuration.creation_time = iam::iso_time(call.now);
    configuration.description = call.text("description");
    call.read("kafkaVersions", configuration.kafka_versions);
    add_revision(call, configuration, properties);
    return arn;
}

msk::Properties resolve_configuration(const Call& call, msk::ConfigurationInfo& named) {
    const Configuration* configuration = find_in(call.store().msk.configurations, named.arn);
    if (!configuration) {
        if (call.is_strict()) throw_bad_request("configurationInfo", "Invalid Configuration ARN.");
        call.add_note(fmt::format(
            "{} does not exist in this account. MSK's default configuration is used instead.", named.arn));
        named = {};
        return {};
    }
    const auto bytes = base::from_base64(revision_of(*configuration, named.revision).server_properties);
    if (!bytes)
        throw_bad_request("configurationInfo", "The stored revision is damaged. Create a new revision.");
    return checked_properties(std::string(base::as_text(*bytes)));
}

std::vector<Operation> configuration_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource configuration{Resource::Type::arn, "arn"};
    return {
        {"CreateConfiguration", rest_json, writes, needs("kafka:CreateConfiguration", any_resource),
         handle_create_configuration},
        {"UpdateConfiguration", rest_json, writes, needs("kafka:UpdateConfiguration", configuration),
         handle_update_configuration},
        {"DeleteConfiguration", rest_json, writes, needs("kafka:DeleteConfiguration", configuration),
         delete_configuration},
        {"DescribeConfiguration", rest_json, reads, needs("kafka:DescribeConfiguration", configuration),
         [](Call& call) { return configuration_summary(configuration_of(call)); }},
        {"DescribeConfigurationRevision", rest_json, reads,
         needs("kafka:DescribeConfigurationRevision", configuration), describe_revision},
        {"ListConfigurationRevisions", rest_json, reads,
         needs("kafka:ListConfigurationRevisions", configuration), list_revisions},
        {"ListConfigurations", rest_json, reads, needs("kafka:ListConfigurations", any_resource),
         list_configurations},
    };
}

} // namespace gateway
