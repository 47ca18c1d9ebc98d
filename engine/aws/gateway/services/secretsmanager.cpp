// Secrets Manager. A secret that is associated with a cluster becomes one of its SCRAM users.
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/text.h"
#include "io/net/tls/secure_random.h"
#include "kafka/iam/policy.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

Secret& any_secret_of(const Call& call) {
    Secret* secret = call.store().secrets_manager.find(call.text("SecretId"), call.now);
    if (!secret)
        throw_api_error("ResourceNotFoundException", "Secrets Manager can't find the specified secret.");
    return *secret;
}

Secret& secret_of(const Call& call) {
    Secret& secret = any_secret_of(call);
    if (secret.deleted)
        throw_api_error("InvalidRequestException",
                        "You can't perform this operation on the secret because it was marked for deletion.");
    return secret;
}

JsonObject secret_names(const Secret& secret) {
    return {{"ARN", secret.arn}, {"Name", secret.name}};
}

/// The input has Tags to add, or TagKeys to remove.
void change_secret_tags(const Call& call, Secret& secret) {
    ResourceTags tags;
    for (const SecretTag& tag : secret.tags.value_or(std::vector<SecretTag>()))
        tags[tag.key.value_or("")] = tag.value.value_or("");
    add_resource_tags(call, tags);
    remove_resource_tags(call, tags);
    secret.tags.emplace();
    for (const auto& [key, value] : tags) secret.tags->push_back({key, value});
}

/// The versions that exist, each with its staging label.
std::vector<std::pair<const char*, const SecretVersion*>> staged_versions(const Secret& secret) {
    std::vector<std::pair<const char*, const SecretVersion*>> versions;
    if (!secret.current.id.empty()) versions.emplace_back("AWSCURRENT", &secret.current);
    if (!secret.previous.id.empty()) versions.emplace_back("AWSPREVIOUS", &secret.previous);
    return versions;
}

/// A retried request has the same token and value, and must not displace the previous version.
void add_secret_version(const Call& call, Secret& secret) {
    const SecretVersion version{call.text("ClientRequestToken", random_uuid()), call.text("SecretString")};
    if (version == secret.current || version == secret.previous) return;
    if (version.id == secret.current.id || version.id == secret.previous.id)
        throw_api_error("ResourceExistsException",
                        "A version with this ClientRequestToken already exists with another value.");
    secret.previous = std::exchange(secret.current, version);
}

JsonObject change_secret(const Call& call, Secret& secret) {
    if (texts_at(call.in, "VersionStages") != std::vector<std::string>{"AWSCURRENT"} &&
        call.in.contains("VersionStages"))
        throw_api_error("InvalidParameterException",
                        "Riparium supports only the staging labels AWSCURRENT and AWSPREVIOUS.");
    if (call.in.contains("SecretString")) add_secret_version(call, secret);
    call.read("Description", secret.description);
    if (call.in.contains("Tags")) change_secret_tags(call, secret);
    if (const std::string key = call.text("KmsKeyId"); call.in.contains("KmsKeyId")) {
        if (!key.empty() && !call.store().kms.find(key) && call.is_strict())
            throw_api_error("InvalidParameterException", fmt::format("The key {} does not exist.", key));
        secret.kms_key = key;
    }
    JsonObject out = secret_names(secret);
    if (!secret.current.id.empty()) out["VersionId"] = secret.current.id;
    return out;
}

JsonObject create_secret(Call& call) {
    SecretsManagerStore& store = call.store().secrets_manager;
    const std::string name = call.text("Name"),
                      arn = call.arn("secretsmanager", fmt::format("secret:{}-{}", name, random_id(6)));
    std::erase_if(store.secrets, [&](const auto& entry) { return entry.second.is_expired(call.now); });
    const Secret* same = store.find(name, call.now);
    if (same && same->deleted)
        throw_api_error("InvalidRequestException",
                        "You can't create this secret because a secret with this name "
                        "is already scheduled for deletion.");
    if (same)
        throw_api_error("ResourceExistsException",
                        fmt::format("The operation failed because the secret {} already exists.", name));
    Secret& secret = store.secrets[arn];
    secret.arn = arn;
    secret.name = name;
    secret.created = call.now;
    return change_secret(call, secret);
}

JsonObject secret_summary(const Call& call, const Secret& secret) {
    JsonObject out = only(to_json(secret), {"ARN", "Name", "Description", "KmsKeyId", "Tags"});
    out["CreatedDate"] = call.time(secret.created);
    const char* const stages =
        call.operation->name == "ListSecrets" ? "SecretVersionsToStages" : "VersionIdsToStages";
    for (const auto& [stage, version] : staged_versions(secret))
        base::make_object_at(out, stages)[version->id] = base::array_of({stage});
    if (secret.deleted) out["DeletedDate"] = call.time(*secret.deleted);
    return out;
}

JsonObject secret_value(Call& call) {
    const Secret& secret = secret_of(call);
    if (const KmsKey* key = call.store().kms.find(secret.kms_key); key && key->disabled)
        throw_api_error(
            "DecryptionFailure",
            fmt::format("Secrets Manager can't decrypt the secret value: {} is disabled.", key->arn));
    for (const auto& [stage, version] : staged_versions(secret)) {
        const std::string& id = version->id;
        if (call.text("VersionStage", stage) != stage || call.text("VersionId", id) != id) continue;
        return {{"ARN", secret.arn},
                {"Name", secret.name},
                {"CreatedDate", call.time(secret.created)},
                {"VersionId", id},
                {"SecretString", version->value},
                {"VersionStages", base::array_of({stage})}};
    }
    throw_api_error("ResourceNotFoundException",
                    "Secrets Manager can't find the specified secret value for " +
                        (call.in.contains("VersionId")
                             ? "VersionId: " + call.text("VersionId")
                             : "staging label: " + call.text("VersionStage", "AWSCURRENT")));
}

/// A secret passes if some filter value is a prefix of one of its fields, and no "!" value is.
bool secret_matches_filter(const Secret& secret, const JsonObject& filter) {
    const std::string key = text_at(filter, "Key");
    const bool any_case = key == "all" || key == "description";
    std::vector<std::string> texts;
    const auto offer = [&](std::string_view kind, const std::string& text) {
        if (key == kind || key == "all") texts.push_back(any_case ? base::lower_case(text) : text);
    };
    offer("name", secret.name);
    offer("description", secret.description.value_or(""));
    for (const SecretTag& tag : secret.tags.value_or(std::vector<SecretTag>())) {
        offer("tag-key", tag.key.value_or(""));
        offer("tag-value", tag.value.value_or(""));
    }
    bool asks = false, found = false;
    for (const std::string& value : texts_at(filter, "Values")) {
        const bool negated = value.starts_with('!');
        const std::string prefix = (any_case ? base::lower_case(value) : value).substr(negated ? 1 : 0);
        const bool begins =
            std::ranges::any_of(texts, [&](const auto& it) { return it.starts_with(prefix); });
        if (negated && begins) return false;
        asks |= !negated;
        found |= begins;
    }
    return found || !asks;
}

JsonObject list_secrets(Call& call) {
    JsonArray all;
    for (const auto& entry : call.store().secrets_manager.secrets) {
        const Secret& secret = entry.second;
        if (!secret.is_expired(call.now) && (!secret.deleted || flag_at(call.in, "IncludePlannedDeletion")) &&
            std::ranges::all_of(array_at(call.in, "Filters"), [&](const Json& filter) {
                return secret_matches_filter(secret, filter.as_object());
            }))
            all.push_back(secret_summary(call, secret));
    }
    return call.page("SecretList", all);
}

JsonObject delete_secret(Call& call) {
    constexpr base::TimestampMs day = 86'400'000;
    const bool at_once = flag_at(call.in, "ForceDeleteWithoutRecovery");
    if (at_once && call.in.contains("RecoveryWindowInDays"))
        throw_api_error("InvalidParameterException",
                        "You can't use ForceDeleteWithoutRecovery in conjunction with RecoveryWindowInDays.");
    Secret& secret = at_once ? any_secret_of(call) : secret_of(call);
    const base::TimestampMs until = call.now + (at_once ? 0 : call.number("RecoveryWindowInDays", 30) * day);
    JsonObject out = secret_names(secret);
    out["DeletionDate"] = call.time(until);
    secret.deleted = call.now;
    secret.recoverable_until = until;
    if (at_once) call.store().secrets_manager.secrets.erase(std::string(secret.arn));
    return out;
}

JsonObject restore_secret(Call& call) {
    Secret& secret = any_secret_of(call);
    secret.deleted.reset();
    secret.recoverable_until.reset();
    return secret_names(secret);
}

JsonObject list_secret_versions(Call& call) {
    const Secret& secret = any_secret_of(call);
    JsonObject out = secret_names(secret);
    JsonArray& versions = make_array_at(out, "Versions");
    for (const auto& [stage, version] : staged_versions(secret))
        versions.push_back(JsonObject{{"VersionId", version->id},
                                      {"VersionStages", base::array_of({stage})},
                                      {"CreatedDate", call.time(secret.created)}});
    return out;
}

JsonObject move_version_stage(Call& call) {
    Secret& secret = secret_of(call);
    const std::string stage = call.text("VersionStage"), from = call.text("RemoveFromVersionId"),
                      to = call.text("MoveToVersionId");
    if (stage == "AWSCURRENT" && from == secret.current.id && to == secret.previous.id && !to.empty())
        std::swap(secret.current, secret.previous);
    else if (stage == "AWSPREVIOUS" && from == secret.previous.id && to.empty())
        secret.previous = {};
    else
        throw_api_error("InvalidParameterException",
                        "Riparium can only move AWSCURRENT to the previous version, or remove AWSPREVIOUS.");
    return secret_names(secret);
}

JsonObject get_secret_policy(Call& call) {
    const Secret& secret = secret_of(call);
    JsonObject out = secret_names(secret);
    if (!secret.policy.empty()) out["ResourcePolicy"] = secret.policy;
    return out;
}

JsonObject put_secret_policy(Call& call) {
    const auto policy = iam::Policy::parse(call.text("ResourcePolicy"), iam::Policy::Kind::resource);
    if (!policy) throw_api_error("MalformedPolicyDocumentException", policy.error().detail);
    for (const iam::Statement& it : policy->statements)
        if (flag_at(call.in, "BlockPublicPolicy") && it.allows && it.conditions.empty() &&
            std::ranges::count(it.principals, "*") > 0)
            throw_api_error("PublicPolicyException", "The resource policy grants access to everyone.");
    secret_of(call).policy = call.text("ResourcePolicy");
    return secret_names(secret_of(call));
}

JsonObject delete_secret_policy(Call& call) {
    secret_of(call).policy.clear();
    return secret_names(secret_of(call));
}

JsonObject tag_secret(Call& call) {
    change_secret_tags(call, secret_of(call));
    return {};
}

std::size_t random_below(std::size_t bound) {
    return base::load_be<std::uint64_t>(net::secure_random(8).data()) % bound;
}

JsonObject random_password(Call& call) {
    std::string alphabet = flag_at(call.in, "IncludeSpace") ? " " : "", password;
    const std::pair<const char*, std::string> types[] = {
        {"ExcludeLowercase", "abcdefghijklmnopqrstuvwxyz"},
        {"ExcludeUppercase", "ABCDEFGHIJKLMNOPQRSTUVWXYZ"},
        {"ExcludeNumbers", "0123456789"},
        {"ExcludePunctuation", R"(!"#$%&'()*+,-./:;<=>?@[\]^_`{|}~)"}};
    const std::string excluded = call.text("ExcludeCharacters");
    const auto insert_one_of = [&](const std::string& characters) {
        password.insert(random_below(password.size() + 1), 1, characters[random_below(characters.size())]);
    };
    for (auto [flag, characters] : types) {
        std::erase_if(characters, [&](char c) { return excluded.find(c) != excluded.npos; });
        if (flag_at(call.in, flag) || characters.empty()) continue;
        alphabet += characters;
        if (flag_at(call.in, "RequireEachIncludedType", true)) insert_one_of(characters);
    }
    const auto length = static_cast<std::size_t>(call.number("PasswordLength", 32));
    if (alphabet.empty() || password.size() > length)
        throw_api_error("InvalidParameterException", "No password has this length and these characters.");
    while (password.size() < length) insert_one_of(alphabet);
    return {{"RandomPassword", password}};
}

} // namespace

std::string secret_arn(const Call& call, const std::string& id) {
    if (const Secret* secret = call.store().secrets_manager.find(id, call.now)) return secret->arn;
    return id.starts_with("arn:") ? id : call.arn("secretsmanager", fmt::format("secret:{}-XXXXXX", id));
}

Service secretsmanager_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource new_secret{Resource::Type::secret, "Name"};
    constexpr Resource secret{Resource::Type::secret, "SecretId"};
    const auto change = [](Call& call) { return change_secret(call, secret_of(call)); };
    return {
        "secretsmanager",
        "InvalidParameterException",
        {{"CreateSecret", aws_json, writes, needs("secretsmanager:CreateSecret", new_secret), create_secret},
         {"UpdateSecret", aws_json, writes, needs("secretsmanager:UpdateSecret", secret), change},
         {"PutSecretValue", aws_json, writes, needs("secretsmanager:PutSecretValue", secret), change},
         {"GetSecretValue", aws_json, reads, needs("secretsmanager:GetSecretValue", secret), secret_value},
         {"DescribeSecret", aws_json, reads, needs("secretsmanager:DescribeSecret", secret),
          [](Call& call) { return secret_summary(call, any_secret_of(call)); }},
         {"ListSecrets", aws_json, reads, needs("secretsmanager:ListSecrets", any_resource), list_secrets},
         {"DeleteSecret", aws_json, writes, needs("secretsmanager:DeleteSecret", secret), delete_secret},
         {"ListSecretVersionIds", aws_json, reads, needs("secretsmanager:ListSecretVersionIds", secret),
          list_secret_versions},
         {"UpdateSecretVersionStage", aws_json, writes,
          needs("secretsmanager:UpdateSecretVersionStage", secret), move_version_stage},
         {"GetResourcePolicy", aws_json, reads, needs("secretsmanager:GetResourcePolicy", secret),
          get_secret_policy},
         {"PutResourcePolicy", aws_json, writes, needs("secretsmanager:PutResourcePolicy", secret),
          put_secret_policy},
         {"DeleteResourcePolicy", aws_json, writes, needs("secretsmanager:DeleteResourcePolicy", secret),
          delete_secret_policy},
         {"TagResource", aws_json, writes, needs("secretsmanager:TagResource", secret), tag_secret},
         {"UntagResource", aws_json, writes, needs("secretsmanager:UntagResource", secret), tag_secret},
         {"GetRandomPassword", aws_json, reads, needs("secretsmanager:GetRandomPassword", any_resource),
          random_password},
         {"RestoreSecret", aws_json, writes, needs("secretsmanager:RestoreSecret", secret), restore_secret}}};
}

} // namespace gateway
