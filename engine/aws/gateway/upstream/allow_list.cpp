#include "aws/gateway/upstream/allow_list.h"

#include "aws/gateway/call.h"
#include "aws/gateway/upstream/forwarded_actions.h"
#include "base/text.h"
#include "kafka/iam/policy.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace gateway {
namespace {

struct AllowedOperations {
    std::string_view service, operations;
    std::string_view warning = {};
};

constexpr std::string_view resource_policy_warning =
    "Resource policies and ACLs are stored, but do not apply to API calls: use identity policies. Those of "
    "queues, topics and functions apply to notifications and other deliveries.";

/// A listed service's Get, List and Describe operations are allowed too. Add an operation only together with
/// a call in tests/interop/aws_services/emulator_test.py.
constexpr AllowedOperations allowed_operations[] = {
    {"s3", "bucket bucket?delete bucket?tagging bucket?versioning bucket?notification object object?uploads "
           "object?uploadId object?tagging control/tags"},
    {"s3", "bucket?acl object?acl bucket?policy bucket?ownershipControls bucket?publicAccessBlock",
     resource_policy_warning},
    {"s3", "bucket?encryption", "The setting is stored, but objects are not encrypted."},
    {"s3", "bucket?lifecycle", "The rules are stored, but objects do not expire."},
    {"s3", "bucket?logging", "The setting is stored, but no access logs are written."},
    {"s3", "bucket?cors", "The rules are stored, but web pages cannot call the endpoint."},
    {"lambda", "functions functions/code functions/configuration functions/invocations functions/versions "
               "functions/aliases functions/concurrency functions/recursion-config layers/versions "
               "event-source-mappings tags"},
    {"lambda", "functions/policy", resource_policy_warning},
    {"lambda", "functions/event-invoke-config",
     "Retries and an on-failure queue, topic or function apply to $LATEST. Other settings are only stored."},
    {"sqs",
     "CreateQueue DeleteQueue PurgeQueue SetQueueAttributes TagQueue UntagQueue SendMessage SendMessageBatch "
     "ReceiveMessage DeleteMessage DeleteMessageBatch ChangeMessageVisibility ChangeMessageVisibilityBatch"},
    {"sns", "CreateTopic DeleteTopic SetTopicAttributes Subscribe "
            "SetSubscriptionAttributes Unsubscribe Publish PublishBatch TagResource UntagResource"},
    {"kinesis",
     "CreateStream DeleteStream PutRecord PutRecords SplitShard MergeShards IncreaseStreamRetentionPeriod "
     "DecreaseStreamRetentionPeriod AddTagsToStream RemoveTagsFromStream"},
    {"kinesis", "StartStreamEncryption StopStreamEncryption",
     "The setting is stored, but records are not encrypted."},
    {"dynamodb", "CreateTable UpdateTable DeleteTable UpdateTimeToLive PutItem UpdateItem DeleteItem Query "
                 "Scan BatchGetItem BatchWriteItem TransactGetItems TransactWriteItems ExecuteStatement "
                 "BatchExecuteStatement ExecuteTransaction TagResource UntagResource"},
    {"dynamodb", "UpdateContinuousBackups", "The setting is stored, but no backups are made."},
    {"cloudformation",
     "ValidateTemplate CreateStack UpdateStack DeleteStack CreateChangeSet ExecuteChangeSet DeleteChangeSet "
     "CancelUpdateStack ContinueUpdateRollback RollbackStack UpdateTerminationProtection SignalResource "
     "SetStackPolicy"},
    {"ssm", "PutParameter DeleteParameter DeleteParameters AddTagsToResource RemoveTagsFromResource"},
    {"glue",
     "CreateDatabase UpdateDatabase DeleteDatabase CreateTable UpdateTable DeleteTable CreatePartition "
     "BatchCreatePartition BatchGetPartition DeletePartition TagResource UntagResource"},
    {"ec2", "CreateVpc ModifyVpcAttribute DeleteVpc CreateSubnet ModifySubnetAttribute DeleteSubnet "
            "CreateSecurityGroup DeleteSecurityGroup AuthorizeSecurityGroupIngress "
            "RevokeSecurityGroupIngress ModifySecurityGroupRules CreateTags DeleteTags"},
    {"ec2",
     "AuthorizeSecurityGroupEgress RevokeSecurityGroupEgress CreateNetworkAcl DeleteNetworkAcl "
     "CreateNetworkAclEntry ReplaceNetworkAclEntry DeleteNetworkAclEntry ReplaceNetworkAclAssociation",
     "Outbound rules and network ACLs are stored, but do not filter connections."},
    {"ec2",
     "CreateInternetGateway AttachInternetGateway DetachInternetGateway DeleteInternetGateway "
     "AllocateAddress ReleaseAddress CreateNatGateway DeleteNatGateway CreateRouteTable AssociateRouteTable "
     "DisassociateRouteTable DeleteRouteTable ReplaceRouteTableAssociation CreateRoute ReplaceRoute "
     "DeleteRoute CreateVpcEndpoint ModifyVpcEndpoint DeleteVpcEndpoints",
     "Gateways, routes and endpoints are stored, but carry no traffic."},
    {"ec2", "CreateVpcPeeringConnection AcceptVpcPeeringConnection DeleteVpcPeeringConnection",
     "Peering connections are stored, but only security groups decide who can connect."},
    {"ec2", "CreateDhcpOptions AssociateDhcpOptions DeleteDhcpOptions",
     "DHCP options are stored, but no host uses them."},
    {"ec2", "CreateFlowLogs DeleteFlowLogs", "Flow logs are stored, but record no traffic."},
};

[[noreturn]] void refuse_unlisted(const std::string& service, std::string_view what) {
    constexpr std::pair<std::string_view, std::string_view> alternatives[] = {
        {"pipes",
         "To deliver a topic's records, use a Lambda event source mapping, Firehose or a connector. "},
        {"kinesisanalytics", "To process a topic, use `ripariumctl sql` or run Flink on this machine. "},
        {"ec2", "Run clients on this machine instead of on an instance. "},
        {"sns", "Publish to a topic with sqs or lambda subscriptions. "}};

    const auto* found =
        std::ranges::find_if(alternatives, [&](const auto& one) { return one.first == service; });
    throw_api_error("UnsupportedOperation",
                    fmt::format("Riparium does not support {}, because its AWS emulator could report success "
                                "without doing the work. {}For features that do not involve Riparium's own "
                                "services, pass `--upstream URL` to use your own LocalStack, Floci or moto.",
                                what, found == std::end(alternatives) ? "" : found->second));
}

/// A Deny of unencrypted requests is accepted: it is common, and the endpoint has no TLS.
void refuse_denying_policy(std::string_view text) {
    if (text.find("Deny") == text.npos) return;

    const auto is_harmless = [](const iam::Statement& statement) {
        return statement.allows ||
               std::ranges::count(statement.conditions, "aws:SecureTransport", &iam::Condition::key) > 0;
    };
    const auto policy = iam::Policy::parse(text, iam::Policy::Kind::resource);
    if (!policy || !std::ranges::all_of(policy->statements, is_harmless)) {
        throw_api_error("UnsupportedOperation",
                        "Riparium does not evaluate the policies of buckets, queues, topics and tables "
                        "for API calls, so this policy's Deny would not apply. Put it into the policy of the "
                        "user or role.");
    }
}

/// Returns the resource policy that a request sets, or an empty string.
std::string resource_policy_of(const http::Request& request, const std::string& operation) {
    if (operation == "bucket?policy") return request.body;
    if (!is_listed("CreateQueue SetQueueAttributes CreateTopic SetTopicAttributes CreateTable", operation))
        return {};

    const JsonObject input = forwarded_parameters(request);
    // A form has an attribute's name and its value in separate parameters.
    for (const auto& member : input) {
        if (member.key().starts_with("Attribute") && member.value().is_string() &&
            member.value().get_string().find("\"Statement\"") != std::string::npos)
            return std::string(member.value().get_string());
    }
    return text_at(input, "Attributes.Policy", text_at(input, "ResourcePolicy"));
}

/// The component only logs messages to email addresses, phones and mobile applications.
void check_sns_destination(const JsonObject& input) {
    if (input.contains("PhoneNumber") || !is_listed("sqs lambda", text_at(input, "Protocol", "sqs")))
        refuse_unlisted("sns", "this SNS protocol");
}

/// The component accepts a layer of another account, such as AWS's public ones, and treats it as empty.
std::string foreign_layer_warning(const JsonObject& function) {
    std::vector<std::string> layers = texts_at(function, "Layers");
    std::erase_if(layers, [own = fmt::format(":{}:layer:", iam::account_id)](const std::string& arn) {
        return arn.find(own) != arn.npos;
    });
    if (layers.empty()) return {};

    return fmt::format("The function runs without {}, because layers of other accounts are not downloaded. "
                       "Bundle the libraries, or publish a copy of the layer. Extensions do not run.",
                       fmt::join(layers, ", "));
}

} // namespace

std::string check_allow_list(const http::Request& request, const std::string& service,
                             const std::string& operation) {
    if (std::ranges::count(allowed_operations, service, &AllowedOperations::service) == 0) {
        refuse_unlisted(service, operation.empty() ? "the service " + service
                                                   : fmt::format("{} of the service {}", operation, service));
    }
    if (operation.starts_with("Get") || operation.starts_with("List") || operation.starts_with("Describe"))
        return {};

    const auto* row = std::ranges::find_if(allowed_operations, [&](const AllowedOperations& one) {
        return one.service == service && is_listed(one.operations, operation);
    });
    if (row == std::end(allowed_operations))
        refuse_unlisted(service, fmt::format("the {} operation {}", service, operation));
    if (operation == "bucket?notification" &&
        request.body.find("<EventBridgeConfiguration") != std::string::npos)
        refuse_unlisted(service, "bucket notifications to EventBridge");
    if (service == "sns") check_sns_destination(forwarded_parameters(request));
    if (service == "lambda" && request.body.find("\"Layers\"") != std::string::npos &&
        is_listed("functions functions/configuration", operation))
        return foreign_layer_warning(forwarded_parameters(request));

    const std::string policy = resource_policy_of(request, operation);
    refuse_denying_policy(policy);
    return std::string(policy.empty() ? row->warning : resource_policy_warning);
}

} // namespace gateway
