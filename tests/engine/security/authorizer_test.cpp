// ACL evaluation follows the rules of Kafka's StandardAuthorizer, and the index agrees with a linear scan.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "kafka/security/authorizer.h"
#include "support/test_program.h"

#include <cstdio>
#include <random>
#endif

using namespace security;

namespace {

using Op = AclOperation;

base::Caller caller_named(const std::string& name, const std::string& host = "10.0.0.1") {
    base::Caller caller;
    caller.principal.name = name;
    caller.host = host;
    return caller;
}

class Acls : public Authorizer {
public:
    explicit Acls(bool open = true, std::string_view super_users = {})
        : Authorizer({parse_super_users(super_users), open}) {}

    base::Uuid add(AclPermission permission, const std::string& user, Op operation, const std::string& topic,
                   PatternType pattern = PatternType::literal, const std::string& host = "*") {
        Acl acl;
        acl.permission = permission;
        acl.principal = "User:" + user;
        acl.operation = operation;
        acl.name = topic;
        acl.pattern = pattern;
        acl.host = host;

        const base::Uuid id = base::Uuid::random(rng_);
        put(id, acl);
        return id;
    }
    base::Uuid allow(const std::string& user, Op operation, const std::string& topic,
                     PatternType pattern = PatternType::literal, const std::string& host = "*") {
        return add(AclPermission::allow, user, operation, topic, pattern, host);
    }
    base::Uuid deny(const std::string& user, Op operation, const std::string& topic,
                    PatternType pattern = PatternType::literal, const std::string& host = "*") {
        return add(AclPermission::deny, user, operation, topic, pattern, host);
    }
    bool allows(const std::string& user, Op operation, const std::string& topic,
                const std::string& host = "10.0.0.1") const {
        return decide(caller_named(user, host), operation, ResourceType::topic, topic).allowed;
    }

private:
    base::Rng rng_{7};
};

/// A reference implementation that scans the whole ACL list.
bool decided_by_scan(const std::vector<Acl>& acls, bool open, const base::Caller& caller, Op operation,
                     const std::string& topic) {
    bool any = false, allowed = false;
    for (const Acl& acl : acls) {
        const bool covers = acl.pattern == PatternType::prefixed ? topic.starts_with(acl.name)
                                                                 : acl.name == topic || acl.name == "*";
        if (!covers) continue;

        any = true;
        if (acl.principal != caller.principal.text() && acl.principal != "User:*") continue;
        if (acl.host != "*" && acl.host != caller.host) continue;

        const bool same = acl.operation == operation || acl.operation == Op::all;
        if (acl.permission == AclPermission::deny && same) return false;
        const bool describes =
            operation == Op::describe && (acl.operation == Op::read || acl.operation == Op::write);
        if (acl.permission == AclPermission::allow && (same || describes)) allowed = true;
    }

    return allowed || (!any && open);
}

} // namespace

class AuthorizerTest : public QObject {
    Q_OBJECT

private slots:
    void without_acls_the_configured_default_decides() {
        QVERIFY(Acls(true).open());
        QVERIFY(Acls(true).allows("bob", Op::write, "orders"));
        QVERIFY(!Acls(false).open());
        QVERIFY(!Acls(false).allows("bob", Op::write, "orders"));
    }

    void a_resource_with_an_acl_denies_all_other_principals() {
        Acls acls;
        const auto id = acls.allow("bob", Op::write, "orders");
        QVERIFY(!acls.open());
        QVERIFY(acls.allows("bob", Op::write, "orders"));
        QVERIFY(!acls.allows("eve", Op::write, "orders"));
        QVERIFY(!acls.allows("bob", Op::read, "orders"));
        QVERIFY(acls.allows("eve", Op::write, "payments"));

        acls.remove(id);
        QVERIFY(acls.open());
        QVERIFY(acls.allows("eve", Op::write, "orders"));
    }

    void deny_overrides_allow_for_every_pattern_type() {
        Acls acls;
        acls.allow("bob", Op::all, "orders");
        acls.allow("*", Op::all, "*");

        const std::pair<const char*, PatternType> places[] = {
            {"orders", PatternType::literal}, {"ord", PatternType::prefixed}, {"*", PatternType::literal}};
        for (const auto& [name, pattern] : places) {
            const auto id = acls.deny("bob", Op::write, name, pattern);
            const Verdict verdict =
                acls.decide(caller_named("bob"), Op::write, ResourceType::topic, "orders");
            QVERIFY(!verdict.allowed);
            QCOMPARE(verdict.reason, DecisionReason::acl);
            QCOMPARE(verdict.acl->name, std::string(name));
            QVERIFY(acls.allows("bob", Op::read, "orders"));
            acls.remove(id);
        }

        QVERIFY(acls.allows("bob", Op::write, "orders"));
        acls.deny("*", Op::write, "orders");
        QVERIFY(!acls.allows("bob", Op::write, "orders"));
    }

    void a_prefixed_acl_matches_by_prefix_and_a_literal_acl_exactly() {
        Acls acls(false);
        acls.allow("bob", Op::read, "team-", PatternType::prefixed);
        acls.allow("eve", Op::read, "team-");
        QVERIFY(acls.allows("bob", Op::read, "team-"));
        QVERIFY(acls.allows("bob", Op::read, "team-orders"));
        QVERIFY(!acls.allows("bob", Op::read, "team"));
        QVERIFY(acls.allows("eve", Op::read, "team-"));
        QVERIFY(!acls.allows("eve", Op::read, "team-orders"));
    }

    void allowed_operations_imply_describe_but_denied_ones_do_not_deny_it() {
        for (const Op operation : {Op::read, Op::write, Op::delete_, Op::alter, Op::all}) {
            Acls acls(false);
            acls.allow("bob", operation, "orders");
            QVERIFY(acls.allows("bob", Op::describe, "orders"));

            acls.deny("bob", Op::read, "orders");
            QVERIFY(acls.allows("bob", Op::describe, "orders"));
        }

        Acls acls(false);
        acls.allow("bob", Op::create, "orders");
        QVERIFY(!acls.allows("bob", Op::describe, "orders"));

        acls.allow("bob", Op::alter_configs, "orders");
        QVERIFY(acls.allows("bob", Op::describe_configs, "orders"));
        QVERIFY(!acls.allows("bob", Op::describe, "orders"));
    }

    void an_acl_for_one_host_does_not_apply_to_other_hosts() {
        Acls acls(false);
        acls.allow("bob", Op::read, "orders", PatternType::literal, "10.0.0.1");
        QVERIFY(acls.allows("bob", Op::read, "orders", "10.0.0.1"));
        QVERIFY(!acls.allows("bob", Op::read, "orders", "10.0.0.11"));
        acls.allow("eve", Op::read, "orders");
        acls.deny("eve", Op::read, "orders", PatternType::literal, "10.0.0.2");
        QVERIFY(acls.allows("eve", Op::read, "orders", "10.0.0.1"));
        QVERIFY(!acls.allows("eve", Op::read, "orders", "10.0.0.2"));
    }

    void super_users_and_nodes_bypass_deny_acls() {
        Acls acls(false, "User:admin; User:CN=ops,O=Acme ;");
        acls.deny("*", Op::all, "*");
        QVERIFY(acls.allows("admin", Op::write, "orders"));
        QVERIFY(acls.allows("CN=ops,O=Acme", Op::write, "orders"));
        QVERIFY(!acls.allows("CN=ops", Op::write, "orders"));
        base::Caller node = caller_named("ANONYMOUS");
        node.node = true;
        QCOMPARE(acls.decide(node, Op::write, ResourceType::topic, "orders").reason, DecisionReason::node);
    }

    void acls_apply_only_to_their_resource_type() {
        Acls acls(false);
        acls.allow("bob", Op::all, "*");
        QVERIFY(!acls.decide(caller_named("bob"), Op::read, ResourceType::group, "orders").allowed);
    }

    void a_resource_type_is_allowed_unless_every_allow_is_overridden_by_a_deny() {
        const auto allows_some_topic = [](const Acls& acls) {
            return acls.allows_any_resource(caller_named("bob"), Op::write, ResourceType::topic);
        };

        Acls acls(false);
        QVERIFY(!allows_some_topic(acls));
        acls.allow("bob", Op::read, "orders");
        QVERIFY(!allows_some_topic(acls));

        acls.allow("bob", Op::write, "orders");
        QVERIFY(allows_some_topic(acls));

        const auto other = acls.deny("bob", Op::write, "orders-old");
        QVERIFY(allows_some_topic(acls));
        acls.remove(other);

        const auto same = acls.deny("bob", Op::write, "orders");
        QVERIFY(!allows_some_topic(acls));
        acls.allow("*", Op::all, "orders", PatternType::prefixed);
        QVERIFY(allows_some_topic(acls)); // For example "orders-new".

        acls.remove(same);
        acls.deny("bob", Op::write, "ord", PatternType::prefixed);
        QVERIFY(!allows_some_topic(acls));
    }

    void the_authorized_operations_bitmask_lists_the_allowed_operations() {
        constexpr std::int32_t every = 3576;
        QCOMPARE(Acls(true).operations(caller_named("bob"), ResourceType::topic, "orders"), every);
        Acls acls(false);
        acls.allow("bob", Op::read, "orders");
        QCOMPARE(acls.operations(caller_named("bob"), ResourceType::topic, "orders"), 1 << 3 | 1 << 8);
        QCOMPARE(acls.operations(caller_named("eve"), ResourceType::topic, "orders"), 0);
    }

    void the_index_agrees_with_a_linear_scan() {
        const auto seed = std::random_device()();
        std::printf("seed %u\n", seed);
        base::Rng rng(seed);

        const auto one_of = [&rng](const auto& list) { return list[rng.below(std::size(list))]; };
        const char* const names[] = {"*", "a", "ab", "abc", "b", "ba"};
        const char* const users[] = {"*", "bob", "eve"};
        const char* const hosts[] = {"*", "10.0.0.1", "10.0.0.2"};
        const Op operations[] = {Op::all, Op::read, Op::write, Op::describe};

        Acls authorizer(false);
        std::vector<std::pair<base::Uuid, Acl>> kept;

        for (int step = 0; step < 3000; ++step) {
            if (!kept.empty() && rng.below(2) == 0) {
                const std::size_t at = rng.below(kept.size());
                authorizer.remove(kept[at].first);
                kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(at));
            } else {
                Acl acl;
                acl.name = one_of(names);
                acl.pattern = rng.below(2) == 0 ? PatternType::prefixed : PatternType::literal;
                acl.principal = std::string("User:") + one_of(users);
                acl.host = one_of(hosts);
                acl.operation = one_of(operations);
                acl.permission = rng.below(4) == 0 ? AclPermission::deny : AclPermission::allow;
                kept.emplace_back(base::Uuid::random(rng), acl);
                authorizer.put(kept.back().first, acl);
            }

            std::vector<Acl> all;
            for (const auto& [id, acl] : kept) all.push_back(acl);
            const base::Caller caller = caller_named(users[1 + rng.below(2)], hosts[1 + rng.below(2)]);
            const Op operation = operations[1 + rng.below(3)];
            const std::string topic = names[1 + rng.below(5)];

            QCOMPARE(authorizer.decide(caller, operation, ResourceType::topic, topic).allowed,
                     decided_by_scan(all, false, caller, operation, topic));
        }
    }

    void access_to_a_resource_type_depends_on_host_operation_and_wildcard_denies() {
        Acls acls(false, "User:admin");
        const auto may = [&](const char* user, Op operation, const char* host = "10.0.0.1") {
            return acls.allows_any_resource(caller_named(user, host), operation, ResourceType::topic);
        };

        acls.allow("alice", Op::write, "orders", PatternType::prefixed, "10.0.0.1");
        acls.allow("bob", Op::all, "audit");
        acls.deny("*", Op::write, "orders");

        QVERIFY(may("alice", Op::write));
        QVERIFY(may("bob", Op::write));
        QVERIFY(may("admin", Op::write));
        QVERIFY(!may("alice", Op::read));
        QVERIFY(!may("alice", Op::write, "10.0.0.2"));

        acls.deny("alice", Op::all, "*");
        QVERIFY(!may("alice", Op::write));
        VERIFY_EMPTY(parse_super_users("; ;"));
    }

    void alter_configs_implies_only_describe_configs() {
        Acls acls;
        acls.allow("alice", Op::alter_configs, "orders");
        for (const Op operation : {Op::describe_configs, Op::read, Op::write, Op::alter})
            QCOMPARE(acls.allows("alice", operation, "orders"), operation == Op::describe_configs);
    }
};

RIPARIUM_TEST(AuthorizerTest)
#include "authorizer_test.moc"
