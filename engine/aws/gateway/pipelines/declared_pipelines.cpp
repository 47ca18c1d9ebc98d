#include "aws/gateway/pipelines/declared_pipelines.h"

#include "api/documents/cluster_addresses.h"
#include "api/documents/pipeline_specs.h"
#include "api/documents/resource_diff.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service.h"
#include "base/secrets/secrets.h"
#include "base/times.h"
#include "session/local/security/approval_text.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace gateway {
namespace {

bool may_hold_secret(const JsonObject& function) {
    const std::string url = text_at(function, "url"), command = text_at(function, "command");
    const auto is_literal = [](std::string_view credential) { return !credential.starts_with('$'); };
    return url.find('?') != std::string::npos || local::masked_url(url) != url ||
           std::ranges::any_of(base::embedded_credentials(command), is_literal);
}

using DeclaredType = api::ResourceType;
using DeclaredAction = api::ResourceChange::Action;

constexpr const char* declared_group = "AmazonManagedKafkaEventSourceConfig.ConsumerGroupId";
constexpr const char* declared_registry =
    "AmazonManagedKafkaEventSourceConfig.SchemaRegistryConfig.SchemaRegistryURI";
constexpr const char* declared_destination = "ExtendedS3DestinationConfiguration";

[[noreturn]] void refuse_declaration(std::string message) {
    throw_api_error("ValidationException", std::move(message));
}

/// Returns the service and the operation whose request a declaration is.
std::pair<const char*, const char*> creating_operation(DeclaredType type) {
    if (type == DeclaredType::function) return {"riparium", "PutLocalFunction"};
    if (type == DeclaredType::mapping) return {"lambda", "CreateEventSourceMapping"};
    return {"firehose", "CreateDeliveryStream"};
}

void rename_json_member(JsonObject& object, const char* from, const char* to) {
    if (!object.contains(from)) return;
    const Json value = object.at(from);
    object.erase(from);
    object[to] = value;
}

JsonObject declaration_of(const EventSourceMapping& mapping) {
    constexpr std::string_view before_name = ":function:";
    const std::size_t at = mapping.function_arn.find(before_name);

    JsonObject request{
        {"FunctionName", mapping.function_arn.substr(at == std::string::npos ? 0 : at + before_name.size())},
        {"Enabled", mapping.enabled}};
    base::merge(request, to_json(mapping.settings));
    request.erase("EventSourceArn");

    if (mapping.settings.starting_position == "AT_TIMESTAMP")
        request["StartingPositionTimestamp"] = base::iso_time(mapping.start_ms);
    make_at(request, declared_group) = mapping.group;
    if (!mapping.schema_registry.uri.empty()) {
        make_at(request, "AmazonManagedKafkaEventSourceConfig.SchemaRegistryConfig") =
            to_json(mapping.schema_registry);
    }
    if (!mapping.tags.empty()) request["Tags"] = to_json(mapping.tags);
    return request;
}

JsonObject declaration_of(const DeliveryStream& stream) {
    JsonObject source = to_json(*stream.msk_source, aws::write_iso_time), destination = stream.destination;
    source.erase("MSKClusterARN");
    rename_json_member(destination, "S3BackupDescription", "S3BackupConfiguration");

    JsonObject request{{"DeliveryStreamName", stream.name},
                       {"MSKSourceConfiguration", source},
                       {declared_destination, destination}};
    for (const auto& [key, value] : stream.tags)
        make_array_at(request, "Tags").push_back(JsonObject{{"Key", key}, {"Value", value}});
    return request;
}

JsonObject declaration_of(const std::string& name, const LocalFunction& function) {
    JsonObject request;
    request["name"] = name;
    for (const auto& member : to_json(function))
        if (member.value() != "") request[member.key()] = member.value();
    return request;
}

/// The validation drops unknown members, which in a file are misspellings.
void require_known_members(const Json& given, const Json& valid) {
    if (given.is_array() && valid.is_array()) {
        for (std::size_t i = 0; i < given.get_array().size(); ++i)
            require_known_members(given.at(i), valid.at(i));
    }

    if (!given.is_object() || !valid.is_object()) return;
    for (const auto& member : given.get_object()) {
        const Json* known = valid.get_object().if_contains(member.key());
        if (!known) {
            refuse_declaration(
                fmt::format("{} is an unknown key. Correct or remove it.", std::string(member.key())));
        }
        require_known_members(member.value(), *known);
    }
}

/// A function is shared by all clusters of the account, so a document never replaces one.
bool is_updatable_field(DeclaredType type, const std::string& field) {
    if (type == DeclaredType::firehose) return field.starts_with(declared_destination);
    return type == DeclaredType::mapping && !field.starts_with("StartingPosition") &&
           !field.starts_with("Tags") && field != declared_group;
}

/// The pipelines of one cluster, as of its construction. Errors are thrown as ApiError.
class DeclaredPipelines {
public:
    DeclaredPipelines(AwsGateway& gateway, const std::string& arn, const api::ClusterRow& cluster);

    api::ResourcesResponse dump() const;
    api::PlanResponse plan(const api::ClusterResources& resources, bool prune) const;
    void apply(const api::ClusterResources& resources, const api::ResourceChange& step,
               const Account::Callback& done);

private:
    struct Existing {
        JsonObject declaration;
        std::string id; ///< A mapping's UUID, or a stream's version.
        std::string region;
    };

    const Existing* find(DeclaredType type, const std::string& name) const {
        const auto found = existing_.find({type, name});
        return found == existing_.end() ? nullptr : &found->second;
    }
    bool is_function_used(const std::string& name) const;
    /// Returns the request that creates it for this cluster.
    JsonObject bind(DeclaredType type, JsonObject request, const Existing* old) const;
    std::map<std::string, std::string> fields_of(DeclaredType type, const JsonObject& declaration,
                                                 const Existing* old) const;
    void plan_one(const JsonObject& declaration, api::ResourceChange& change) const;
    void add_function(const JsonObject& request, const Account::Callback& done);

    AwsGateway& gateway_;
    const std::string arn_, region_;
    const api::ClusterRow& cluster_;
    std::map<std::pair<DeclaredType, std::string>, Existing> existing_;
};

DeclaredPipelines::DeclaredPipelines(AwsGateway& gateway, const std::string& arn,
                                     const api::ClusterRow& cluster)
    : gateway_(gateway), arn_(arn), region_(iam::region_of(arn)), cluster_(cluster) {
    const auto add = [this](DeclaredType type, const JsonObject& declaration, std::string id,
                            const std::string& own_arn) {
        existing_[{type, api::pipeline_spec(type, declaration).name}] = {
            declaration, std::move(id), std::string(iam::region_of(own_arn))};
    };

    const AccountStore& store = gateway.store();
    for (const auto& [name, function] : store.lambda.local_functions)
        add(DeclaredType::function, declaration_of(name, function), {}, arn);
    for (const auto& [uuid, mapping] : store.lambda.mappings) {
        if (mapping.settings.cluster_arn == arn)
            add(DeclaredType::mapping, declaration_of(mapping), uuid, mapping.arn);
    }
    for (const auto& [stream_arn, stream] : store.firehose.streams) {
        if (*stream.msk_source->msk_cluster_arn == arn)
            add(DeclaredType::firehose, declaration_of(stream), std::to_string(stream.version), stream_arn);
    }
}

bool DeclaredPipelines::is_function_used(const std::string& name) const {
    return std::ranges::any_of(existing_, [&](const auto& entry) {
        const JsonObject& declaration = entry.second.declaration;
        if (entry.first.first == DeclaredType::mapping)
            return (text_at(declaration, "FunctionName") + ':').starts_with(name + ':');
        const std::string destination = base::json_text(object_at(declaration, declared_destination));
        return destination.find(":function:" + name + '"') != destination.npos ||
               destination.find(":function:" + name + ':') != destination.npos;
    });
}

api::ResourcesResponse DeclaredPipelines::dump() const {
    api::ResourcesResponse response;
    for (const api::PipelineSection& section : api::pipeline_sections) {
        auto& specs = (response.resources.*section.list).emplace();
        for (const auto& [key, existing] : existing_) {
            if (key.first != section.type ||
                (key.first == DeclaredType::function && !is_function_used(key.second)))
                continue;

            JsonObject declaration = existing.declaration;
            if (const std::string url = text_at(declaration, declared_registry); !url.empty())
                make_at(declaration, declared_registry) = api::with_address_placeholder(cluster_, url);
            if (!may_hold_secret(declaration)) {
                specs.push_back(api::pipeline_spec(section.type, declaration));
            } else {
                response.warnings.push_back(
                    fmt::format("Function {} was left out, because its URL or command may hold "
                                "a secret. Add it with 'ripariumctl aws function create'.",
                                key.second));
            }
        }
    }

    for (const auto& [uuid, mapping] : gateway_.store().lambda.mappings) {
        if (const std::string servers = fmt::format("{}", fmt::join(mapping.settings.bootstrap_servers, ","));
            api::with_address_placeholder(cluster_, servers) != servers) {
            response.warnings.push_back(
                fmt::format("Mapping {} was left out, because it reads the cluster as self-managed Kafka. "
                            "Create it with the cluster's ARN to include it.",
                            uuid));
        }
    }
    return response;
}

JsonObject DeclaredPipelines::bind(DeclaredType type, JsonObject request, const Existing* old) const {
    for (const char* member : {"EventSourceArn", "SelfManagedEventSource", "DeliveryStreamType",
                               "MSKSourceConfiguration.MSKClusterARN"}) {
        if (base::value_at(request, member)) {
            refuse_declaration(
                fmt::format("The source is the cluster that the file is applied to. Remove {}.", member));
        }
    }

    if (type == DeclaredType::mapping) request["EventSourceArn"] = arn_;
    if (type == DeclaredType::firehose) {
        request["DeliveryStreamType"] = "MSKAsSource";
        make_at(request, "MSKSourceConfiguration.MSKClusterARN") = arn_;
        rename_json_member(request, "S3DestinationConfiguration", declared_destination);
    }

    if (const std::string url = text_at(request, declared_registry); !url.empty()) {
        const auto address = api::resolve_address_placeholder(
            cluster_, url, old ? text_at(old->declaration, declared_registry) : "");
        if (!address) refuse_declaration(address.error().detail);
        make_at(request, declared_registry) = *address;
    }
    return request;
}

std::map<std::string, std::string>
DeclaredPipelines::fields_of(DeclaredType type, const JsonObject& declaration, const Existing* old) const {
    const auto [service, operation] = creating_operation(type);
    const JsonObject request = bind(type, declaration, old);
    JsonObject valid = validate_as(service, operation, request, "ValidationException");
    require_known_members(request, valid);
    if (!array_at(valid, "Tags").empty())
        std::ranges::sort(make_array_at(valid, "Tags"), {}, base::json_text);
    return api::pipeline_fields(valid);
}

/// Members that the declaration omits are not compared.
void DeclaredPipelines::plan_one(const JsonObject& declaration, api::ResourceChange& change) const {
    const Existing* old = find(change.type, change.name);
    change.action = old ? DeclaredAction::update : DeclaredAction::create;

    std::map<std::string, std::string> current;
    if (old) current = fields_of(change.type, old->declaration, old);
    for (const auto& [field, value] : fields_of(change.type, declaration, old)) {
        const auto before = current.extract(field);
        if (before ? before.mapped() == value : value == "[]" || value.empty()) continue;
        change.fields.push_back({field, before ? std::optional(before.mapped()) : std::nullopt, value});
        if (old && !is_updatable_field(change.type, field)) {
            refuse_declaration(fmt::format("A file cannot change {} of {}. Declare the current value, or "
                                           "delete it first with 'ripariumctl aws {}'.",
                                           field, change.name, api::resource_type_name(change.type)));
        }
    }

    if (old) return;
    if (change.type == DeclaredType::function) {
        const std::string url = text_at(declaration, "url"), command = text_at(declaration, "command");
        if (url.empty() == command.empty() || command.find('\0') != command.npos ||
            !(url.empty() || url.starts_with("http://") || url.starts_with("https://")))
            refuse_declaration("Give the function either a command or an HTTP URL.");
        change.fields.push_back(
            {"approval", std::nullopt,
             "required: ripariumctl approval grant " + gateway_.options().folder.string()});
    }

    for (const auto& [arn, stream] : gateway_.store().firehose.streams) {
        if (change.type == DeclaredType::firehose && stream.name == change.name &&
            iam::region_of(arn) == region_) {
            refuse_declaration(fmt::format(
                "The account has a stream {} with another source. Delete it, or choose another name.",
                change.name));
        }
    }
}

/// Deletions come first, because a new mapping may take over a consumer group.
api::PlanResponse DeclaredPipelines::plan(const api::ClusterResources& resources, bool prune) const {
    api::PlanResponse response;
    for (const api::PipelineSection& section : api::pipeline_sections) {
        const auto& specs = resources.*section.list;
        if (!specs) continue;

        for (const auto& [key, existing] : existing_) {
            if (key.first == section.type && key.first != DeclaredType::function &&
                std::ranges::count(*specs, key.second, &api::PipelineSpec::name) == 0) {
                response.changes.push_back(
                    {prune ? DeclaredAction::remove : DeclaredAction::keep, key.first, key.second, {}, {}});
            }
        }

        for (const api::PipelineSpec& spec : *specs) {
            api::ResourceChange change{DeclaredAction::create, section.type, spec.name, {}, {}};
            try {
                plan_one(api::pipeline_request(spec), change);
                if (change.fields.empty()) continue;
            } catch (const ApiError& error) {
                change.action = DeclaredAction::impossible;
                change.note = api::located_message(resources, change.type, change.name, {}, error.message);
            }
            response.changes.push_back(std::move(change));
        }
    }

    return response;
}

/// PutLocalFunction would also approve it.
void DeclaredPipelines::add_function(const JsonObject& request, const Account::Callback& done) {
    const auto call = std::make_shared<Call>(gateway_);
    call->caller = iam::root_arn;
    call->by_owner = true;
    call->service = &service_by_name("riparium");
    call->operation = &call->service->operation("PutLocalFunction");
    call->in = validate_as(call->service->name, call->operation->name, request, call->service->invalid);

    call->respond = [done](const JsonObject&, const ApiError* error) {
        done(!error, base::json_text(JsonObject{{"message", error ? error->message : ""}}));
    };

    gateway_.run(call, [name = text_at(request, "name")](Call& it) {
        LocalFunction function;
        it.read(function);
        if (!function.role_arn.empty()) {
            function.role_arn = check_service_role(it, function.role_arn, "lambda.amazonaws.com",
                                                   it.arn("lambda", "function:" + name));
        }
        it.store().lambda.local_functions.emplace(name, function);
        return JsonObject();
    });
}

void DeclaredPipelines::apply(const api::ClusterResources& resources, const api::ResourceChange& step,
                              const Account::Callback& done) {
    const Existing* old = find(step.type, step.name);
    const bool is_mapping = step.type == DeclaredType::mapping;

    const auto send = [&](const char* operation, JsonObject input) {
        if (old) {
            input["region"] = old->region;
            input[is_mapping ? "UUID" : "DeliveryStreamName"] = is_mapping ? old->id : step.name;
        }
        gateway_.call_as_owner(creating_operation(step.type).first, operation, base::json_text(input), done);
    };

    if (step.action == DeclaredAction::remove) {
        return old ? send(is_mapping ? "DeleteEventSourceMapping" : "DeleteDeliveryStream", {})
                   : done(true, {});
    }

    const auto& specs =
        *(resources.*std::ranges::find(api::pipeline_sections, step.type, &api::PipelineSection::type)->list);
    const JsonObject declaration =
        api::pipeline_request(*std::ranges::find(specs, step.name, &api::PipelineSpec::name));
    api::ResourceChange remaining{step.action, step.type, step.name, {}, {}};
    plan_one(declaration, remaining); // Another apply may have run since the plan.
    if (remaining.fields.empty()) return done(true, {});

    if (step.type == DeclaredType::function) return add_function(declaration, done);
    if (!old) return send(creating_operation(step.type).second, bind(step.type, declaration, old));

    JsonObject request = old->declaration;
    base::merge(request, bind(step.type, declaration, old));
    if (is_mapping) {
        for (const char* fixed : {"EventSourceArn", "FunctionName", "Topics", "Tags", "StartingPosition",
                                  "StartingPositionTimestamp"})
            request.erase(fixed);
        return send("UpdateEventSourceMapping", request);
    }

    JsonObject destination = object_at(request, declared_destination);
    rename_json_member(destination, "S3BackupConfiguration", "S3BackupUpdate");
    send("UpdateDestination", {{"CurrentDeliveryStreamVersionId", old->id},
                               {"DestinationId", "destinationId-000000000001"},
                               {"ExtendedS3DestinationUpdate", destination}});
}

} // namespace

void serve_declared_pipelines(AwsGateway& gateway, const local::AccountRequest& request) {
    const auto fail = [respond = request.respond](std::string message) {
        respond(api::Failed{base::ErrorCategory::invalid_argument, std::move(message)});
    };

    const ClusterReconciler* cluster = gateway.reconciler(request.cluster_arn);
    if (std::error_code error;
        !cluster || cluster->awaits_approval() ||
        !std::filesystem::equivalent(gateway.store().msk.clusters.at(request.cluster_arn).folder,
                                     request.data_dir, error))
        return fail("The AWS account does not manage this data folder. Use a cluster of the account.");

    try {
        DeclaredPipelines declared(gateway, request.cluster_arn, cluster->rows().cluster);
        if (request.command.is<api::DumpResources>()) return request.respond(declared.dump());
        if (const auto* plan = request.command.get_if<api::PlanResources>())
            return request.respond(declared.plan(plan->resources, plan->prune));

        const auto& command = request.command.get<api::ApplyResources>();
        const api::ResourceChange& step = command.confirmed->front();
        const std::string place = api::located_message(command.resources, step.type, step.name, {}, "");
        declared.apply(command.resources, step,
                       [fail, place, respond = request.respond](bool done, const std::string& json) {
                           if (done) return respond(api::Done{});
                           fail(place + text_at(base::parse_object(json).value_or(JsonObject()), "message"));
                       });
    } catch (const ApiError& error) {
        fail(error.message);
    } catch (const std::exception& error) {
        fail(error.what());
    }
}

} // namespace gateway
