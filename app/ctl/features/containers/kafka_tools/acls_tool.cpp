// kafka-acls.

#include "api/acl_text.h"
#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "base/text.h"
#include "kafka/client/admin/acls.h"
#include "session/admin/security_admin.h"

#include <algorithm>

namespace ctl::kafka_tools {
namespace {

using wire::AclOperation;
using wire::PatternType;
using wire::ResourceType;

PatternType requested_pattern_type(const ToolCall& call) {
    const std::string name = base::lower_case(call.value("resource-pattern-type").value_or("literal"));
    if (name == "literal") return PatternType::literal;
    if (name == "prefixed") return PatternType::prefixed;
    if (name == "any" && !call.has("add")) return PatternType::any;
    if (name == "match" && !call.has("add")) return PatternType::match;
    throw ToolError(
        "--resource-pattern-type must be literal or prefixed. --list and --remove also take any and match.");
}

/// Returns ACLs in which only the resource is set.
std::vector<security::Acl> requested_resources(const ToolCall& call) {
    if (call.has("producer") && !call.has("topic")) throw ToolError("--producer requires --topic.");
    if (call.has("consumer") && !(call.has("topic") && call.has("group")))
        throw ToolError("--consumer requires --topic and --group.");
    if (call.has("idempotent") && !call.has("producer")) throw ToolError("--idempotent requires --producer.");

    std::vector<security::Acl> resources;
    for (const ResourceType type :
         {ResourceType::topic, ResourceType::group, ResourceType::transactional_id}) {
        for (const std::string& name : call.values(wire::word(type)))
            resources.push_back({type, std::string(base::trimmed(name)), requested_pattern_type(call)});
    }
    if (call.has("cluster") || call.has("idempotent"))
        resources.push_back({ResourceType::cluster, std::string(wire::cluster_resource)});

    if (resources.empty() && !call.has("list"))
        throw ToolError("A resource is required: --topic, --group, --transactional-id or --cluster.");
    return resources;
}

/// The operations that --producer, --consumer and --idempotent stand for.
std::set<AclOperation> role_operations(const ToolCall& call, ResourceType type) {
    if (call.has("operation") || call.has("deny-principal"))
        throw ToolError("--producer and --consumer exclude --operation and --deny-principal.");

    const std::tuple<std::string_view, ResourceType, std::set<AclOperation>> roles[] = {
        {"producer",
         ResourceType::topic,
         {AclOperation::write, AclOperation::describe, AclOperation::create}},
        {"producer", ResourceType::transactional_id, {AclOperation::write, AclOperation::describe}},
        {"idempotent", ResourceType::cluster, {AclOperation::idempotent_write}},
        {"consumer", ResourceType::topic, {AclOperation::read, AclOperation::describe}},
        {"consumer", ResourceType::group, {AclOperation::read}}};

    std::set<AclOperation> operations;
    for (const auto& [option, resource, granted] : roles)
        if (call.has(option) && resource == type) operations.insert(granted.begin(), granted.end());
    return operations;
}

std::set<AclOperation> requested_operations(const ToolCall& call, ResourceType type) {
    if (call.has("producer") || call.has("consumer")) return role_operations(call, type);
    if (!call.has("operation")) return {AclOperation::all};

    std::set<AclOperation> operations;
    for (const std::string& name : call.values("operation")) {
        const AclOperation operation = wire::acl_operation_named(name).value_or(AclOperation::unknown);
        if (operation != AclOperation::all && std::ranges::count(wire::operations_on(type), operation) == 0)
            throw ToolError(fmt::format("Operation {} does not apply to a {}.", name, wire::word(type)));
        operations.insert(operation);
    }
    return operations;
}

/// Appends each combination of a principal and a host on the resource and for the operation of `acl`.
void append_principal_acls(const ToolCall& call, security::Acl acl, std::vector<security::Acl>& acls) {
    for (const auto permission : {wire::AclPermission::allow, wire::AclPermission::deny}) {
        const std::string prefix(wire::word(permission));
        std::vector<std::string> hosts = call.values(prefix + "-host");
        if (hosts.empty()) hosts.emplace_back(wire::acl_wildcard);

        acl.permission = permission;
        for (const std::string& principal : call.values(prefix + "-principal")) {
            acl.principal = base::trimmed(principal);
            for (const std::string& host : hosts) acls.emplace_back(acl).host = base::trimmed(host);
        }
    }
}

std::vector<security::Acl> requested_acls(const ToolCall& call) {
    if (!call.has("allow-principal") && !call.has("deny-principal"))
        throw ToolError("--allow-principal or --deny-principal is required.");

    std::vector<security::Acl> acls;
    for (security::Acl acl : requested_resources(call)) {
        for (const AclOperation operation : requested_operations(call, acl.resource)) {
            acl.operation = operation;
            append_principal_acls(call, acl, acls);
        }
    }
    return acls;
}

/// Matches all ACLs of the same resource.
client::AclQuery resource_query(const security::Acl& acl) {
    client::AclQuery query;
    query.resource = acl.resource;
    query.name = acl.name;
    query.pattern = acl.pattern;
    return query;
}

client::AclQuery exact_query(const security::Acl& acl) {
    client::AclQuery query = resource_query(acl);
    query.principal = acl.principal;
    query.host = acl.host;
    query.operation = acl.operation;
    query.permission = acl.permission;
    return query;
}

std::vector<client::AclQuery> resource_queries(const ToolCall& call) {
    std::vector<client::AclQuery> queries;
    std::ranges::transform(requested_resources(call), std::back_inserter(queries), resource_query);
    return queries;
}

void print_acl_list(const std::vector<security::Acl>& acls, std::string_view heading) {
    std::set<api::Acl> sorted;
    for (const security::Acl& acl : acls) sorted.insert(admin::to_api_acl(acl));
    std::cout << printable_lines(api::acl_list(std::vector(sorted.begin(), sorted.end()), heading));
}

void print_matching_acls(ToolCall& call, const std::vector<client::AclQuery>& queries) {
    std::vector<security::Acl> acls;
    for (const client::AclQuery& query : queries)
        std::ranges::copy(call.wait(client::describe_acls(call.cluster(), query)), std::back_inserter(acls));
    print_acl_list(acls, "Current");
}

void run_acls_list(ToolCall& call) {
    std::vector<client::AclQuery> queries = resource_queries(call);
    if (queries.empty()) queries.emplace_back();
    if (!call.has("principal")) return print_matching_acls(call, queries);

    for (const std::string& principal : call.values("principal")) {
        for (client::AclQuery& query : queries) query.principal = principal;
        print_line("ACLs for principal `{}`", principal);
        print_matching_acls(call, queries);
    }
}

void run_acls_add(ToolCall& call) {
    const std::vector<security::Acl> acls = requested_acls(call);
    call.wait(client::create_acls(call.cluster(), acls));
    print_acl_list(acls, "Adding");
}

void run_acls_remove(ToolCall& call) {
    // Without a principal, Kafka would ignore the other options and remove all ACLs of the resource.
    const auto entry_options =
        split_words("allow-principal deny-principal allow-host deny-host operation producer consumer");
    std::vector<client::AclQuery> queries;
    if (std::ranges::any_of(entry_options, [&](std::string_view option) { return call.has(option); }))
        std::ranges::transform(requested_acls(call), std::back_inserter(queries), exact_query);
    else
        queries = resource_queries(call);

    if (!call.has("force")) {
        if (!is_interactive()) throw ToolError("--remove requires a terminal or --force.");
        print_matching_acls(call, queries);
        print_line("Are you sure you want to remove these ACLs? (y/n)");

        std::string reply;
        std::getline(std::cin, reply);
        if (base::lower_case(reply) != "y") return;
    }
    for (const client::AclQuery& query : queries) call.wait(client::delete_acls(call.cluster(), query));
}

} // namespace

Tool acls_tool() {
    const std::string resources = "topic= group= transactional-id= cluster resource-pattern-type= "
                                  "authorizer= authorizer-properties= ";
    const std::string entries = "allow-principal= deny-principal= allow-host= deny-host= operation= producer "
                                "consumer idempotent force";
    return {"kafka-acls",
            "acl",
            {{"--list", run_acls_list, resources + "principal="},
             {"--add", run_acls_add, resources + entries},
             {"--remove", run_acls_remove, resources + entries}},
            "AclCommand",
            "Error while executing ACL command: "};
}

} // namespace ctl::kafka_tools
