#include "aws/gateway/account_folder.h"

#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>

#ifndef Q_MOC_RUN
namespace {

/// An account.json that uses many services.
base::JsonObject sample_account_document() {
    std::ifstream file(RIPARIUM_TEST_DATA "/account.json");
    const std::string text(std::istreambuf_iterator<char>(file), {});
    return base::parse_object(text).value();
}

gateway::Cluster& stored_cluster(gateway::AccountStore& store, std::string_view name) {
    for (auto& [arn, cluster] : store.msk.clusters)
        if (cluster.info.name == name) return cluster;
    throw std::out_of_range("no such cluster");
}

/// Calls `visit` with every value below `json` and its path.
void visit_values(base::Json& json, const std::string& path,
                  const std::function<void(base::Json&, const std::string&)>& visit) {
    if (!path.empty()) visit(json, path);
    if (base::JsonObject* object = json.if_object()) {
        for (auto& member : *object)
            visit_values(member.value(), path + '|' + std::string(member.key()), visit);
    }
    if (base::JsonArray* array = json.if_array()) {
        for (std::size_t i = 0; i < array->size(); ++i)
            visit_values((*array)[i], path + '|' + std::to_string(i), visit);
    }
}

/// The scalars of a document by their paths.
std::map<std::string, base::Json> scalars_of(base::Json document) {
    std::map<std::string, base::Json> scalars;
    visit_values(document, {}, [&](base::Json& value, const std::string& path) {
        if (value.is_primitive()) scalars[path] = value;
    });
    return scalars;
}

std::string load_error(const gateway::AccountStore& store) {
    const auto read = gateway::read_store(gateway::store_document(store));
    return read ? "" : read.error().detail;
}

} // namespace
#endif

class AccountStoreTest : public QObject {
    Q_OBJECT
    const base::JsonObject document_ = sample_account_document();
    gateway::AccountStore sample_store() const { return gateway::read_store(document_).value(); }

private slots:
    void the_file_fills_every_store() {
        gateway::AccountStore store = sample_store();
        const gateway::Cluster &orders = stored_cluster(store, "orders"),
                               &backup = stored_cluster(store, "backup");

        QCOMPARE(orders.info.state, msk::ClusterState::active);
        QVERIFY(!orders.work);
        QCOMPARE(orders.operations.at(0).state, gateway::OperationState::update_complete);
        QCOMPARE(orders.info.provisioned->monitoring, msk::EnhancedMonitoring::per_broker);
        QCOMPARE(orders.settings.at("num.partitions"), "3");
        VERIFY_CONTAINS(orders.scram_users, "alice");

        QCOMPARE(backup.info.state, msk::ClusterState::updating);
        QVERIFY(backup.work->storage);
        QCOMPARE(backup.info.provisioned->volume_gib, 10);
        QCOMPARE(backup.work->wanted->volume_gib, 20);

        QCOMPARE(store.msk.configurations.begin()->second.revisions.size(), 2U);
        const gateway::ReplicatorEntry& replicator = store.msk.replicators.begin()->second;
        QCOMPARE(replicator.replication.topics.naming, gateway::TopicNaming::identical);
        QVERIFY(!replicator.syncs.empty());
        QCOMPARE(store.msk.connections.begin()->second.cluster_arn, orders.info.arn);

        QCOMPARE(store.iam.users.at("alice").access_keys.size(), 1);
        QCOMPARE(store.iam.deleted_keys.size(), 1);
        QCOMPARE(store.secrets_manager.find("AmazonMSK_alice", 0)->scram_credentials()->password,
                 "alice-secret");
        QCOMPARE(store.kms.find("alias/volumes")->arn, backup.info.provisioned->encryption.kms_key);
        QCOMPARE(store.acm_pca.authorities.begin()->second.certificates.size(), 1U);

        QCOMPARE(store.ec2.subnet_azs.at("subnet-0b"), 1);
        VERIFY_CONTAINS(store.ec2.security_groups, "sg-0a");
        QCOMPARE(store.cloudwatch.alarms.begin()->second.metric.dimension("Cluster Name"), "orders");
        VERIFY_CONTAINS(store.logs.groups, "brokers");

        QVERIFY(store.settings.slow);
        QVERIFY(!store.rates.date.empty());
        QCOMPARE(store.auto_scaling.clusters.at(orders.info.arn).policy->target_percent, 60.0);
    }

    void saving_loses_nothing() {
        const gateway::AccountStore store = sample_store();
        const base::JsonObject saved =
            base::parse_object(base::json_text(gateway::store_document(store))).value();
        QCOMPARE(gateway::read_store(saved).value(), store);

        const auto now = scalars_of(saved);
        for (const auto& [path, value] : scalars_of(document_)) {
            QVERIFY2(now.contains(path), path.c_str());
            const base::Json& kept = now.at(path);
            QVERIFY2(kept == value || (kept.is_double() && kept.get_double() == value.to_number<double>()),
                     path.c_str());
        }
    }

    void a_member_of_a_newer_build_is_saved_again() {
        base::JsonObject newer = document_;
        base::make_at(newer, "settings.requireMfa") = true;

        gateway::AccountStore store = gateway::read_store(newer).value();
        store.settings.strict = !store.settings.strict;
        QVERIFY(base::flag_at(gateway::store_document(store), "settings.requireMfa"));
    }

    void a_value_of_the_wrong_type_anywhere_is_rejected_or_harmless() {
        base::Json damaged = document_;
        int rejected = 0;

        visit_values(damaged, {}, [&](base::Json& value, const std::string&) {
            base::Json original =
                std::exchange(value, value.is_string() ? base::Json(-1) : base::Json("text"));
            const auto store = gateway::read_store(damaged.get_object());
            if (store) (void)gateway::store_document(*store); // Must not trigger an assertion.
            rejected += store ? 0 : 1;
            value = std::move(original);
        });

        QCOMPARE_GT(rejected, 300);
    }

    void a_broken_invariant_is_an_error() {
        using Damage = void (*)(gateway::AccountStore&, gateway::Cluster& updating);
        const std::pair<Damage, const char*> cases[] = {
            {[](auto&, auto& it) { it.operations.clear(); }, "must be the last"},
            {[](auto&, auto& it) { it.operations.back().steps.emplace_back(); }, "three steps"},
            {[](auto& all, auto&) { all.iam.policy_details.clear(); }, "managed policy"},
            {[](auto&, auto& it) { it.work.reset(); }, "has no work"},
            {[](auto&, auto& it) { it.info.state = msk::ClusterState::active; }, "state does not allow"},
            {[](auto&, auto& it) { it.info.arn += 'x'; }, "info.clusterArn"},
            {[](auto&, auto& it) { it.info.serverless.emplace(); }, "either provisioned or serverless"},
            {[](auto&, auto& it) { it.work->wanted->broker_count = 1LL << 40; }, "out of range"},
            {[](auto& all, auto&) { all.msk.configurations.begin()->second.revisions.clear(); },
             "no revision"},
            {[](auto& all, auto&) { all.msk.replicators.begin()->second.replication.groups.exclude = {"("}; },
             "regular expression"}};

        for (const auto& [damage, message] : cases) {
            gateway::AccountStore store = sample_store();
            damage(store, stored_cluster(store, "backup"));
            VERIFY_CONTAINS(load_error(store), message);
        }
    }

    void an_unreadable_file_is_reported_with_its_path_and_the_cause() {
        const QTemporaryDir temporary;
        const std::filesystem::path folder = temporary.path().toStdString();
        for (const auto& [content, cause] :
             {std::pair{"[1, 2", "not a JSON object"},
              {R"({"version": 7})", "a newer Riparium"},
              {"{}", "version is missing"},
              {R"({"version": 6, "clusters": {"a": 5}})", "clusters.a must be an object"}}) {
            std::ofstream(folder / "account.json") << content;
            const auto store = gateway::load_account_store(folder);
            QVERIFY(!store);
            VERIFY_STARTS_WITH(store.error().detail, (folder / "account.json").string());
            VERIFY_CONTAINS(store.error().detail, cause);
        }
    }

    void stored_paths_are_confined_to_the_account() {
        gateway::AccountStore store = sample_store();
        gateway::Cluster &own = stored_cluster(store, "backup"), &adopted = stored_cluster(store, "orders");
        own.document = "/etc/passwd";
        own.folder = adopted.folder = "/a/../../outside";
        own.master_key = "../../id.rsa";
        adopted.adopted = true; // It needs an approval instead.
        gateway::confine_clusters(store.msk, "/account");
        QCOMPARE(own.document, "/account/clusters/passwd.riparium");
        QCOMPARE(own.folder, "/account/clusters/outside.data");
        QCOMPARE(own.master_key, "/account/keys/id.key");
        QCOMPARE(adopted.folder, "/a/../../outside");

        msk::Provisioned& provisioned = *adopted.info.provisioned;
        QCOMPARE(gateway::log_delivery_folder("/account", provisioned.broker_logs()),
                 "/account/buckets/logs/msk");
        provisioned.logging->broker_logs.prefix = "../../..";
        QCOMPARE(gateway::log_delivery_folder("/account", provisioned.broker_logs()), "");
    }

    void a_copied_account_drops_adopted_clusters_and_a_moved_one_keeps_them() {
        const QTemporaryDir original;
        gateway::AccountStore moved = sample_store();
        moved.journal.folder = original.path().toStdString();
        stored_cluster(moved, "orders").adopted = true;
        gateway::AccountStore copied = moved;

        gateway::relocate_account(moved, "/account");
        QCOMPARE(moved.journal.folder, "/account");
        QVERIFY(stored_cluster(moved, "orders").work.value().monitoring);

        std::ofstream(copied.journal.folder + "/account.json") << "{}";
        gateway::relocate_account(copied, "/account");
        QCOMPARE(copied.msk.clusters.size(), 1);
        VERIFY_EMPTY(copied.auto_scaling.clusters);
    }
};

RIPARIUM_TEST(AccountStoreTest)
#include "account_store_test.moc"
