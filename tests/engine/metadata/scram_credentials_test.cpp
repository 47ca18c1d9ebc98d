// SCRAM credentials in the metadata log: validation, storage and description.
#include "cluster_fixture.h"
#include "kafka/metadata/scram_credentials.h"
#include "support/test_program.h"

using namespace test;

namespace {

constexpr std::int8_t sha256 = 1, sha512 = 2;

/// A fake key derivation, because the metadata library has no hash functions.
ScramStoredKeys fake_stored_keys(std::int8_t mechanism, base::Bytes salted) {
    ScramStoredKeys keys;
    keys.stored_key.assign(salted.begin(), salted.end());
    keys.server_key = {static_cast<base::Byte>(mechanism)};
    return keys;
}

wire::AlterUserScramCredentialsRequest::ScramCredentialUpsertion
password(const std::string& user, std::int8_t mechanism = sha256, std::int32_t iterations = 4096) {
    wire::AlterUserScramCredentialsRequest::ScramCredentialUpsertion upsertion;
    upsertion.name = user;
    upsertion.mechanism = mechanism;
    upsertion.iterations = iterations;
    upsertion.salt = {1, 2};
    upsertion.salted_password = {3, 4, 5};
    return upsertion;
}

wire::AlterUserScramCredentialsRequest::ScramCredentialDeletion removal(const std::string& user,
                                                                        std::int8_t mechanism = sha256) {
    wire::AlterUserScramCredentialsRequest::ScramCredentialDeletion deletion;
    deletion.name = user;
    deletion.mechanism = mechanism;
    return deletion;
}

std::vector<std::int16_t> alter(Cluster& cluster, const wire::AlterUserScramCredentialsRequest& request) {
    std::vector<std::int16_t> codes;
    for (const auto& result :
         cluster.commit(cluster.core.alter_scram_credentials(request, fake_stored_keys)).results)
        codes.push_back(result.error_code);
    return codes;
}

std::int16_t upsert(Cluster& cluster, const std::string& user, std::int8_t mechanism = sha256,
                    std::int32_t iterations = 4096) {
    wire::AlterUserScramCredentialsRequest request;
    request.upsertions.push_back(password(user, mechanism, iterations));
    return alter(cluster, request).at(0);
}

std::int16_t delete_credential(Cluster& cluster, const std::string& user, std::int8_t mechanism = sha256) {
    wire::AlterUserScramCredentialsRequest request;
    request.deletions.push_back(removal(user, mechanism));
    return alter(cluster, request).at(0);
}

wire::DescribeUserScramCredentialsResponse describe(const Cluster& cluster,
                                                    std::vector<std::string> users = {}) {
    wire::DescribeUserScramCredentialsRequest request;
    if (!users.empty()) request.users.emplace();
    for (std::string& user : users) request.users->emplace_back().name = std::move(user);
    return describe_scram_credentials(cluster.image(), request);
}

} // namespace

class ScramCredentialsTest : public QObject {
    Q_OBJECT
private slots:
    void only_the_derived_keys_are_stored() {
        Cluster cluster;
        QCOMPARE(upsert(cluster, "alice"), std::int16_t{0});

        const auto* stored = scram_credential_of(cluster.image(), "alice", sha256);
        QVERIFY(stored);
        QCOMPARE(stored->salt, (std::vector<base::Byte>{1, 2}));
        QCOMPARE(stored->stored_key, (std::vector<base::Byte>{3, 4, 5}));
        QCOMPARE(stored->server_key, std::vector<base::Byte>{sha256});
        QVERIFY(!scram_credential_of(cluster.image(), "alice", sha512));

        QCOMPARE(delete_credential(cluster, "alice"), std::int16_t{0});
        QVERIFY(!scram_credential_of(cluster.image(), "alice", sha256));
    }

    void bad_credentials_are_refused_with_kafkas_codes() {
        Cluster cluster;
        QCOMPARE(upsert(cluster, ""), code(kafka::ErrorCode::unacceptable_credential));
        QCOMPARE(upsert(cluster, "a", 0), code(kafka::ErrorCode::unsupported_sasl_mechanism));
        QCOMPARE(upsert(cluster, "a", 3), code(kafka::ErrorCode::unsupported_sasl_mechanism));
        QCOMPARE(upsert(cluster, "a", sha512, 4095), code(kafka::ErrorCode::unacceptable_credential));
        QCOMPARE(upsert(cluster, "a", sha512, 16385), code(kafka::ErrorCode::unacceptable_credential));
        QCOMPARE(upsert(cluster, "a", sha512, 16384), std::int16_t{0});

        QCOMPARE(delete_credential(cluster, "a", sha256), code(kafka::ErrorCode::resource_not_found));
        QCOMPARE(delete_credential(cluster, "unknown"), code(kafka::ErrorCode::resource_not_found));
    }

    void a_user_that_appears_twice_in_a_request_is_not_changed() {
        Cluster cluster;
        upsert(cluster, "alice");

        wire::AlterUserScramCredentialsRequest request;
        request.deletions.push_back(removal("alice"));
        request.upsertions.push_back(password("alice", sha512));
        request.upsertions.push_back(password("bob"));
        QCOMPARE(alter(cluster, request),
                 (std::vector<std::int16_t>{code(kafka::ErrorCode::duplicate_resource), 0}));

        QVERIFY(scram_credential_of(cluster.image(), "alice", sha256));
        QVERIFY(!scram_credential_of(cluster.image(), "alice", sha512));
        QVERIFY(scram_credential_of(cluster.image(), "bob", sha256));
    }

    void users_are_described_with_their_mechanisms() {
        Cluster cluster;
        VERIFY_EMPTY(describe(cluster).results);

        upsert(cluster, "bob", sha512, 8192);
        upsert(cluster, "alice");
        upsert(cluster, "alice", sha512);

        const auto all = describe(cluster);
        QCOMPARE(all.results.size(), std::size_t{2});
        QCOMPARE(all.results[0].user, std::string("alice"));
        QCOMPARE(all.results[0].credential_infos.size(), std::size_t{2});
        QCOMPARE(all.results[1].credential_infos.at(0).mechanism, sha512);
        QCOMPARE(all.results[1].credential_infos.at(0).iterations, 8192);

        const auto some = describe(cluster, {"bob", "eve", "alice", "alice"});
        QCOMPARE(some.results.size(), std::size_t{3});
        QCOMPARE(some.results[0].error_code, code(kafka::ErrorCode::duplicate_resource));
        QCOMPARE(some.results[1].error_code, std::int16_t{0});
        QCOMPARE(some.results[2].error_code, code(kafka::ErrorCode::resource_not_found));
        VERIFY_EMPTY(some.results[2].credential_infos);
    }

    void a_snapshot_includes_credentials() {
        Cluster cluster;
        upsert(cluster, "alice");
        ClusterImage restored;
        ImageDelta delta;
        for (const RecordToWrite& r : cluster.image().snapshot_records())
            QVERIFY(restored.apply(r.record, Offset(0), LeaderEpoch(1), delta));
        QVERIFY(scram_credential_of(restored, "alice", sha256));
    }
    void the_first_error_of_a_user_is_reported() {
        Cluster cluster;
        wire::AlterUserScramCredentialsRequest request;
        request.deletions = {removal("alice", 3)};
        request.upsertions = {password("alice")};
        QCOMPARE(alter(cluster, request), std::vector{code(kafka::ErrorCode::unsupported_sasl_mechanism)});
    }
};

RIPARIUM_TEST(ScramCredentialsTest)
#include "scram_credentials_test.moc"
