#include "aws/gateway/account.h"
#include "aws/gateway/account_folder.h"

#include "support/test_program.h"

#include <QTemporaryDir>
#include <fmt/format.h>
#include <future>

#ifndef Q_MOC_RUN
namespace {

/// An account without a port. Nothing starts its clusters, so they stay in CREATING.
class OfflineAccount {
public:
    OfflineAccount() {
        // With an emulator that the user has installed, made-up subnets would be refused.
        qputenv("XDG_CACHE_HOME", temporary.filePath("cache").toUtf8());

        gateway::AccountOptions options;
        options.folder = folder;
        options.listen = false;
        options.host = [](const gateway::HostRequest&) {};
        account_ = gateway::Account::open(std::move(options)).value();
    }

    /// Returns the response, or {"__type", "message"}.
    base::JsonObject call(const char* service, const char* operation, std::string json = "{}") {
        const auto response = std::make_shared<std::promise<std::string>>();
        account_->call(service, operation, std::move(json),
                       [response](bool, std::string text) { response->set_value(std::move(text)); });
        return base::parse_object(response->get_future().get()).value();
    }
    /// Returns an empty string if the call succeeds.
    std::string error_of(const char* service, const char* operation, std::string json) {
        return base::text_at(call(service, operation, std::move(json)), "__type");
    }
    /// `members` are added to `provisioned`.
    base::JsonObject create_cluster(std::string_view name,
                                    std::string_view members = R"("storageMode": "LOCAL")") {
        return call(
            "kafka", "CreateClusterV2",
            fmt::format(
                R"({{"clusterName": "{}", "provisioned": {{"kafkaVersion": "3.6.0", "numberOfBrokerNodes": 2,
                        "brokerNodeGroupInfo": {{"instanceType": "kafka.m5.large",
                                                 "clientSubnets": ["subnet-a", "subnet-b"]}},
                        {}}}}})",
                name, members));
    }
    gateway::AccountStore on_disk() const { return gateway::load_account_store(folder).value(); }

    const QTemporaryDir temporary;
    const std::filesystem::path folder = temporary.path().toStdString();

private:
    std::unique_ptr<gateway::Account> account_;
};

} // namespace
#endif

class HandlersTest : public QObject {
    Q_OBJECT
private slots:
    void an_attached_cluster_cannot_join_the_account() {
        OfflineAccount account;
        const QTemporaryDir folder;
        QVERIFY(QFile(folder.filePath("attached")).open(QIODevice::WriteOnly));
        const std::string path = folder.path().toStdString();
        const auto refusal =
            account.call("riparium", "AdoptCluster",
                         base::json_text(base::JsonObject{{"folder", path}, {"document", path}}));
        VERIFY_STARTS_WITH(base::text_at(refusal, "message"), "An attached cluster");
    }

    void a_cluster_and_its_referenced_resources_are_saved_before_the_response() {
        OfflineAccount account;
        const std::string arn = base::text_at(
            account.create_cluster("orders",
                                   R"("encryptionInfo": {"encryptionAtRest": {"dataVolumeKMSKeyId": "k1"}})"),
            "clusterArn");

        gateway::AccountStore store = account.on_disk();
        const gateway::Cluster& cluster = store.msk.clusters.at(arn);
        QCOMPARE(cluster.info.state, msk::ClusterState::creating);
        QCOMPARE(cluster.work->wanted, cluster.info.provisioned);
        QCOMPARE(cluster.info.provisioned->volume_gib, 1000);
        QVERIFY(!cluster.master_key.empty());
        QVERIFY(store.kms.find("k1"));
        QCOMPARE(store.ec2.subnet_azs.at("subnet-b"), 1);

        QCOMPARE(base::text_at(account.create_cluster("orders"), "__type"), "ConflictException");
    }

    void a_rejected_call_is_rolled_back_in_every_store() {
        OfflineAccount account;
        gateway::AccountStore expected = account.on_disk();

        // The bucket is checked after the cluster, its subnets, its key and its log group have been added.
        const base::JsonObject response = account.create_cluster("orders", R"(
            "encryptionInfo": {"encryptionAtRest": {"dataVolumeKMSKeyId": "k1"}},
            "loggingInfo": {"brokerLogs": {"cloudWatchLogs": {"enabled": true, "logGroup": "g"},
                                           "s3": {"enabled": true, "bucket": "../up"}}})");
        VERIFY_CONTAINS(base::text_at(response, "message"), "bucket");

        account.call("riparium", "PutSettings", R"({"slow": true})"); // Saves the in-memory state.
        expected.settings.slow = true;
        QCOMPARE(account.on_disk(), expected);
    }

    void a_call_that_cannot_be_saved_fails_and_changes_nothing() {
        OfflineAccount account;
        std::filesystem::remove(account.folder / "account.json");
        std::filesystem::create_directory(account.folder / "account.json");
        QCOMPARE(account.error_of("iam", "CreateUser", R"({"UserName": "alice"})"),
                 "InternalServerErrorException");
        QCOMPARE(account.error_of("iam", "GetUser", R"({"UserName": "alice"})"), "NoSuchEntity");
    }

    void a_deleted_secret_keeps_its_name_and_can_be_restored() {
        OfflineAccount account;
        constexpr const char *service = "secretsmanager", *id = R"({"SecretId": "s"})";
        account.call(service, "CreateSecret", R"({"Name": "s", "SecretString": "one"})");
        account.call(service, "PutSecretValue", R"({"SecretId": "s", "SecretString": "two"})");

        account.call(service, "DeleteSecret", id);
        QCOMPARE(account.error_of(service, "GetSecretValue", id), "InvalidRequestException");
        QCOMPARE(account.error_of(service, "CreateSecret", R"({"Name": "s"})"), "InvalidRequestException");

        account.call(service, "RestoreSecret", id);
        QCOMPARE(base::text_at(account.call(service, "GetSecretValue", id), "SecretString"), "two");
        QCOMPARE(account.on_disk().secrets_manager.find("s", 0)->previous.value, "one");
    }

    void the_keys_of_a_deleted_user_stay_rejected() {
        OfflineAccount account;
        constexpr const char* alice = R"({"UserName": "alice"})";
        account.call("iam", "CreateUser", alice);
        const std::string key =
            base::text_at(account.call("iam", "CreateAccessKey", alice), "AccessKey.AccessKeyId");
        account.call("iam", "DeleteUser", alice);
        VERIFY_EMPTY(account.on_disk().iam.users);
        QCOMPARE(account.on_disk().iam.deleted_keys, std::vector{key});
    }

    void a_configuration_that_a_cluster_uses_cannot_be_deleted() {
        OfflineAccount account;
        const std::string arn = base::text_at( // num.partitions=3
            account.call("kafka", "CreateConfiguration",
                         R"({"name": "c", "serverProperties": "bnVtLnBhcnRpdGlvbnM9Mw=="})"),
            "arn");

        account.create_cluster("orders",
                               fmt::format(R"("configurationInfo": {{"arn": "{}", "revision": 1}})", arn));
        QCOMPARE(account.on_disk().msk.clusters.begin()->second.settings.at("num.partitions"), "3");
        QCOMPARE(account.error_of("kafka", "DeleteConfiguration", fmt::format(R"({{"arn": "{}"}})", arn)),
                 "BadRequestException");
    }

    void a_scalable_target_is_deleted_with_its_cluster() {
        OfflineAccount account;
        const std::string arn = base::text_at(account.create_cluster("orders"), "clusterArn");

        const auto register_target = [&](std::string_view capacity) {
            return account.error_of(
                "application-autoscaling", "RegisterScalableTarget",
                fmt::format(R"({{"ServiceNamespace": "kafka", "ResourceId": "{}", "{}": 2000,
                                        "ScalableDimension": "kafka:broker-storage:VolumeSize"}})",
                            arn, capacity));
        };

        QCOMPARE(register_target("MinCapacity"), "ValidationException");
        QCOMPARE(register_target("MaxCapacity"), "");
        QCOMPARE(account.on_disk().auto_scaling.clusters.at(arn).target.max_gib, 2000);

        account.call("kafka", "DeleteCluster", fmt::format(R"({{"clusterArn": "{}"}})", arn));
        QTRY_VERIFY(account.on_disk().msk.clusters.empty());
        const auto targets = account.call("application-autoscaling", "DescribeScalableTargets",
                                          R"({"ServiceNamespace": "kafka"})");
        VERIFY_EMPTY(targets.at("ScalableTargets").as_array());
    }
};

RIPARIUM_TEST(HandlersTest)
#include "handlers_test.moc"
