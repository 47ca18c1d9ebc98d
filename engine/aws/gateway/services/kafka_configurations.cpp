// MSK configurations and their revisions. UpdateClusterConfiguration applies one to a cluster.
#include "api/documents/ineffective_configs.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/types/kafka.h"
#include "base/assert.h"
#include "base/base64.h"
#include "base/times.h"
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
        if (!msk::is_settable(key)) {
            throw_bad_request(
                "serverProperties",
                fmt::format("Key '{}' is not supported by at least one Apache Kafka version.", key));
        }
        if (metadata::find_broker_config(key)) {
            known[key] = value;
        } else if (const auto* older =
                       metadata::find_config_before_kafka_4(metadata::ConfigResourceType::broker, key)) {
            if (const auto sound = metadata::validate_value(*older, value); !sound)
                throw_bad_request("serverProperties", sound.error().detail);
        }
    }

    if (const auto sound = metadata::validate_static_broker_configs(known); !sound)
        throw_bad_request("serverProperties", sound.error().detail);
    if (const auto lag = known.find("replica.lag.time.max.ms"); lag != known.end()) {
        if (const long long ms = std::atoll(lag->second.c_str()); ms < 10'000 || ms > 30'000)
            throw_bad_request("serverProperties", "replica.lag.time.max.ms must be between 10000 and 30000.");
    }
    return *properties;
}

Configuration& configuration_of(const Call& call, const std::string& arn) {
    Configuration* found = find_in(call.store().msk.configurations, arn);
    if (!found) throw_bad_request("arn", "Configuration ARN does not exist.");
    return *found;
}

bool is_in_region(const Call& call, const Configuration& configuration) {
    return configuration.arn.starts_with(call.arn("kafka", "configuration/"));
}

template <class Summary>
Summary configuration_summary(const Configuration& configuration) {
    RIPARIUM_ASSERT(!configuration.revisions.empty(), "a configuration has a revision");
    auto summary = from_store<Summary>(configuration);
    summary.latest_revision = from_store<aws::kafka::ConfigurationRevision>(configuration.revisions.back());
    summary.state = "ACTIVE";
    return summary;
}

void add_revision(const Call& call, Configuration& configuration, const std::string& description,
                  const std::string& properties) {
    for (const auto& [key, value] : checked_properties(properties)) {
        if (auto warning = api::no_effect_warning(key, api::ConfigUse::at_start))
            call.add_note(std::move(*warning));
        else if (!metadata::find_broker_config(key) && key != "log.message.timestamp.difference.max.ms")
            call.add_note(fmt::format("The property {} has no effect here.", key));
    }

    std::vector<ConfigurationRevision>& revisions = configuration.revisions;
    if (revisions.size() >= max_revisions) {
        throw_bad_request("arn",
                          fmt::format("A configuration can have at most {} revisions.", max_revisions));
    }
    revisions.push_back(
        {std::ssize(revisions) + 1, base::iso_time(call.now), description, encode_blob(properties)});
}

auto handle_create_configuration(Call& call, const aws::kafka::CreateConfiguration& in) {
    for (const std::string& version : *in.kafka_versions) check_kafka_version(call, "kafkaVersions", version);
    return configuration_summary<aws::kafka::CreateConfiguration::Response>(create_configuration(call, in));
}

auto describe_configuration(Call& call, const aws::kafka::DescribeConfiguration& in) {
    return configuration_summary<aws::kafka::DescribeConfiguration::Response>(configuration_of(call, in.arn));
}

aws::kafka::UpdateConfiguration::Response
handle_update_configuration(Call& call, const aws::kafka::UpdateConfiguration& in) {
    Configuration& configuration = configuration_of(call, in.arn);
    add_revision(call, configuration, *in.description,
                 decode_blob(call, "serverProperties", in.server_properties));
    return {.arn = in.arn,
            .latest_revision = from_store<aws::kafka::ConfigurationRevision>(configuration.revisions.back())};
}

aws::kafka::DeleteConfiguration::Response delete_configuration(Call& call,
                                                               const aws::kafka::DeleteConfiguration& in) {
    configuration_of(call, in.arn);

    const auto uses_it = [&](const std::optional<msk::Provisioned>& provisioned) {
        return provisioned && provisioned->software.configuration.arn == in.arn;
    };
    for (const auto& [cluster_arn, cluster] : call.store().msk.clusters) {
        if (uses_it(cluster.info.provisioned) || (cluster.work && uses_it(cluster.work->wanted))) {
            throw_bad_request("arn",
                              "Configuration is in use by one or more clusters. Dissociate the configuration "
                              "from the clusters.");
        }
    }

    call.store().msk.configurations.erase(in.arn);
    return {.arn = in.arn, .state = "DELETING"};
}

const ConfigurationRevision& revision_of(const Configuration& configuration, std::int64_t number) {
    const std::vector<ConfigurationRevision>& revisions = configuration.revisions;
    if (number < 1 || number > std::ssize(revisions)) {
        throw_bad_request("revision",
                          fmt::format("The revision must be between 1 and {}.", revisions.size()));
    }
    return revisions[static_cast<std::size_t>(number - 1)];
}

auto describe_revision(Call& call, const aws::kafka::DescribeConfigurationRevision& in) {
    auto out = from_store<aws::kafka::DescribeConfigurationRevision::Response>(
        revision_of(configuration_of(call, in.arn), in.revision));
    out.arn = in.arn;
    return out;
}

JsonObject list_revisions(Call& call, const aws::kafka::ListConfigurationRevisions& in) {
    std::vector<aws::kafka::ConfigurationRevision> all;
    for (const ConfigurationRevision& revision : configuration_of(call, in.arn).revisions)
        all.push_back(from_store<aws::kafka::ConfigurationRevision>(revision));
    return call.page(aws::kafka::ListConfigurationRevisions::Response{.revisions = all});
}

JsonObject list_configurations(Call& call, const aws::kafka::ListConfigurations&) {
    std::vector<aws::kafka::Configuration> all;
    for (const auto& [arn, configuration] : call.store().msk.configurations) {
        if (is_in_region(call, configuration))
            all.push_back(configuration_summary<aws::kafka::Configuration>(configuration));
    }
    return call.page(aws::kafka::ListConfigurations::Response{.configurations = all});
}

} // namespace

Configuration& create_configuration(const Call& call, const aws::kafka::CreateConfiguration& in) {
    check_name("name", in.name);
    auto& all = call.store().msk.configurations;
    if (all.size() >= max_configurations) {
        throw_bad_request("name",
                          fmt::format("An account can have at most {} configurations.", max_configurations));
    }
    for (const auto& [other_arn, other] : all) {
        if (other.name == in.name && is_in_region(call, other))
            throw ApiError{409, "ConflictException", "A resource with this name already exists.", "name"};
    }

    const std::string arn = call.arn("kafka", fmt::format("configuration/{}/{}-1", in.name, random_uuid()));
    Configuration& configuration = all[arn];
    configuration.arn = arn;
    configuration.name = in.name;
    configuration.creation_time = base::iso_time(call.now);
    configuration.description = *in.description;
    configuration.kafka_versions = *in.kafka_versions;

    add_revision(call, configuration, *in.description,
                 decode_blob(call, "serverProperties", in.server_properties));
    return configuration;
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
    using enum Effect;
    constexpr Resource configuration{Resource::Type::arn, "arn"};

    return {
        {writes, needs("kafka:CreateConfiguration", any_resource), handle_create_configuration},
        {writes, needs("kafka:UpdateConfiguration", configuration), handle_update_configuration},
        {writes, needs("kafka:DeleteConfiguration", configuration), delete_configuration},
        {reads, needs("kafka:DescribeConfiguration", configuration), describe_configuration},
        {reads, needs("kafka:DescribeConfigurationRevision", configuration), describe_revision},
        {reads, needs("kafka:ListConfigurationRevisions", configuration), list_revisions},
        {reads, needs("kafka:ListConfigurations", any_resource), list_configurations},
    };
}

} // namespace gateway
