// KMS. A key stands for the master key of the clusters that are encrypted with it.
#include "aws/gateway/authorization.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "kafka/iam/policy.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr std::string_view aws_alias_prefix = "alias/aws/";
/// The services whose AWS managed keys exist. As on AWS, they are created when they are first needed.
constexpr const char* services_with_keys[] = {"dynamodb",       "ebs", "kafka", "kinesis", "lambda", "s3",
                                              "secretsmanager", "sns", "sqs"};

bool is_deleted_key(const Call& call, const KmsKey& key) {
    return key.deletion_date && *key.deletion_date <= call.now;
}

KmsKey& kms_key_of(const Call& call, const char* parameter = "KeyId") {
    KmsKey* key = call.store().kms.find(call.text(parameter));
    if (!key || is_deleted_key(call, *key))
        throw_api_error("NotFoundException", fmt::format("Key '{}' does not exist", call.text(parameter)));
    return *key;
}

KmsKey& changeable_key(const Call& call, const char* parameter = "KeyId") {
    KmsKey& key = kms_key_of(call, parameter);
    if (key.deletion_date)
        throw_api_error("KMSInvalidStateException", fmt::format("{} is pending deletion.", key.arn));
    if (key.aws_managed)
        throw_api_error("AccessDeniedException",
                        fmt::format("{} is an AWS managed key and cannot be changed.", key.arn));
    return key;
}

/// Creates the AWS managed keys whose aliases end `wanted`, or all of them if it is empty.
void create_aws_managed_keys(const Call& call, std::string_view wanted) {
    for (const char* service : services_with_keys) {
        const std::string alias = std::string(aws_alias_prefix) + service;
        if ((!wanted.empty() && !wanted.ends_with(alias)) || call.store().kms.find(alias)) continue;
        KmsKey& key = call.store().kms.add(call.arn("kms", "key/" + random_uuid()),
                                           fmt::format("Default key for {}", service), call.now);
        key.aliases.insert(alias);
        key.aws_managed = true;
    }
}

JsonObject key_metadata(const Call& call, const KmsKey& key) {
    JsonObject out{{"Arn", key.arn},
                   {"KeyId", key.id},
                   {"Description", key.description},
                   {"AWSAccountId", iam::account_id},
                   {"CreationDate", call.time(key.created)},
                   {"Enabled", !key.disabled},
                   {"KeyState", key.deletion_date ? "PendingDeletion"
                                : key.disabled    ? "Disabled"
                                                  : "Enabled"},
                   {"KeyUsage", "ENCRYPT_DECRYPT"},
                   {"KeySpec", "SYMMETRIC_DEFAULT"},
                   {"CustomerMasterKeySpec", "SYMMETRIC_DEFAULT"},
                   {"EncryptionAlgorithms", base::array_of({"SYMMETRIC_DEFAULT"})},
                   {"Origin", "AWS_KMS"},
                   {"MultiRegion", key.multi_region},
                   {"KeyManager", key.aws_managed ? "AWS" : "CUSTOMER"}};
    if (key.deletion_date) out["DeletionDate"] = call.time(*key.deletion_date);
    if (key.multi_region)
        out["MultiRegionConfiguration"] = {{"MultiRegionKeyType", "PRIMARY"},
                                           {"PrimaryKey", JsonObject{{"Arn", key.arn}}},
                                           {"ReplicaKeys", JsonArray()}};
    return {{"KeyMetadata", out}};
}

std::string checked_key_policy(const Call& call) {
    if (const auto policy = iam::Policy::parse(call.text("Policy"), iam::Policy::Kind::resource); !policy)
        throw_api_error("MalformedPolicyDocumentException", policy.error().detail);
    return call.text("Policy");
}

/// A deleted key stays in the store while a secret names it. Otherwise the secret would be readable again.
void forget_deleted_keys(const Call& call) {
    KmsStore& store = call.store().kms;
    std::erase_if(store.keys, [&](const auto& entry) {
        return is_deleted_key(call, entry.second) &&
               std::ranges::none_of(call.store().secrets_manager.secrets, [&](const auto& secret) {
                   return store.find(secret.second.kms_key) == &entry.second;
               });
    });
}

JsonObject create_key(Call& call) {
    KmsStore& store = call.store().kms;
    forget_deleted_keys(call);
    KmsKey& key = store.add(call.arn("kms", "key/" + random_uuid()), call.text("Description"), call.now);
    key.multi_region = flag_at(call.in, "MultiRegion");
    if (call.in.contains("Policy")) key.policy = checked_key_policy(call);
    add_resource_tags(call, key.tags);
    return key_metadata(call, key);
}

JsonObject describe_key(Call& call) {
    create_aws_managed_keys(call, call.text("KeyId"));
    return key_metadata(call, kms_key_of(call));
}

JsonObject list_keys(Call& call) {
    JsonArray all;
    for (const auto& [arn, key] : call.store().kms.keys)
        if (!is_deleted_key(call, key)) all.push_back(JsonObject{{"KeyId", key.id}, {"KeyArn", arn}});
    return {{"Keys", all}, {"Truncated", false}};
}

JsonObject update_key_description(Call& call) {
    changeable_key(call).description = call.text("Description");
    return {};
}

JsonObject set_key_state(Call& call) {
    changeable_key(call).disabled = call.operation->name == "DisableKey";
    return {};
}

JsonObject schedule_key_deletion(Call& call) {
    KmsKey& key = changeable_key(call);
    const std::int64_t days = call.number("PendingWindowInDays", 30);
    key.deletion_date = call.now + days * 86'400'000;
    key.disabled = true;
    return {{"KeyId", key.arn},
            {"DeletionDate", call.time(*key.deletion_date)},
            {"KeyState", "PendingDeletion"},
            {"PendingWindowInDays", days}};
}

JsonObject cancel_key_deletion(Call& call) {
    KmsKey& key = kms_key_of(call);
    if (!std::exchange(key.deletion_date, std::nullopt))
        throw_api_error("KMSInvalidStateException", fmt::format("{} is not pending deletion.", key.arn));
    return {{"KeyId", key.arn}};
}

JsonObject get_key_policy(Call& call) {
    constexpr const char* default_policy =
        R"({"Version":"2012-10-17","Id":"key-default-1","Statement":[{"Sid":"Enable IAM User Permissions",)"
        R"("Effect":"Allow","Principal":{"AWS":"arn:aws:iam::000000000000:root"},"Action":"kms:*","Resource":"*"}]})";
    const std::string& policy = kms_key_of(call).policy;
    return {{"Policy", policy.empty() ? default_policy : policy}, {"PolicyName", "default"}};
}

JsonObject put_key_policy(Call& call) {
    changeable_key(call).policy = checked_key_policy(call);
    return {};
}

JsonObject set_key_rotation(Call& call) {
    KmsKey& key = changeable_key(call);
    if (key.disabled) throw_api_error("DisabledException", fmt::format("{} is disabled.", key.arn));
    key.rotation_days.reset();
    if (call.operation->name == "EnableKeyRotation")
        key.rotation_days = call.number("RotationPeriodInDays", 365);
    return {};
}

JsonObject key_rotation_status(Call& call) {
    const KmsKey& key = kms_key_of(call);
    JsonObject out{{"KeyId", key.arn}, {"KeyRotationEnabled", key.rotation_days.has_value()}};
    if (key.rotation_days) out["RotationPeriodInDays"] = *key.rotation_days;
    return out;
}

JsonObject change_key_tags(Call& call) {
    add_resource_tags(call, changeable_key(call).tags);
    remove_resource_tags(call, changeable_key(call).tags);
    return {};
}

JsonObject list_key_tags(Call& call) {
    return {{"Tags", resource_tag_list(kms_key_of(call).tags, "Tag")}, {"Truncated", false}};
}

std::string changeable_alias(const Call& call) {
    const std::string alias = call.text("AliasName");
    if (!alias.starts_with("alias/") || alias.starts_with(aws_alias_prefix))
        throw_api_error("ValidationException", "An alias must begin with alias/, but not with alias/aws/.");
    return alias;
}

JsonObject create_alias(Call& call) {
    KmsKey& key = changeable_key(call, "TargetKeyId");
    const std::string alias = changeable_alias(call);
    if (KmsKey* holder = call.store().kms.find(alias); holder && is_deleted_key(call, *holder))
        holder->aliases.erase(alias);
    if (call.store().kms.find(alias))
        throw_api_error("AlreadyExistsException",
                        fmt::format("An alias with the name {} already exists", alias));
    key.aliases.insert(alias);
    return {};
}

JsonObject delete_alias(Call& call) {
    kms_key_of(call, "AliasName").aliases.erase(changeable_alias(call));
    return {};
}

JsonObject update_alias(Call& call) {
    KmsKey& key = changeable_key(call, "TargetKeyId");
    // As on AWS, the caller needs the permission for the key that loses the alias too.
    require_api_action(call, "kms:UpdateAlias", kms_key_of(call, "AliasName").arn);
    delete_alias(call);
    key.aliases.insert(call.text("AliasName"));
    return {};
}

JsonObject list_aliases(Call& call) {
    const KmsKey* only_key = call.in.contains("KeyId") ? &kms_key_of(call) : nullptr;
    if (!only_key) create_aws_managed_keys(call, {});
    JsonArray all;
    for (const auto& [arn, key] : call.store().kms.keys)
        for (const std::string& alias : key.aliases)
            if ((!only_key || only_key == &key) && !is_deleted_key(call, key))
                all.push_back(JsonObject{
                    {"AliasName", alias}, {"AliasArn", call.arn("kms", alias)}, {"TargetKeyId", key.id}});
    return {{"Aliases", all}, {"Truncated", false}};
}

} // namespace

std::string key_arn(const Call& call, const std::string& id) {
    const KmsKey* key = call.store().kms.find(id);
    return key ? key->arn : std::string();
}

Service kms_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource key{Resource::Type::key, "KeyId"};
    constexpr Resource target_key{Resource::Type::key, "TargetKeyId"};
    constexpr Resource aliased_key{Resource::Type::key, "AliasName"};
    // DescribeKey and ListAliases write, because they create AWS managed keys.
    return {
        "kms",
        "ValidationException",
        {{"CreateKey", aws_json, writes, needs("kms:CreateKey", any_resource), create_key},
         {"DescribeKey", aws_json, writes, needs("kms:DescribeKey", key), describe_key},
         {"ListKeys", aws_json, reads, needs("kms:ListKeys", any_resource), list_keys},
         {"UpdateKeyDescription", aws_json, writes, needs("kms:UpdateKeyDescription", key),
          update_key_description},
         {"EnableKey", aws_json, writes, needs("kms:EnableKey", key), set_key_state},
         {"DisableKey", aws_json, writes, needs("kms:DisableKey", key), set_key_state},
         {"ScheduleKeyDeletion", aws_json, writes, needs("kms:ScheduleKeyDeletion", key),
          schedule_key_deletion},
         {"CancelKeyDeletion", aws_json, writes, needs("kms:CancelKeyDeletion", key), cancel_key_deletion},
         {"GetKeyPolicy", aws_json, reads, needs("kms:GetKeyPolicy", key), get_key_policy},
         {"PutKeyPolicy", aws_json, writes, needs("kms:PutKeyPolicy", key), put_key_policy},
         {"EnableKeyRotation", aws_json, writes, needs("kms:EnableKeyRotation", key), set_key_rotation},
         {"DisableKeyRotation", aws_json, writes, needs("kms:DisableKeyRotation", key), set_key_rotation},
         {"GetKeyRotationStatus", aws_json, reads, needs("kms:GetKeyRotationStatus", key),
          key_rotation_status},
         {"TagResource", aws_json, writes, needs("kms:TagResource", key), change_key_tags},
         {"UntagResource", aws_json, writes, needs("kms:UntagResource", key), change_key_tags},
         {"ListResourceTags", aws_json, reads, needs("kms:ListResourceTags", key), list_key_tags},
         {"CreateAlias", aws_json, writes, needs("kms:CreateAlias", target_key), create_alias},
         {"UpdateAlias", aws_json, writes, needs("kms:UpdateAlias", target_key), update_alias},
         {"DeleteAlias", aws_json, writes, needs("kms:DeleteAlias", aliased_key), delete_alias},
         {"ListAliases", aws_json, writes, needs("kms:ListAliases", any_resource), list_aliases}}};
}

} // namespace gateway
