#include "aws/gateway/store/service_stores.h"

#include <fmt/format.h>

namespace gateway {

void SecretVersion::fields(base::JsonFields& f) {
    f.if_set("VersionId", id);
    f.if_set("SecretString", value);
}

std::optional<ScramCredentials> Secret::scram_credentials() const {
    const auto login = base::parse_object(current.value);
    if (!login || !login->contains("username")) return std::nullopt;
    return ScramCredentials{base::text_at(*login, "username"), base::text_at(*login, "password")};
}

void Secret::fields(base::JsonFields& f) {
    f("ARN", arn);
    f("Name", name);
    f("created", created);
    f("Description", description);
    f.if_set("KmsKeyId", kms_key);
    f("Tags", tags.optional);
    current.fields(f);
    f.if_set("previous", previous);
    f.if_set("policy", policy);
    f("deleted", deleted);
    f("until", recoverable_until);
}

Secret* SecretsManagerStore::find(const std::string& id, base::TimestampMs now) {
    for (auto& [arn, secret] : secrets)
        if ((arn == id || secret.name == id) && !secret.is_expired(now)) return &secret;
    return nullptr;
}

void SecretsManagerStore::fields(base::JsonFields& f) {
    f("secrets", secrets);
}

void KmsKey::fields(base::JsonFields& f) {
    f("Arn", arn);
    f("KeyId", id);
    f("Description", description);
    f("created", created);
    f.if_set("aliases", aliases);
    f.if_set("policy", policy);
    f.if_set("tags", tags);
    f.if_set("disabled", disabled);
    f.if_set("multiRegion", multi_region);
    f.if_set("awsManaged", aws_managed);
    f("rotationDays", rotation_days);
    f("deletionDate", deletion_date);
}

KmsKey* KmsStore::find(const std::string& id) {
    if (id.empty()) return nullptr; // It means "no key", but a key's ARN may end with a slash.
    const std::size_t alias = id.find("alias/");
    for (auto& [arn, key] : keys) {
        if (arn == id || key.id == id || (alias != id.npos && key.aliases.contains(id.substr(alias))))
            return &key;
    }
    return nullptr;
}

KmsKey& KmsStore::add(const std::string& arn, std::string description, base::TimestampMs now) {
    // An existing key keeps its state and its policy.
    return keys.try_emplace(arn, KmsKey{arn, arn.substr(arn.rfind('/') + 1), std::move(description), now})
        .first->second;
}

void KmsStore::fields(base::JsonFields& f) {
    f("keys", keys);
}

void PrivateCa::fields(base::JsonFields& f) {
    f("Arn", arn);
    f.if_set("issued", certificates);
    f.if_set("revoked", revoked);
    f.if_set("settings", settings);
    f.if_set("created", created);
    f("restorableUntil", restorable_until);
    f.if_set("disabled", disabled);
    f.if_set("signingRequest", signing_request);
    f.if_set("certificate", imported_certificate);
    f.if_set("chain", imported_chain);
    f.if_set("tags", tags);
}

void AcmPcaStore::fields(base::JsonFields& f) {
    f("authorities", authorities);
}

std::map<std::string, std::int64_t> Ec2Store::all_subnet_azs() const {
    std::map<std::string, std::int64_t> all = subnet_azs;
    for (std::int64_t az = 0; az < 3; ++az) all.emplace(fmt::format("subnet-{:017}", az + 1), az);
    return all;
}

std::set<std::string> Ec2Store::all_security_groups() const {
    std::set<std::string> all = security_groups;
    all.insert(default_security_group);
    return all;
}

bool Ec2Store::is_own(const std::string& id) const {
    return !upstream_ids.contains(id) &&
           (id == default_vpc || all_subnet_azs().contains(id) || all_security_groups().contains(id));
}

void Ec2Store::fields(base::JsonFields& f) {
    f("subnets", subnet_azs);
    f("securityGroups", security_groups);
    f.if_set("upstreamNetworkIds", upstream_ids);
    f.if_set("lostSecurityGroups", lost_groups);
    f.if_set("upstreamNetworks", upstream_networks);
}

void UpstreamNetwork::fields(base::JsonFields& f) {
    f("subnets", subnets);
    f("securityGroups", groups);
}

void UpstreamNetwork::Subnet::fields(base::JsonFields& f) {
    f("vpc", vpc);
    f("cidr", cidr);
    f("az", az);
}

void UpstreamNetwork::Group::fields(base::JsonFields& f) {
    f("vpc", vpc);
    f.if_set("default", is_default);
    f("ingress", rules);
}

void MetricDimension::fields(base::JsonFields& f) {
    f("Name", name);
    f("Value", value);
}

std::string CloudWatchMetric::dimension(std::string_view dimension_name) const {
    for (const MetricDimension& one : dimensions)
        if (one.name == dimension_name) return one.value;
    return {};
}

void CloudWatchMetric::fields(base::JsonFields& f) {
    f.if_set("Namespace", metric_namespace);
    f.if_set("MetricName", name);
    f("Dimensions", dimensions);
}

void MetricAlarm::fields(base::JsonFields& f) {
    f("AlarmArn", arn);
    f("AlarmName", name);
    metric.fields(f);
    f.if_set("riparium.tags", tags);
    f.if_set("riparium.hasNoCopy", has_no_copy);
    f.others(other_members);
}

void AlarmTransition::fields(base::JsonFields& f) {
    f("state", state);
    f("reason", reason);
    f("time", time);
}

void CloudWatchDashboard::fields(base::JsonFields& f) {
    f("body", body);
    f("modified", modified);
    f.if_set("tags", tags);
}

void CloudWatchStore::fields(base::JsonFields& f) {
    f("alarms", alarms);
    f.if_set("dashboards", dashboards);
    f.if_set("transitions", transitions);
}

void LogGroup::fields(base::JsonFields& f) {
    f("logGroupName", name);
    f("creationTime", created);
    f("retentionInDays", retention_days);
    f.if_set("kmsKeyId", kms_key);
    f("logGroupClass", log_class);
    f("deletionProtectionEnabled", deletion_protection);
    f.if_set("tags", tags);
}

void LogsStore::fields(base::JsonFields& f) {
    f("logGroups", groups);
}

void ScalableTarget::fields(base::JsonFields& f) {
    f("MaxCapacity", max_gib);
    f.others(other_members);
}

void ScalingPolicy::fields(base::JsonFields& f) {
    f("PolicyARN", arn);
    f("PolicyName", name);
    f("TargetTrackingScalingPolicyConfiguration.TargetValue", target_percent);
    f.others(other_members);
}

void StorageScaling::fields(base::JsonFields& f) {
    f("target", target);
    f("policy", policy);
    f.if_set("tags", tags);
}

} // namespace gateway
