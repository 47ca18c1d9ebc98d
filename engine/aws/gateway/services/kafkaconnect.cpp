// MSK Connect's custom plugins, worker configurations and tags. Each plugin and worker configuration has only
// revision 1.
#include "aws/gateway/services/kafkaconnect.h"

#include "aws/gateway/account_folder.h"
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/msk_connect/worker_settings.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/properties.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::msk_connect {
namespace {

void require_unused(const Call& call, const std::string& resource_arn) {
    for (const auto& [arn, connector] : call.store().connect.connectors)
        if (connector.uses(resource_arn))
            throw_bad_request({},
                              fmt::format("The connector {} uses {}. Delete or update the connector first.",
                                          connector.name, resource_arn));
}

JsonObject revisioned_json(const NamedResource& resource) {
    JsonObject out{{"creationTime", resource.creation_time}, {"description", resource.description}},
        revision = out;
    revision["revision"] = 1;
    base::merge(out, {{"name", resource.name}, {"latestRevision", revision}});
    return out;
}

// ---- Custom plugins

JsonObject plugin_json(const CustomPlugin& plugin) {
    JsonObject out = revisioned_json(plugin);
    base::merge(out, {{"customPluginArn", plugin.arn}, {"customPluginState", base::enum_name(plugin.state)}});
    make_at(out, "latestRevision.contentType") = plugin.content_type;
    make_at(out, "latestRevision.location.s3Location") = to_json(plugin.location);
    if (!plugin.file.md5.empty())
        make_at(out, "latestRevision.fileDescription") =
            JsonObject{{"fileMd5", plugin.file.md5}, {"fileSize", plugin.file.size}};
    return out;
}

void check_plugin_location(const Call& call, const S3Location& location) {
    constexpr std::string_view prefix = "arn:aws:s3:::";
    if (!location.bucket_arn.starts_with(prefix) || !is_valid_name(location.bucket_arn.substr(prefix.size())))
        throw_bad_request({}, "bucketArn must have the form arn:aws:s3:::BUCKET.");
    // An HTTP client or server may resolve these segments, which would read another object than the
    // authorized one.
    const std::string path = '/' + location.key + '/';
    for (const char* segment : {"//", "/./", "/../"})
        if (path.find(segment) != path.npos)
            throw_bad_request({}, "fileKey must not have an empty segment, \".\" or \"..\".");
    if (!location.is_installed_plugin())
        require_api_action(call, location.version.empty() ? "s3:GetObject" : "s3:GetObjectVersion",
                           location.bucket_arn + '/' + location.key);
}

/// An account without plugins and worker configurations has no code or settings that came from elsewhere.
void approve_if_unused(Call& call) {
    if (call.store().connect == ConnectStore())
        local::ApprovalStore().grant(connectors_approval(call.gateway.options().folder));
}

JsonObject create_custom_plugin(Call& call) {
    approve_if_unused(call);
    ConnectStore& store = call.store().connect;
    CustomPlugin& plugin = add_resource(call, store.plugins, "custom-plugin", call.text("name"));
    plugin.content_type = call.text("contentType");
    call.read("location.s3Location", plugin.location);
    check_plugin_location(call, plugin.location);
    JsonObject out = only(plugin_json(plugin), {"customPluginArn", "customPluginState", "name"});
    out["revision"] = 1;
    return out;
}

JsonObject describe_custom_plugin(Call& call) {
    const CustomPlugin& plugin =
        resource_in(call, call.store().connect.plugins, call.text("customPluginArn"));
    JsonObject out = plugin_json(plugin);
    if (plugin.failure) out["stateDescription"] = to_json(plugin.failure);
    return out;
}

JsonObject list_custom_plugins(Call& call) {
    JsonArray all;
    for (const CustomPlugin* plugin :
         resources_in(call, call.store().connect.plugins, call.text("namePrefix")))
        all.push_back(plugin_json(*plugin));
    return call.page("customPlugins", all);
}

JsonObject delete_custom_plugin(Call& call) {
    const std::string arn = call.text("customPluginArn");
    require_resource(call, arn, call.store().connect.plugins.erase(arn) > 0);
    require_unused(call, arn);
    return {{"customPluginArn", arn}, {"customPluginState", "DELETING"}};
}

// ---- Worker configurations

JsonObject worker_configuration_json(const WorkerConfiguration& configuration) {
    JsonObject out = revisioned_json(configuration);
    base::merge(out, {{"workerConfigurationArn", configuration.arn}, {"workerConfigurationState", "ACTIVE"}});
    return out;
}

JsonObject create_worker_configuration(Call& call) {
    approve_if_unused(call);
    WorkerConfiguration& configuration = add_resource(call, call.store().connect.worker_configurations,
                                                      "worker-configuration", call.text("name"));
    const auto properties = base::read_properties(decode_blob(call, "propertiesFileContent"));
    if (!properties) throw_bad_request({}, "propertiesFileContent, " + properties.error().detail);
    configuration.content = call.text("propertiesFileContent");
    for (const base::Property& property : *properties)
        configuration.properties[property.key] = property.value;
    const auto unlisted = check_worker_properties(configuration.properties);
    if (!unlisted) throw_bad_request({}, unlisted.error().detail);
    if (!unlisted->empty()) {
        const std::string message = fmt::format("AWS does not list these worker properties as supported: {}.",
                                                fmt::join(*unlisted, ", "));
        if (call.is_strict()) throw_bad_request({}, message + " Remove them.");
        call.add_note(message);
    }
    JsonObject out = worker_configuration_json(configuration);
    out.erase("description");
    return out;
}

JsonObject describe_worker_configuration(Call& call) {
    const WorkerConfiguration& configuration =
        resource_in(call, call.store().connect.worker_configurations, call.text("workerConfigurationArn"));
    JsonObject out = worker_configuration_json(configuration);
    make_at(out, "latestRevision.propertiesFileContent") = configuration.content;
    return out;
}

JsonObject list_worker_configurations(Call& call) {
    JsonArray all;
    for (const WorkerConfiguration* configuration :
         resources_in(call, call.store().connect.worker_configurations, call.text("namePrefix")))
        all.push_back(worker_configuration_json(*configuration));
    return call.page("workerConfigurations", all);
}

JsonObject delete_worker_configuration(Call& call) {
    const std::string arn = call.text("workerConfigurationArn");
    require_resource(call, arn, call.store().connect.worker_configurations.erase(arn) > 0);
    require_unused(call, arn);
    return {{"workerConfigurationArn", arn}, {"workerConfigurationState", "DELETING"}};
}

// ---- Tags

msk::Tags& connect_tags(const Call& call) {
    NamedResource* resource = call.store().connect.find(call.text("resourceArn"));
    require_resource(call, call.text("resourceArn"), resource != nullptr);
    return resource->tags;
}

JsonObject list_connect_tags(Call& call) {
    return {{"tags", to_json(connect_tags(call))}};
}

JsonObject add_connect_tags(Call& call) {
    add_resource_tags(call, connect_tags(call), "tags");
    return {};
}

JsonObject remove_connect_tags(Call& call) {
    remove_resource_tags(call, connect_tags(call), "tagKeys");
    return {};
}

} // namespace

void require_resource(const Call& call, const std::string& arn, bool exists) {
    if (!exists || !call.is_in_region(arn))
        throw_not_found({}, fmt::format("{} does not exist in {}.", arn, call.region));
}

NamedResource new_resource(const Call& call, std::string_view type, const std::string& name,
                           const std::vector<const NamedResource*>& others) {
    constexpr std::size_t quota = 100;
    if (!is_valid_name(name) || !is_valid_name(call.region))
        throw_bad_request({},
                          "A name can have letters, digits, '.', '_' and '-', and must not start with '.'.");
    if (std::ranges::count(others, name, &NamedResource::name) > 0)
        throw ApiError{
            409, "ConflictException", fmt::format("A resource with the name {} already exists.", name), {}};
    if (others.size() >= quota)
        throw_bad_request(
            {}, fmt::format("The quota is {} resources of the type {}. Delete one first.", quota, type));
    NamedResource resource{call.arn("kafkaconnect", fmt::format("{}/{}/{}-1", type, name, random_uuid())),
                           name,
                           call.text("description", call.text("connectorDescription")),
                           iam::iso_time(call.now),
                           {}};
    add_resource_tags(call, resource.tags, "tags");
    if (!resource.tags.empty()) require_api_action(call, "kafkaconnect:TagResource", resource.arn);
    return resource;
}

Service kafkaconnect_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource plugin{Resource::Type::arn, "customPluginArn"},
        configuration{Resource::Type::arn, "workerConfigurationArn"},
        tagged{Resource::Type::arn, "resourceArn"};
    Service service{
        "kafkaconnect",
        "BadRequestException",
        {{"CreateCustomPlugin", rest_json, writes,
          needs_to_run_code("kafkaconnect:CreateCustomPlugin", any_resource), create_custom_plugin},
         {"DescribeCustomPlugin", rest_json, reads, needs("kafkaconnect:DescribeCustomPlugin", plugin),
          describe_custom_plugin},
         {"ListCustomPlugins", rest_json, reads, needs("kafkaconnect:ListCustomPlugins", any_resource),
          list_custom_plugins},
         {"DeleteCustomPlugin", rest_json, writes, needs("kafkaconnect:DeleteCustomPlugin", plugin),
          delete_custom_plugin},
         {"CreateWorkerConfiguration", rest_json, writes,
          needs_to_run_code("kafkaconnect:CreateWorkerConfiguration", any_resource),
          create_worker_configuration},
         {"DescribeWorkerConfiguration", rest_json, reads,
          needs("kafkaconnect:DescribeWorkerConfiguration", configuration), describe_worker_configuration},
         {"ListWorkerConfigurations", rest_json, reads,
          needs("kafkaconnect:ListWorkerConfigurations", any_resource), list_worker_configurations},
         {"DeleteWorkerConfiguration", rest_json, writes,
          needs("kafkaconnect:DeleteWorkerConfiguration", configuration), delete_worker_configuration},
         {"ListTagsForResource", rest_json, reads, needs("kafkaconnect:ListTagsForResource", tagged),
          list_connect_tags},
         {"TagResource", rest_json, writes, needs("kafkaconnect:TagResource", tagged), add_connect_tags},
         {"UntagResource", rest_json, writes, needs("kafkaconnect:UntagResource", tagged),
          remove_connect_tags}}};
    std::ranges::move(connector_operations(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway::msk_connect
