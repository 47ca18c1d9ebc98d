// Sends every version of every API as a principal that has the required ACLs, one that has all other ACLs,
// one with a DENY ACL and one with no ACLs. The test fails if an API or version has no row in access_rows.h.
#ifndef Q_MOC_RUN
#include "access_rows.h"
#include "kafka/broker/api_handlers.h"
#include "kafka/controller/api_handlers.h"
#include "kafka/wire/json.h"
#include "kafka/wire/limits.h"
#include "kafka/wire/messages/admin/acls.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/delegation_tokens.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/registry.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#include "support/wire_json.h"
#endif

#include <QTest>

using namespace test_support;
using kafka::ErrorCode;
using Op = wire::AclOperation;

namespace {

constexpr int access_timeout_ms = 20'000;
constexpr std::chrono::seconds access_timeout{20};

/// A connection without a socket, whose principal is chosen by the test.
class FakeConnection final : public net::Connection {
public:
    FakeConnection(const std::string& name, bool is_node) {
        caller.principal.name = name;
        caller.host = "10.9.8.7";
        caller.node = is_node;
        caller.protocol = base::SecurityProtocol::sasl_ssl; // Delegation token requests require SASL.
        remote_ = {caller.host, 1};
        listener_ = node::plaintext_listener;
        id_ = UINT64_MAX;
    }
    /// Yields std::nullopt if the connection was closed without a response.
    std::future<std::optional<base::Buffers>> response() { return response_.get_future(); }

private:
    void close(std::string_view) override {
        if (std::exchange(open_, false)) settle(std::nullopt);
    }
    void mute_for(base::Duration) override {}
    void send_response(std::uint64_t, base::Buffers&& response, bool) override {
        settle(std::move(response));
    }
    void settle(std::optional<base::Buffers> reply) {
        if (!std::exchange(settled_, true)) response_.set_value(std::move(reply));
    }

    std::promise<std::optional<base::Buffers>> response_;
    bool settled_ = false;
};

base::Buffer joined(const base::Buffers& parts) {
    std::vector<base::Byte> bytes;
    for (const base::Buffer& part : parts)
        bytes.insert(bytes.end(), part.bytes().begin(), part.bytes().end());
    return base::Buffer::of(std::move(bytes));
}

std::string expand_request_template(std::string_view text, std::int16_t version, const std::string& id) {
    std::string out(text);
    const std::pair<std::string, std::string> marks[] = {{"@v", std::to_string(version)}, {"@id", id}};
    for (const auto& [mark, value] : marks) {
        for (auto at = out.find(mark); at != std::string::npos; at = out.find(mark))
            out.replace(at, mark.size(), value);
    }
    return out;
}

bool implied_by(Op required, Op granted) {
    if (granted == required) return true;
    if (required == Op::describe)
        return granted == Op::read || granted == Op::write || granted == Op::delete_ || granted == Op::alter;
    return required == Op::describe_configs && granted == Op::alter_configs;
}

class AclCheckFixture : public NodeFixture {
public:
    AclCheckFixture()
        : NodeFixture(1, {{"allow.everyone.if.no.acl.found", "false"},
                          {"super.users", "User:ANONYMOUS"}, // The test's own TCP client.
                          {"min.insync.replicas", "1"},
                          {"offsets.topic.replication.factor", "1"},
                          {"transaction.state.log.replication.factor", "1"},
                          {"share.coordinator.state.topic.replication.factor", "1"},
                          {"share.coordinator.state.topic.min.isr", "1"},
                          {"share.coordinator.state.topic.num.partitions", "1"},
                          {"offsets.topic.num.partitions", "1"},
                          {"transaction.state.log.num.partitions", "1"}}) {}

    void prepare() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), access_timeout_ms);

        std::vector<std::string> names{"orders"};
        for (int version = 1; version <= 6; ++version) names.push_back(fmt::format("doomed-{}", version));

        for (const std::string& name : names) {
            client::NewTopic topic;
            topic.name = name;
            topic.partitions = topic.replication_factor = 1;

            const auto created = run(client().create_topic(topic));
            QVERIFY(created);
        }

        // Looking up both coordinator types creates their internal topics.
        for (const char* json : {R"({"key":"billing"})", R"({"key":"tx","keyType":1})"}) {
            const auto found = [&] {
                return call_broker(10, 3, json, "ANONYMOUS").find("\"errorCode\":0") != std::string::npos;
            };
            QTRY_VERIFY_WITH_TIMEOUT(found(), access_timeout_ms);
        }

        orders_ = on_loop([this] { return broker(1).image().topic(std::string_view("orders"))->id; }).text();
    }

    void allow(const std::string& principal, Op operation, const RequiredAcl& required,
               std::int16_t version) {
        add(principal, operation, required, version, wire::AclPermission::allow);
    }
    void deny(const std::string& principal, Op operation, const RequiredAcl& required, std::int16_t version) {
        add(principal, operation, required, version, wire::AclPermission::deny);
    }
    /// Creates the pending ACLs and waits until the broker has loaded them.
    void write_acls() {
        wire::CreateAclsResponse response;
        const auto called = call(1, acls_, response, 3);
        QVERIFY(called);
        for (const auto& result : response.results) QCOMPARE(result.error_code, std::int16_t{0});
        written_ += pending_acls_.size();
        acls_.creations.clear();
        pending_acls_.clear();
        const auto known = [this] { return broker(1).access().authorizer().size() >= written_; };
        QTRY_VERIFY_WITH_TIMEOUT(on_loop(known), access_timeout_ms);
    }

    /// Returns the response as JSON, or "closed" if the broker closed the connection.
    std::string call_broker(std::int16_t key, std::int16_t version, std::string_view json,
                            const std::string& principal, bool is_node = false) {
        return send_request(key, version, json, principal, is_node,
                            [this](net::Exchange exchange, base::Buffer frame) {
                                node::dispatch<broker::BrokerContext>(broker(1), broker::broker_apis(),
                                                                      std::move(exchange), std::move(frame));
                            });
    }
    std::string call_controller(std::int16_t key, std::int16_t version, std::string_view json,
                                const std::string& principal, bool is_node = false) {
        return send_request(key, version, json, principal, is_node,
                            [this](net::Exchange exchange, base::Buffer frame) {
                                node::dispatch(controller(), controller::controller_apis(),
                                               std::move(exchange), std::move(frame));
                            });
    }

private:
    void add(const std::string& principal, Op operation, const RequiredAcl& required, std::int16_t version,
             wire::AclPermission permission) {
        auto& acl = acls_.creations.emplace_back();
        acl.resource_type = static_cast<std::int8_t>(required.type);
        acl.resource_name = expand_request_template(required.name, version, {});
        acl.principal = "User:" + principal;
        acl.host = "*";
        acl.operation = static_cast<std::int8_t>(operation);
        acl.permission_type = static_cast<std::int8_t>(permission);

        pending_acls_.insert(fmt::format("{} {} {} {} {}", acl.resource_type, acl.resource_name, principal,
                                         acl.operation, acl.permission_type));
    }

    template <class Dispatch>
    std::string send_request(std::int16_t key, std::int16_t version, std::string_view json,
                             const std::string& principal, bool is_node, Dispatch dispatch) {
        const auto request = wire::make_request(key);
        const std::string error =
            support::fill_from_json(*request, version, expand_request_template(json, version, orders_));
        if (!error.empty()) return "no request: " + error;

        const auto connection = std::make_shared<FakeConnection>(principal, is_node);
        auto reply = connection->response();
        base::Buffer frame = joined(wire::encode_request(1, "test", *request, version));
        loop().run([&] { dispatch(net::Exchange(connection, 1), std::move(frame)); });

        const bool answered = reply.wait_for(access_timeout) == std::future_status::ready;
        on_loop([&] { return broker::Clients::record_close(*connection), true; }); // As a listener would.
        if (!answered) return "no answer";

        auto parts = reply.get();
        if (!parts) return "closed";

        const auto response = wire::make_response(key);
        const auto parsed = wire::parse_response(joined(*parts), response->info(), version);
        if (!parsed || !wire::decode(parsed->body, version, *response))
            return "an answer that cannot be read";
        return wire::to_json(*response, version);
    }

    std::string orders_;
    wire::CreateAclsRequest acls_;
    std::set<std::string> pending_acls_; ///< Distinct entries of `acls_`.
    std::size_t written_ = 0;
};

/// Returns the first authorization error in a response, or NONE.
ErrorCode authorization_error_in(const std::string& reply) {
    for (const ErrorCode code :
         {ErrorCode::transactional_id_authorization_failed, ErrorCode::group_authorization_failed,
          ErrorCode::cluster_authorization_failed, ErrorCode::topic_authorization_failed,
          ErrorCode::delegation_token_authorization_failed}) {
        for (const char* name : {"\"errorCode\":", "\"partitionErrorCode\":"}) {
            for (const char* end : {",", "}"}) {
                if (reply.find(name + std::to_string(static_cast<int>(code)) + end) != std::string::npos)
                    return code;
            }
        }
    }
    return ErrorCode::none;
}

/// Principal names for one row and version. Each principal has the ACLs of exactly one test case.
struct Principals {
    std::string row;
    std::string allowed() const { return row; }
    std::string without(std::size_t need) const { return fmt::format("{}-without-{}", row, need); }
    std::string denied(std::size_t need) const { return fmt::format("{}-denied-{}", row, need); }
};

void add_acls_for_row(AclCheckFixture& rig, const AccessRow& row, const Principals& principals,
                      std::int16_t version) {
    for (const RequiredAcl& need : row.required_acls)
        rig.allow(principals.allowed(), need.operation, need, version);

    for (std::size_t k = 0; k < row.required_acls.size(); ++k) {
        const RequiredAcl& missing = row.required_acls[k];
        for (const RequiredAcl& need : row.required_acls) {
            rig.allow(principals.denied(k), Op::all, need, version);
            if (&need != &missing) rig.allow(principals.without(k), need.operation, need, version);
        }

        rig.deny(principals.denied(k), missing.operation, missing, version);
        if (missing.alternative != Op::unknown)
            rig.deny(principals.denied(k), missing.alternative, missing, version);

        for (const Op other : wire::operations_on(missing.type)) {
            if (!implied_by(missing.operation, other) && other != missing.alternative)
                rig.allow(principals.without(k), other, missing, version);
        }
    }
}

/// `with_permission` is the result for a remote client that has the required ACLs.
template <class Ask>
void check_row(const AccessRow& row, const Principals& principals, std::int16_t version,
               ErrorCode with_permission, Ask send_request) {
    const auto send_as = [&](const std::string& principal, bool is_node = false) {
        const std::string reply = send_request(row.key, version, row.json, principal, is_node);
        const bool understood = !reply.starts_with("no ") && !reply.starts_with("an answer");
        if (!understood) qWarning("API %d version %d: %s", row.key, version, reply.c_str());
        return understood ? authorization_error_in(reply) : ErrorCode::unknown_server_error;
    };

    const auto expect = [&](const std::string& principal, ErrorCode expected, bool is_node = false) {
        const ErrorCode actual = send_as(principal, is_node);
        QVERIFY2(actual == expected,
                 fmt::format("API {} version {} for {} returned {} instead of {}", row.key, version,
                             principal, kafka::name(actual), kafka::name(expected))
                     .c_str());
    };

    for (std::size_t k = 0; k < row.required_acls.size(); ++k) {
        expect(principals.without(k), row.required_acls[k].denial_code);
        expect(principals.denied(k), row.required_acls[k].denial_code);
    }

    expect("no-acls", row.required_acls.empty() ? ErrorCode::none : row.required_acls.front().denial_code);
    expect(principals.allowed(), with_permission);
    expect("ANONYMOUS", with_permission);     // A super user.
    expect("no-acls", ErrorCode::none, true); // Connected as a cluster node.
}

template <class Apis>
void check_all_have_rows(const Apis& apis, const std::vector<AccessRow>& rows, bool forwardable_too) {
    for (const auto& api : apis) {
        if (api.forwardable && !forwardable_too) continue;

        const auto messages = wire::make_request(api.key)->info().versions;
        for (auto version = std::max(api.versions.min, messages.min); version <= api.versions.max;
             ++version) {
            const bool has = std::ranges::any_of(rows, [&](const AccessRow& row) {
                return row.key == api.key && row.versions.contain(version);
            });
            QVERIFY2(has,
                     fmt::format("API {} version {} has no row in access_rows.h", api.key, version).c_str());
        }
    }
}

} // namespace

class AccessTest : public QObject {
    Q_OBJECT
private slots:
    void every_api_version_has_an_access_row() {
        check_all_have_rows(broker::broker_apis(), broker_rows, true);
        check_all_have_rows(controller::controller_apis(), controller_rows(), false);
    }

    void each_request_is_authorized_only_with_the_required_acls() {
        AclCheckFixture rig;
        rig.prepare();

        const auto each = [](const std::vector<AccessRow>& rows, std::string_view prefix, const auto& act) {
            for (std::size_t i = 0; i < rows.size(); ++i) {
                for (auto v = rows[i].versions.min; v <= rows[i].versions.max; ++v)
                    act(rows[i], Principals{fmt::format("{}-{}-{}", prefix, i, v)}, v);
            }
        };
        const auto grant = [&](const AccessRow& row, const Principals& principals, std::int16_t version) {
            add_acls_for_row(rig, row, principals, version);
        };

        each(broker_rows, "b", grant);
        each(controller_rows(), "c", grant);
        rig.write_acls();

        each(broker_rows, "b", [&](const AccessRow& row, const Principals& principals, std::int16_t version) {
            check_row(row, principals, version, ErrorCode::none,
                      [&](auto&&... args) { return rig.call_broker(args...); });
        });

        each(controller_rows(), "c",
             [&](const AccessRow& row, const Principals& principals, std::int16_t version) {
                 // No ACL lets a stranger act as a node.
                 const bool is_for_nodes =
                     std::ranges::count(row.required_acls, Op::cluster_action, &RequiredAcl::operation) > 0;
                 check_row(row, principals, version,
                           is_for_nodes ? ErrorCode::cluster_authorization_failed : ErrorCode::none,
                           [&](auto&&... args) { return rig.call_controller(args...); });
             });
    }

    void an_oversized_token_request_is_not_forwarded() {
        AclCheckFixture rig;
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), access_timeout_ms);

        base::Buffers parts = wire::encode_request(1, "test", wire::CreateDelegationTokenRequest(), 3);
        parts.push_back(base::Buffer::of(std::vector<base::Byte>(wire::client_limits.max_expanded_bytes)));

        const auto connection = std::make_shared<FakeConnection>("mallory", false);
        QVERIFY(rig.on_loop([&] {
            node::dispatch<broker::BrokerContext>(rig.broker(1), broker::broker_apis(),
                                                  net::Exchange(connection, 0), joined(parts));
            return !connection->open();
        }));
    }

    void topic_existence_is_hidden_from_unauthorized_principals() {
        AclCheckFixture rig;
        rig.prepare();

        const std::pair<std::int16_t, std::string> requests[] = {
            {0, R"({"acks":-1,"topicData":[{"name":"NAME","partitionData":[{"index":0}]}]})"},
            {1, R"({"topics":[{"topic":"NAME","partitions":[{"partition":0}]}]})"},
            {2, R"({"replicaId":-1,"topics":[{"name":"NAME","partitions":[{"partitionIndex":0}]}]})"},
            {3, R"({"topics":[{"name":"NAME"}]})"},
            {20, R"({"topicNames":["NAME"]})"},
            {21, R"({"topics":[{"name":"NAME","partitions":[{"partitionIndex":0}]}]})"},
            {23, R"({"topics":[{"topic":"NAME","partitions":[{"partition":0}]}]})"},
            {32, R"({"resources":[{"resourceType":2,"resourceName":"NAME"}]})"},
            {37, R"({"topics":[{"name":"NAME","count":2}]})"},
            {61, R"({"topics":[{"name":"NAME","partitionIndexes":[0]}]})"},
            {75, R"({"topics":[{"name":"NAME"}]})"},
        };

        for (const auto& [key, json] : requests) {
            const auto response_for = [&, key = key](std::string text, const std::string& name) {
                text.replace(text.find("NAME"), 4, name);

                const std::int16_t version = node::find_api(broker::broker_apis(), key)->versions.min;
                const std::int16_t min_version = wire::make_request(key)->info().versions.min;
                std::string reply = rig.call_broker(key, std::max(version, min_version), text, "no-acls");

                for (auto at = reply.find(name); at != std::string::npos; at = reply.find(name))
                    reply.replace(at, name.size(), "NAME");
                return reply;
            };

            QCOMPARE(response_for(json, "orders"), response_for(json, "nothing"));
        }

        const std::string all = rig.call_broker(3, 12, R"({"topics":null})", "no-acls");
        VERIFY_CONTAINS(all, "\"topics\":[]");
    }

    void listings_and_authorized_operations_reflect_the_acls() {
        AclCheckFixture rig;
        rig.prepare();
        rig.allow("reader", Op::read, topic(Op::read), 0);
        rig.allow("reader", Op::describe, cluster(Op::describe), 0);
        rig.write_acls();

        const char* const everything = R"({"topics":null,"includeTopicAuthorizedOperations":true,)"
                                       R"("includeClusterAuthorizedOperations":true})";
        const std::string all = rig.call_broker(3, 10, everything, "reader");
        VERIFY_CONTAINS(all, "\"orders\"");
        VERIFY_NOT_CONTAINS(all, "doomed");
        VERIFY_CONTAINS(all, "\"topicAuthorizedOperations\":264"); // READ and DESCRIBE.
        VERIFY_CONTAINS(all, "\"clusterAuthorizedOperations\":256");

        const char* const bits = R"({"includeClusterAuthorizedOperations":true})";
        const std::string response = rig.call_broker(60, 0, bits, "no-acls");
        VERIFY_CONTAINS(response, "\"clusterAuthorizedOperations\":0");

        const std::string log_dirs = rig.call_broker(35, 1, "{}", "no-acls");
        VERIFY_CONTAINS(log_dirs, "\"results\":[]");
    }
};

RIPARIUM_TEST(AccessTest)
#include "access_test.moc"
