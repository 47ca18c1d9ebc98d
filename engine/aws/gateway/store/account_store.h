// The desired state of an account: one store per service, saved together as account.json. A plain value that
// is copied for rollback; any thread. Private to engine/aws/gateway. Source: decision 0043.
#pragma once

#include "aws/gateway/store/connect_store.h"
#include "aws/gateway/store/firehose_store.h"
#include "aws/gateway/store/glue_store.h"
#include "aws/gateway/store/lambda_store.h"
#include "aws/gateway/store/msk_store.h"
#include "aws/gateway/store/service_stores.h"

namespace gateway {

struct AccountSettings {
    bool strict = false;              ///< Unknown resource IDs are rejected instead of being created locally.
    bool slow = false;                ///< Operations take as long as on AWS.
    bool enforce = false;             ///< Brokers enforce the throughput limits of their instance type.
    bool skip_cooldown = false;       ///< Storage may grow again within six hours.
    bool enforce_volume_size = false; ///< Brokers refuse writes while their EBS volume is full.
    bool placeholders = false;        ///< Resources that cannot run here are stored instead of refused.

    void fields(base::JsonFields& f);
    bool operator==(const AccountSettings&) const = default;
};

/// A message for the user, for example about a substituted resource.
struct JournalNote {
    base::TimestampMs time = 0;
    std::string operation, text;

    void fields(base::JsonFields& f);
    bool operator==(const JournalNote&) const = default;
};

struct Journal {
    std::string folder;             ///< Where the account was when it was last opened.
    std::uint16_t port = 0;         ///< The last HTTP port, or 0.
    std::vector<JournalNote> notes; ///< Oldest first.

    /// Replaces an older note with the same operation and text, and keeps the latest 100.
    void add(JournalNote note);

    void fields(base::JsonFields& f);
    bool operator==(const Journal&) const = default;
};

/// The prices for cost estimates that the user has edited. They replace the list prices.
struct RateTable {
    std::string date; ///< The day of the last edit.
    std::map<std::string, double> prices;

    void fields(base::JsonFields& f);
    bool operator==(const RateTable&) const = default;
};

/// A resource that is stored, but does not run.
struct Placeholder {
    std::string type; ///< CloudFormation's name for it, such as AWS::EC2::Instance.
    std::string id, region;
    std::string stack{}; ///< Empty if a direct call created it.
    base::TimestampMs created = 0;

    void fields(base::JsonFields& f);
    bool operator==(const Placeholder&) const = default;
};

struct AccountStore {
    AccountSettings settings;
    Journal journal;
    RateTable rates;
    MskStore msk;
    msk_connect::ConnectStore connect;
    LambdaStore lambda;
    IamStore iam;
    SecretsManagerStore secrets_manager;
    KmsStore kms;
    AcmPcaStore acm_pca;
    Ec2Store ec2;
    FirehoseStore firehose;
    GlueStore glue;
    CloudWatchStore cloudwatch;
    LogsStore logs;
    AutoScalingStore auto_scaling;
    std::vector<Placeholder> placeholders; ///< Oldest first.
    base::JsonObject unknown_members;      ///< From a newer build. They are saved again.

    /// Also erases the cluster's scalable target.
    void erase_cluster(const std::string& arn);
    /// Applies the input of riparium:PutSettings.
    base::Result<> change_settings(const base::JsonObject& changes);

    void fields(base::JsonFields& f);
    bool operator==(const AccountStore&) const = default;
};

/// Reads the content of account.json, which is untrusted. Fails on a member of the wrong type or a broken
/// invariant; the error says which. The caller must check the version and confine the paths
/// (account_folder.h).
base::Result<AccountStore> read_store(base::JsonObject document);
/// Returns the content of account.json.
base::JsonObject store_document(const AccountStore& store);

} // namespace gateway
