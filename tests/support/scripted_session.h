#pragma once
// A deterministic fake api::Session with fixed rows and plausible responses to every command. Used for UI
// tests and screenshots, on the test's thread.

#include "api/commands/config_commands.h"
#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/profile_commands.h"
#include "api/commands/quota_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/traffic_commands.h"
#include "api/commands/transaction_commands.h"
#include "api/feed.h"
#include "api/rows/layout.h"
#include "api/rows/schema_registry_row.h"
#include "api/session.h"
#include "metrics/alarms.h"
#include "support/scripted_connect.h"
#include "support/scripted_schemas.h"
#include "support/scripted_sql.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace support {

class ScriptedSession : public api::Session {
public:
    explicit ScriptedSession(api::ClusterLayout layout, std::string data_dir = "/tmp/riparium/data");

    api::RequestId submit(api::Command command) override;
    api::Batch drain() override { return feed_.drain(); }
    void set_wake(std::function<void()> fn) override { feed_.set_wake(std::move(fn)); }

    // ---- Test controls
    /// Makes the next command fail with this error.
    void fail_next(std::string message);
    /// Makes StartCluster end in `failed` with this message.
    void fail_start(std::string message) { start_failure_ = std::move(message); }
    /// Makes StartCluster fail with an address conflict, unless new addresses are requested.
    void fail_start_with_address_conflict(std::string message);
    /// Sets what the next start reports.
    void find(std::vector<api::Finding> findings) { cluster_.findings = std::move(findings); }
    /// StopCluster stays at `stopping` until `finish_stop()`.
    void hold_stop() { hold_stop_ = true; }
    void finish_stop();
    bool stop_is_held() const { return cluster_.state == api::ClusterState::stopping; }
    /// Simulates one second of traffic, which updates rates and totals.
    void tick();
    void add_topic(const std::string& name, std::int32_t partitions, std::int64_t records);
    /// Enables tiered storage, and adds a topic of four partitions that are partly remote.
    void add_tiered_topic(const std::string& name);
    void set_broker_state(std::int32_t broker, api::NodeState state);

    /// Sets the wall clock of the first second. The default is a fixed time.
    void set_epoch(std::int64_t ms) { epoch_ms_ = ms; }
    /// Topics added from now on have three replicas, two of which must be in sync.
    void replicate(std::int32_t factor = 3) { replication_factor_ = factor; }
    /// Replicas on online brokers rejoin the ISR.
    void catch_up();
    /// Adds quotas and one throttled client.
    void add_sample_quotas();
    /// Enables TLS and SCRAM, and adds users, certificates and ACLs.
    void secure();
    /// Reports a denied client.
    void refuse(api::AccessRefused refused);
    void set_lag(const api::PartitionKey& key, std::int32_t broker, std::int64_t lag, std::int64_t behind_ms);
    /// Reports an election that lost this many committed records.
    void lose_records(const api::PartitionKey& key, std::int64_t records);
    /// Expires the session of a consumer in the group "billing".
    void expire_group_member();
    /// Makes the replica lag and removes it from the ISR.
    void shrink(const api::PartitionKey& key, std::int32_t broker);
    const std::map<api::FaultKey, api::FaultRow>& faults() const { return faults_; }

    /// Publishes the registry's row. Its contents are in `schemas`.
    void set_schema_registry(api::SchemaRegistryRow row = {api::SchemaRegistryRow::Kind::confluent,
                                                           "http://127.10.1.1:8081"});
    ScriptedSchemas schemas;
    /// Starts a worker with the connectors of ScriptedConnect::add_samples(), and adds their topics.
    void add_sample_connectors();
    /// Publishes the row of `connect` after a test has changed it.
    void publish_connect();
    ScriptedConnect connect;
    /// Calls ScriptedSql::add_samples(), and adds the topics.
    void add_sample_sql();
    /// Publishes `sql.row` after a test has changed it.
    void publish_sql();
    ScriptedSql sql;

    /// They are reported beside the groups of "orders", from the next tick().
    std::vector<api::Group> other_groups;
    /// The response to DescribeTraffic.
    std::vector<api::TopicTraffic> traffic;

    /// If set, DumpResources has this warning instead of the ACLs.
    std::string acl_read_failure;
    /// If set, DumpResources has this gap instead of the connectors.
    std::string connector_read_failure;

    /// Every command, as submitted.
    const std::vector<api::Command>& commands() const { return commands_; }
    template <class T>
    int count() const {
        int n = 0;
        for (const api::Command& c : commands_) n += c.is<T>() ? 1 : 0;
        return n;
    }
    /// These are excluded from commands(), because pages poll them.
    std::vector<api::Command> watched;
    api::Feed& feed() { return feed_; }
    api::ClusterState state() const { return cluster_.state; }

private:
    void start(const api::StartCluster& command);
    void stop();
    void put_all();
    void set_nodes(api::NodeState state);
    void run(api::RequestId request_id, const api::Command& command);
    api::ResponseBody run_schema_command(const api::Command& command);
    bool run_connect(api::RequestId request_id, const api::Command& command);
    bool run_sql(api::RequestId request_id, const api::Command& command);
    bool run_storage(const api::Command& command);
    void publish_store_error(const std::string& error);
    bool run_fault(const api::Command& command);
    bool is_removed_broker(const api::NodeRef& node) const;
    void lose(const api::NodeRef& node, api::FaultKind kind, api::NodeState state);
    void lose_power(const std::string& az);
    bool run_clear_fault(const api::Command& command);
    api::FaultKey add_fault(api::FaultRow row);
    void lift(api::FaultKey key);
    void publish_az_row(const std::string& name, bool cut);
    void publish_link_rows();
    void publish_count_rows();
    void set_controller(api::ControllerRow& row, api::NodeState state);
    /// Whether the controllers have a quorum, which elections and ISR changes need.
    bool elects() const;
    void fence(std::int32_t id, api::NodeState state, api::StateReason reason);
    void revive(std::int32_t id);
    void delete_topic(const std::string& name);
    void add_broker(const api::AddBroker& add);
    void remove_broker(std::int32_t id);
    api::GroupsResponse groups_of(const std::string& id) const;
    void start_scripted_generators(const api::StartLoadGenerators& command);
    void control_scripted_generator(const api::ControlLoadGenerator& command);
    /// Simulates one second of load.
    void work();
    /// Handles configuration, quota and transaction commands. Returns true if it responded.
    bool run_admin(api::RequestId request_id, const api::Command& command);
    api::ConfigResponse config_of(const api::ConfigResource& owner);
    void alter_config(const api::AlterConfig& alter);
    void alter_quota(const api::AlterQuota& alter);
    api::TransactionsResponse transactions() const;
    bool run_security(api::RequestId request_id, const api::Command& command);
    /// Defined in scripted_migration.cpp.
    bool run_resources(api::RequestId request_id, const api::Command& command);
    void alter_security(const api::Command& command);
    api::CertificatesResponse certificates() const;
    api::ResponseBody watch(const api::Command& command);
    void publish_security_row();
    api::ProfileResponse profile_of(const api::ProfileTopic& command) const;
    void scan(api::RequestId request_id, const api::ScanRecords& scan);
    /// `end` is the partition's end offset, where timestamps reach the current time.
    api::Record record_at(std::int32_t partition, std::int64_t offset, std::int64_t end) const;
    std::int64_t now_ms() const;

    api::ClusterLayout layout_;
    api::Feed feed_;
    api::ClusterRow cluster_;
    std::map<std::int32_t, api::BrokerRow> brokers_;
    std::vector<api::ControllerRow> controllers_;
    std::map<std::string, api::TopicRow> topics_;
    std::map<api::PartitionKey, api::PartitionRow> partitions_;
    std::map<std::string, std::map<std::string, std::string>> overrides_;
    /// By broker ID; "" is the default.
    std::map<std::string, std::map<std::string, std::string>> broker_overrides_;
    std::vector<api::Quota> quotas_;
    std::vector<api::Alarm> alarms_ = metrics::recommended_alarms();
    bool capture_started_ = false;
    std::vector<api::User> users_;
    std::vector<api::Acl> acls_;
    std::set<std::string> revoked_; ///< Serial numbers.
    bool open_txn_aborted_ = false, hanging_txn_aborted_ = false;
    std::map<api::FaultKey, api::FaultRow> faults_;
    std::map<api::LinkKey, api::LinkRow> links_;
    std::map<std::string, bool> cut_azs_;
    std::map<std::int32_t, api::LoadGeneratorRow> generators_;
    std::int32_t last_generator_id_ = 0;
    std::uint64_t last_fault_ = 0;
    std::int32_t replication_factor_ = 1;
    double link_rate_ = 41.8e6;
    std::vector<api::Command> commands_;
    std::optional<std::string> failure_;
    std::string start_failure_;
    bool hold_stop_ = false;
    api::RequestId last_request_id_ = 0;
    std::int64_t seconds_ = 0;
    std::int64_t epoch_ms_ = 1'795'257'738'000; ///< Fixed, so that screenshots are reproducible.
};

} // namespace support
