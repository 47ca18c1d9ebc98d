// The stored state of each AWS service other than MSK and IAM. STS stores nothing, because its tokens are
// signed. Plain values; any thread. Private to engine/aws/gateway.
#pragma once

#include "aws/gateway/store/iam_store.h"
#include "aws/types/secretsmanager.h"
#include "base/clock.h"
#include "base/json/fields.h"
#include "io/net/security_groups.h"

#include <map>

namespace gateway {

// ---- Secrets Manager

struct SecretVersion {
    std::string id, value; ///< Both are empty if there is no such version.

    void fields(base::JsonFields& f);
    bool operator==(const SecretVersion&) const = default;
};

struct ScramCredentials {
    std::string username, password;
};

struct Secret {
    std::string arn, name;
    base::TimestampMs created = 0;
    std::optional<std::string> description;
    std::string kms_key; ///< Empty for the AWS managed key.
    aws::Member<std::vector<aws::secretsmanager::Tag>> tags;
    SecretVersion current, previous;
    std::string policy; ///< The resource policy, or empty.
    std::optional<base::TimestampMs> deleted, recoverable_until;

    /// Whether it is deleted and its recovery window has ended.
    bool is_expired(base::TimestampMs now) const { return recoverable_until && *recoverable_until <= now; }
    /// Returns nullopt unless the value is a JSON object with a "username".
    std::optional<ScramCredentials> scram_credentials() const;

    void fields(base::JsonFields& f);
    bool operator==(const Secret&) const = default;
};

struct SecretsManagerStore {
    std::map<std::string, Secret> secrets; ///< By ARN.

    /// Looks up a name or an ARN. Returns null if the secret is unknown or expired.
    Secret* find(const std::string& id, base::TimestampMs now);

    void fields(base::JsonFields& f);
    bool operator==(const SecretsManagerStore&) const = default;
};

// ---- KMS

struct KmsKey {
    std::string arn, id, description;
    base::TimestampMs created = 0;
    std::set<std::string> aliases = {};
    std::string policy = {}; ///< Empty for the default key policy.
    ResourceTags tags = {};
    bool disabled = false, multi_region = false, aws_managed = false;
    std::optional<std::int64_t> rotation_days = {}; ///< Set while rotation is enabled.
    std::optional<base::TimestampMs> deletion_date =
        {}; ///< Set while deletion is pending; implies `disabled`.

    void fields(base::JsonFields& f);
    bool operator==(const KmsKey&) const = default;
};

struct KmsStore {
    std::map<std::string, KmsKey> keys; ///< By ARN.

    /// Looks up a key ID, an ARN, an alias or an alias ARN. Returns null if the key is unknown.
    KmsKey* find(const std::string& id);
    KmsKey& add(const std::string& arn, std::string description, base::TimestampMs now);

    void fields(base::JsonFields& f);
    bool operator==(const KmsStore&) const = default;
};

// ---- ACM Private CA

struct PrivateCa {
    std::string arn;
    std::map<std::string, std::string> certificates; ///< PEM by ARN.
    std::set<std::string> revoked;                   ///< The ARNs of certificates.
    base::JsonObject settings; ///< The members of AWS's CertificateAuthority that requests have set.
    base::TimestampMs created = 0;
    std::optional<base::TimestampMs> restorable_until; ///< Set while it is deleted.
    bool disabled = false;
    std::string signing_request, imported_certificate, imported_chain; ///< PEM, or empty.
    ResourceTags tags;

    void fields(base::JsonFields& f);
    bool operator==(const PrivateCa&) const = default;
};

struct AcmPcaStore {
    std::map<std::string, PrivateCa> authorities; ///< By ARN.

    void fields(base::JsonFields& f);
    bool operator==(const AcmPcaStore&) const = default;
};

// ---- EC2

/// A copy of what the AWS emulator has in one region (upstream/network_cache.h).
struct UpstreamNetwork {
    struct Subnet {
        std::string vpc, cidr;
        std::int64_t az = 0; ///< Zero-based.

        void fields(base::JsonFields& f);
        bool operator==(const Subnet&) const = default;
    };
    struct Group {
        std::string vpc;
        bool is_default = false;
        std::vector<net::IngressRule> rules;

        void fields(base::JsonFields& f);
        bool operator==(const Group&) const = default;
    };
    std::map<std::string, Subnet> subnets; ///< By ID.
    std::map<std::string, Group> groups;   ///< By ID.

    void fields(base::JsonFields& f);
    bool operator==(const UpstreamNetwork&) const = default;
};

/// The resources that were created because a request named them. Those of the default VPC are not stored.
struct Ec2Store {
    static constexpr const char* default_vpc = "vpc-00000000000000001";
    static constexpr const char* default_security_group = "sg-00000000000000001";

    std::map<std::string, std::int64_t> subnet_azs; ///< Zero-based AZ index by subnet ID.
    std::set<std::string> security_groups;
    std::set<std::string> upstream_ids; ///< Those of the above that were found in the AWS emulator.
    std::set<std::string> lost_groups;  ///< Security groups that the emulator had, and no longer lists.
    std::map<std::string, UpstreamNetwork> upstream_networks; ///< By region.

    /// Whether the ID exists only here: it belongs to the default VPC, or was created for a request.
    bool is_own(const std::string& id) const;
    /// These two add the resources of the default VPC, which has one subnet per AZ.
    std::map<std::string, std::int64_t> all_subnet_azs() const;
    std::set<std::string> all_security_groups() const;

    void fields(base::JsonFields& f);
    bool operator==(const Ec2Store&) const = default;
};

// ---- CloudWatch

struct MetricDimension {
    std::string name, value;

    void fields(base::JsonFields& f);
    bool operator==(const MetricDimension&) const = default;
};

struct CloudWatchMetric {
    std::string metric_namespace, name;
    std::vector<MetricDimension> dimensions;

    /// Returns an empty string if the metric has no such dimension.
    std::string dimension(std::string_view dimension_name) const;

    void fields(base::JsonFields& f);
    bool operator==(const CloudWatchMetric&) const = default;
};

/// Its JSON has the members of PutMetricAlarm, which AlarmRule::parse reads, and the object "riparium".
struct MetricAlarm {
    std::string arn, name;
    CloudWatchMetric metric; ///< Empty for an alarm on metric math.
    std::map<std::string, std::string> tags;
    bool has_no_copy = false; ///< The metric's cluster has no copy of this alarm.
    base::JsonObject other_members;

    void fields(base::JsonFields& f);
    bool operator==(const MetricAlarm&) const = default;
};

/// An alarm's last change of state. It is stored so that a restart does not run the alarm's actions again.
struct AlarmTransition {
    std::string state, reason; ///< The state is "OK", "ALARM" or "INSUFFICIENT_DATA".
    base::TimestampMs time = 0;

    void fields(base::JsonFields& f);
    bool operator==(const AlarmTransition&) const = default;
};

struct CloudWatchDashboard {
    std::string body;
    base::TimestampMs modified = 0;
    std::map<std::string, std::string> tags;

    void fields(base::JsonFields& f);
    bool operator==(const CloudWatchDashboard&) const = default;
};

struct CloudWatchStore {
    std::map<std::string, MetricAlarm> alarms;             ///< By ARN.
    std::map<std::string, CloudWatchDashboard> dashboards; ///< By name.
    std::map<std::string, AlarmTransition> transitions;    ///< By the alarm's ARN.

    void fields(base::JsonFields& f);
    bool operator==(const CloudWatchStore&) const = default;
};

// ---- CloudWatch Logs

/// The group's streams and events are in files of their own (log_files.h).
struct LogGroup {
    std::string name;
    base::TimestampMs created = 0;
    std::optional<std::int32_t> retention_days = {};
    std::string kms_key = {}, log_class = "STANDARD";
    bool deletion_protection = false;
    ResourceTags tags = {};

    void fields(base::JsonFields& f);
    bool operator==(const LogGroup&) const = default;
};

struct LogsStore {
    std::map<std::string, LogGroup> groups; ///< By name.

    void fields(base::JsonFields& f);
    bool operator==(const LogsStore&) const = default;
};

// ---- Application Auto Scaling

struct ScalableTarget {
    std::optional<std::int64_t> max_gib;
    base::JsonObject other_members;

    void fields(base::JsonFields& f);
    bool operator==(const ScalableTarget&) const = default;
};

struct ScalingPolicy {
    std::string arn, name;
    double target_percent = 0; ///< Storage grows when a broker's disk is this full.
    base::JsonObject other_members;

    void fields(base::JsonFields& f);
    bool operator==(const ScalingPolicy&) const = default;
};

struct StorageScaling {
    ScalableTarget target;
    std::optional<ScalingPolicy> policy;
    ResourceTags tags;

    void fields(base::JsonFields& f);
    bool operator==(const StorageScaling&) const = default;
};

struct AutoScalingStore {
    std::map<std::string, StorageScaling> clusters; ///< By the ARN of an existing cluster.

    bool operator==(const AutoScalingStore&) const = default;
};

} // namespace gateway
