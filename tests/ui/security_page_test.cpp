// The Security page: listeners, authentication and authorization.

#include "context.h"

#include "analysis/text/denial_text.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/core/bridge/health.h"
#include "ui/core/editors/copy_field.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/poller.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/home/connect_dialog.h"
#include "ui/features/security/access_matrix.h"
#include "ui/features/security/access_test.h"
#include "ui/features/security/acls_tab.h"
#include "ui/features/security/allow_dialog.h"
#include "ui/features/security/certificates_tab.h"
#include "ui/features/security/denied_requests_tab.h"
#include "ui/features/security/keys_tab.h"
#include "ui/features/security/listeners_tab.h"
#include "ui/features/security/network_tab.h"
#include "ui/features/security/password.h"
#include "ui/features/security/security_page.h"
#include "ui/features/security/user_dialog.h"
#include "ui/features/security/users_tab.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace {

const api::ResourcePattern orders{api::ResourceKind::topic, "orders", api::PatternKind::literal};

/// A cluster with either all capabilities or none.
struct SecurityPageFixture : rig::Context {
    explicit SecurityPageFixture(bool able = true) {
        session->next.cluster = rig::runningCluster();
        session->next.cluster->security.can = {able, able, able, able, able, able, able};
        drain();
    }
    /// Sets what the next drain() returns.
    api::SecurityRow& next() {
        session->next.cluster = cluster->bridge().cluster();
        return session->next.cluster->security;
    }
    void setPlan(const api::ListenerPlan& plan) {
        next().plan = plan;
        drain();
    }
};

template <class Widget>
Widget* named(const QWidget& in, const QString& name) {
    for (auto* it : in.findChildren<Widget*>())
        if (it->accessibleName() == name || it->objectName() == name) return it;
    return nullptr;
}

bool showsText(const QWidget& in, const QString& words) {
    for (const QLabel* label : in.findChildren<QLabel*>())
        if (!label->isHidden() && label->text().contains(words)) return true;
    return false;
}

api::AccessRefused refusal(api::RefusalCause cause) {
    api::AccessRefused it;
    it.cause = cause;
    it.broker = 1;
    it.host = "127.0.0.1";
    it.principal = "User:alice";
    it.detail = "PLAIN";
    it.operation = api::Operation::write;
    it.resource = orders;
    return it;
}

} // namespace

class SecurityPageTest : public QObject {
    Q_OBJECT
private slots:
    void unsupported_actions_are_disabled_with_a_reason() {
        SecurityPageFixture rig(false);
        ui::SecurityPage page(*rig.cluster);
        page.show();

        const auto* tabs = page.findChild<QTabWidget*>();
        for (const char* name : {"addUser", "issueCertificate", "allowAccess", "applyListeners",
                                 "addNetworkRule", "nextKeyStep", "importAuthority"}) {
            const auto* button = named<QPushButton>(page, QLatin1StringView(name));
            QVERIFY2(!button->isEnabled() && !button->toolTip().isEmpty(), name);
        }

        QVERIFY(!named<QCheckBox>(page, u"listener.2"_s)->isEnabled());
        VERIFY_EMPTY(rig.session->submitted);
        QCOMPARE(tabs->count(), 8);
    }
    void the_access_tab_shows_unknown_and_then_a_bypass() {
        SecurityPageFixture rig;
        const ui::SecurityPage page(*rig.cluster);
        const auto* tab = named<QWidget>(page, u"access"_s);
        QVERIFY(showsText(*tab, u"Access is unknown"_s));

        api::SecurityRow& row = rig.next();
        row.plan.scram = true;
        row.access.emplace().listeners = {{api::ListenerKind::plaintext}, {api::ListenerKind::scram}};
        rig.drain();
        QCOMPARE(tab->findChild<ui::TableCard*>()->count(), 2);
        QVERIFY(showsText(*tab, u"bypassed through plaintext"_s));
    }
    void enabling_scram_also_enables_what_msk_requires() {
        SecurityPageFixture rig;
        ui::ListenersTab tab(*rig.cluster);
        tab.show();

        auto* apply = named<QPushButton>(tab, u"applyListeners"_s);
        QVERIFY(!apply->isEnabled());

        named<QCheckBox>(tab, u"listener.2"_s)->click();
        QVERIFY(!apply->isEnabled());
        QVERIFY(showsText(tab, ui::ruleText(api::ListenerRule::login_needs_in_cluster_tls)));

        named<QPushButton>(tab, u"asMskHasIt"_s)->click();
        QVERIFY(apply->isEnabled());
        QVERIFY(showsText(tab, u"MSK supports these settings"_s)); // MSK allows plaintext and SCRAM together.

        named<QCheckBox>(tab, u"listener.0"_s)->click();
        QVERIFY(showsText(tab, u"will be disconnected"_s));

        apply->click();
        const auto sent = rig.sent<api::SwitchListeners>();
        QCOMPARE(sent.size(), std::size_t{1});

        const api::ListenerPlan wanted = sent[0].second.plan;
        QVERIFY(wanted.scram);
        QVERIFY(wanted.in_cluster_tls);
        QVERIFY(!wanted.plaintext);
        QVERIFY(!apply->isEnabled());

        rig.setPlan(wanted);
        rig.answer(sent[0].first, api::Done{});
        rig::button(tab, u"Revert"_s)->click();
        QCOMPARE(rig.sent<api::SwitchListeners>()[1].second.plan, api::ListenerPlan{});
    }
    void each_listener_shows_whether_it_listens_or_is_about_to_change() {
        SecurityPageFixture rig;
        rig.next().listeners = {{api::ListenerKind::plaintext, 9092, "127.10.1.1:9092"},
                                {api::ListenerKind::tls, 9094, "127.10.1.1:9094"}};
        rig.drain();
        ui::ListenersTab tab(*rig.cluster);

        const auto state = [&](int kind) {
            return named<QLabel>(tab, u"listenerState.%1"_s.arg(kind))->text();
        };
        QCOMPARE((QStringList{state(0), state(1), state(2)}),
                 (QStringList{u"Listening"_s, u"Still listening"_s, u"Off"_s}));

        named<QCheckBox>(tab, u"listener.2"_s)->click();
        QCOMPARE(state(2), u"On after Apply"_s);
    }
    void a_scram_listener_without_an_address_does_not_show_the_plaintext_port() {
        SecurityPageFixture rig;
        rig.next().plan.scram = true;
        rig.session->next.cluster->bootstrap = "127.10.1.1:9092";
        rig.drain();
        ui::ConnectDialog dialog(*rig.cluster, {api::ListenerKind::scram, u"alice"_s, {}});
        for (const auto* field : dialog.findChildren<ui::CopyField*>())
            VERIFY_NOT_CONTAINS(field->text(), u"9092");
    }
    void a_user_with_access_to_one_topic_is_added_in_five_clicks_from_the_overview() {
        support::WindowFixture f;
        f.openRunning();
        f.session().secure();
        support::settle(f);

        int clicks = 0;
        const auto click = [&](QWidget* widget, const QRect& part = {}) {
            QVERIFY(widget);
            QVERIFY(widget->isVisible());
            QVERIFY(widget->isEnabled());

            QTest::mouseClick(widget, Qt::LeftButton, {}, part.isNull() ? QPoint() : part.center());
            ++clicks;
            support::settle(f);
        };

        auto* sidebar = f.find<QTreeWidget>("clusterPages");
        click(sidebar->viewport(),
              sidebar->visualItemRect(sidebar->findItems(u"Security"_s, Qt::MatchRecursive).at(0)));
        QTabBar* tabs = f.window().findChild<ui::SecurityPage*>()->findChild<QTabWidget*>()->tabBar();
        click(tabs, tabs->tabRect(2));
        click(f.find<QPushButton>("addUser"));

        auto* dialog = f.window().findChild<ui::UserDialog*>();
        QVERIFY(QTest::qWaitForWindowActive(dialog));
        support::settle(f);

        QTest::keyClicks(dialog->focusWidget(), u"carol"_s);
        click(named<QComboBox>(*dialog, u"Access to topic"_s)->lineEdit());
        QTest::keyClicks(dialog->focusWidget(), u"payments"_s);
        QVERIFY(showsText(*dialog, u"There is no ACL for topic payments"_s));

        click(dialog->submitButton());
        QCOMPARE_LE(clicks, 5);
        QTRY_VERIFY((support::settle(f), showsText(f.window(), u"carol can log in now"_s)));

        QStringList added;
        for (const api::Command& command : f.session().commands()) {
            if (const auto* it = command.get_if<api::AddAcls>())
                for (const api::Acl& acl : it->acls) added << ui::translated(api::acl_sentence(acl));
        }
        QCOMPARE(added.join(u'|'), u"carol may write to topic payments|carol may describe topic payments|"
                                   u"carol may read topic payments|carol may read as group carol"_s);
    }
    void users_are_listed_with_their_rights_and_denials_come_first() {
        SecurityPageFixture rig;
        api::SecurityRow& security = rig.next();
        security.admins = {"User:root"};
        security.open_without_acl = false;
        rig.drain();

        ui::UsersTab tab(*rig.cluster);
        tab.show();
        const auto table = [&] { return QString::fromUtf8(tab.findChild<ui::DataTable*>()->csv()); };
        rig.answer(rig.sent<api::DescribeUsers>().at(0).first,
                   api::UsersResponse{{{"alice", {}}, {"root", {}}}});
        VERIFY_CONTAINS(table(), u"—");

        rig.answer(rig.sent<api::DescribeAcls>().at(0).first,
                   api::AclsResponse{{{orders, "User:alice"},
                                      {orders, "User:bob", "*", api::Operation::alter},
                                      {orders, "User:*", "10.0.0.7", api::Operation::write, false}}});
        VERIFY_CONTAINS(table(), u"denied on topic orders: write from 10.0.0.7 · topic orders: read\r");
        VERIFY_CONTAINS(table(), u"super user");
    }
    void without_an_authorizer_every_user_has_all_rights() {
        SecurityPageFixture rig;
        ui::UsersTab tab(*rig.cluster);
        tab.show();

        rig.answer(rig.sent<api::DescribeUsers>().at(0).first, api::UsersResponse{{{"alice", {}}}});
        rig.answer(rig.sent<api::DescribeAcls>().at(0).first,
                   api::Failed{kafka::ErrorCode::security_disabled, "No Authorizer is configured."});
        VERIFY_CONTAINS(tab.findChild<ui::DataTable*>()->csv(), "all operations");
    }
    void a_user_whose_acls_are_refused_is_reported_as_added() {
        SecurityPageFixture rig;
        ui::UserDialog dialog(*rig.cluster, {}, u"alice"_s);
        rig.answer(rig.sent<api::DescribeUsers>().at(0).first, api::UsersResponse{});
        dialog.show();

        named<QComboBox>(dialog, u"Access to topic"_s)->setEditText(u"orders"_s);
        named<QComboBox>(dialog, u"Role"_s)->setCurrentIndex(1);
        dialog.submit();

        rig.answer(rig.sent<api::SetUser>().at(0).first, api::Done{});
        const auto [request, command] = rig.sent<api::AddAcls>().at(0);
        QCOMPARE(command.acls, ui::aclsFor({ui::ClientRole::produce, "User:alice", "orders"}));

        rig.answer(request, api::Failed{});
        QVERIFY(dialog.isVisible());
        QVERIFY(showsText(dialog, u"The user was added, but not its ACLs"_s));
    }
    void without_msk_rules_any_settings_with_a_listener_are_allowed() {
        SecurityPageFixture rig;
        ui::ListenersTab tab(*rig.cluster);
        tab.show();
        auto* rules = named<QCheckBox>(tab, u"onlyAsMsk"_s);
        rules->setChecked(false);

        auto* apply = named<QPushButton>(tab, u"applyListeners"_s);
        named<QCheckBox>(tab, u"listener.0"_s)->click();
        QVERIFY(!apply->isEnabled());
        QCOMPARE(apply->toolTip(), ui::ruleText(api::ListenerRule::nothing_open));

        named<QCheckBox>(tab, u"listener.3"_s)->click();
        QVERIFY(apply->isEnabled());

        rules->setChecked(true);
        QVERIFY(!apply->isEnabled());
    }
    void public_access_requires_authentication() {
        SecurityPageFixture rig;
        ui::ListenersTab tab(*rig.cluster);
        tab.show();

        QTest::keyClick(named<QComboBox>(tab, u"reach"_s), Qt::Key_End);
        auto* apply = named<QPushButton>(tab, u"applyListeners"_s);
        QCOMPARE(apply->toolTip(), ui::ruleText(api::ListenerRule::network_needs_authentication));
        QVERIFY(showsText(tab, u"can try passwords"_s));

        named<QPushButton>(tab, u"asMskHasIt"_s)->click();
        QVERIFY(showsText(tab, ui::ruleText(api::ListenerRule::public_access_needs_deny_by_default)));
        QVERIFY(!apply->isEnabled());

        rig.next().open_without_acl = false;
        rig.drain();
        apply->click();
        QVERIFY(rig.sent<api::SwitchListeners>().at(0).second.plan.is_public(api::ListenerKind::scram));
    }
    void a_cluster_in_a_container_is_not_called_local() {
        SecurityPageFixture rig;
        rig.next().listeners.emplace_back().public_bootstrap = "localhost:10201";
        rig.drain();
        ui::ListenersTab tab(*rig.cluster);
        tab.show();
        QVERIFY(showsText(tab, u"published ports"_s));
        QVERIFY(!showsText(tab, u"cannot connect to 127.x"_s));
    }
    void the_network_tab_lists_the_rules_of_security_groups() {
        SecurityPageFixture rig;
        api::SecurityRow& row = rig.next();
        row.security_groups = {"sg-1"};
        row.ingress_rules = {"sg-2:9098"};
        rig.drain();

        ui::NetworkTab tab(*rig.cluster);
        tab.show();
        QVERIFY(showsText(tab, u"sg-2:9098"_s));
        QVERIFY(!showsText(tab, u"All addresses can connect"_s));
    }
    void a_network_rule_is_appended_and_a_typo_is_reported_in_the_dialog() {
        SecurityPageFixture rig;
        rig.next().network_rules = std::vector<api::NetworkRuleRow>{{"127.0.0.1", 3}};
        rig.drain();
        ui::NetworkTab tab(*rig.cluster);
        tab.show();

        tab.add(u"127.1.0.0/33"_s);
        auto* dialog = tab.findChild<QDialog*>();
        named<QLineEdit>(*dialog, u"Ports"_s)->setText(u"9096"_s);
        rig::button(*dialog, u"Add rule"_s)->click();

        const auto [request_id, command] = rig.sent<api::SetNetworkRules>().at(0);
        QCOMPARE(*command.rules, std::vector<std::string>({"127.0.0.1", "127.1.0.0/33:9096"}));

        rig.answer(request_id, api::Failed{kafka::ErrorCode::invalid_request, "33 is too many bits"});
        QVERIFY(dialog->isVisible());
        QVERIFY(showsText(*dialog, u"too many bits"_s));
    }
    void nothing_is_encrypted_before_the_keyring_has_the_master_key() {
        SecurityPageFixture rig;
        QString kept, failure = u"locked"_s;
        rig.cluster->setKeyring({{}, [&](const QString&, const QString& secret, QObject*, const auto& done) {
                                     done(kept = secret, failure);
                                 }});

        ui::KeysTab tab(*rig.cluster);
        tab.show();

        const auto encrypt = [&] {
            named<QPushButton>(tab, u"nextKeyStep"_s)->click();
            rig::button(*tab.findChildren<QDialog*>().last(), u"Encrypt"_s)->click();
        };

        encrypt();
        VERIFY_EMPTY(rig.session->submitted);
        QVERIFY(showsText(tab, u"Nothing was encrypted"_s));

        failure.clear();
        encrypt();
        rig.answer(rig.sent<api::StopCluster>().at(0).first, api::Done{});
        const auto [request_id, key] = rig.sent<api::UseMasterKey>().at(0);
        QCOMPARE(kept.size(), 64);
        QCOMPARE(key.secret, kept.toStdString());

        rig.answer(request_id, api::Done{});
        QCOMPARE(rig.sent<api::StartCluster>().size(), std::size_t{1});
    }
    void a_locked_cluster_starts_once_the_keyring_returns_the_right_key() {
        SecurityPageFixture rig;
        rig.next().at_rest = api::AtRestRow{{{}, "entry"}, {}};
        rig.cluster->setKeyring(
            {[](const QString& entry, QObject*, const auto& done) { done(u"of "_s + entry, QString()); },
             {}});
        QSignalSpy locked(rig.cluster.get(), &ui::ClusterContext::unlockFailed);

        rig.cluster->start();
        QCOMPARE(rig.sent<api::UseMasterKey>().at(0).second.secret, std::string("of entry"));
        rig.answer(rig.sent<api::UseMasterKey>().at(0).first, api::Failed{});
        QCOMPARE(locked.size(), 1);
        VERIFY_EMPTY(rig.sent<api::StartCluster>());

        rig.cluster->start();
        rig.answer(rig.sent<api::UseMasterKey>().at(1).first, api::Done{});
        QCOMPARE(rig.sent<api::StartCluster>().size(), std::size_t{1});
    }
    void a_list_is_marked_stale_while_the_brokers_do_not_respond() {
        SecurityPageFixture rig;
        ui::UsersTab tab(*rig.cluster);
        tab.setVisible(true);

        const auto isOldAfter = [&](const api::ResponseBody& answer) {
            tab.findChild<ui::Poller*>()->poll();
            rig.answer(rig.sent<api::DescribeUsers>().back().first, answer);
            return std::ranges::any_of(tab.findChildren<QLabel*>(), [](const QLabel* it) {
                return it->isVisible() && it->text().contains(u"This data is from");
            });
        };

        QVERIFY(!isOldAfter(api::UsersResponse{}));
        QVERIFY(isOldAfter(api::Failed{}));
        QVERIFY(!isOldAfter(api::UsersResponse{}));
    }
    void no_user_is_added_while_the_existing_users_are_unknown() {
        SecurityPageFixture rig;
        ui::UserDialog dialog(*rig.cluster, {}, u"alice"_s);
        dialog.show();
        named<QComboBox>(dialog, u"Access to topic"_s)->setEditText(u"orders"_s);

        dialog.submit();
        QCOMPARE(rig.sent<api::SetUser>().size(), std::size_t{0});

        rig.answer(rig.sent<api::DescribeUsers>().at(0).first, api::Failed{});
        dialog.submit();
        QCOMPARE(rig.sent<api::SetUser>().size(), std::size_t{0});
        QVERIFY(showsText(dialog, u"Cannot check whether the user exists"_s));
    }
    void adding_a_user_does_not_replace_an_existing_password() {
        SecurityPageFixture rig;
        ui::UserDialog dialog(*rig.cluster, {}, u"alice"_s);
        dialog.show();
        rig.answer(rig.sent<api::DescribeUsers>().at(0).first, api::UsersResponse{{{"alice", {}}}});
        QVERIFY(!rig::button(dialog, u"Add user"_s)->isEnabled());
        QVERIFY(showsText(dialog, u"already"_s));
    }
    void a_topic_with_concurrently_added_acls_is_not_shown_as_unrestricted() {
        SecurityPageFixture rig;
        ui::AllowDialog dialog(*rig.cluster, {}, {});
        dialog.propose({orders, "User:bob"});
        dialog.show();
        QVERIFY(showsText(dialog, u"There is no ACL"_s));
        rig.answer(rig.sent<api::DescribeAcls>().at(0).first, api::AclsResponse{{{orders, "User:alice"}}});
        QVERIFY(!showsText(dialog, u"There is no ACL"_s));
    }
    void the_first_acl_of_a_topic_names_the_running_clients_that_it_locks_out() {
        SecurityPageFixture rig;
        ui::Health::of(rig.cluster->bridge()).pollClients();

        const auto client = [](const char* id, const char* principal) {
            return api::Client{.name = {.id = id, .principal = principal}, .connections = 1};
        };
        rig.answer(rig.sent<api::DescribeClients>().at(0).first,
                   api::ClientsResponse{{client("shop", "User:alice"), client("billing", "User:bob"),
                                         client("tracker", "User:alice")}});

        ui::AllowDialog dialog(*rig.cluster, {}, {});
        dialog.propose({orders, "User:bob"});
        dialog.show();

        rig.answer(rig.sent<api::DescribeTraffic>().at(0).first,
                   api::TrafficResponse{{{"shop", "orders"}, {"billing", "orders"}, {"tracker", "clicks"}}});
        QVERIFY(showsText(dialog, u"would be denied: shop."_s));
    }
    void a_prefix_does_not_open_the_protected_topics_below_it() {
        SecurityPageFixture rig;
        ui::AllowDialog dialog(*rig.cluster, {api::Acl{orders, "User:alice"}}, {});
        dialog.propose({{api::ResourceKind::topic, "ord", api::PatternKind::prefixed}, "User:bob"});
        dialog.show();

        for (QCheckBox* box : dialog.findChildren<QCheckBox*>())
            if (!box->isChecked()) box->click();
        rig::button(dialog, u"Add ACLs"_s)->click();

        const auto added = rig.sent<api::AddAcls>().at(0).second.acls;
        QCOMPARE(added.size(), 1);
        QCOMPARE(added[0].resource.pattern, api::PatternKind::prefixed);
    }
    void a_user_is_added_with_a_password_that_is_hard_to_guess() {
        SecurityPageFixture rig;
        ui::UserDialog dialog(*rig.cluster, {}, u"alice"_s);
        rig.answer(rig.sent<api::DescribeUsers>().at(0).first, api::UsersResponse{});
        dialog.show();

        QCOMPARE(ui::strengthOf(dialog.password()), ui::Strength::strong);
        QCOMPARE_NE(ui::makePassword(), ui::makePassword());
        QCOMPARE(ui::strengthOf(u"aaaaaaaaaaaaaaaaaaaaaaaa"_s), ui::Strength::weak);

        rig::button(dialog, u"Add user"_s)->click();
        const auto sent = rig.sent<api::SetUser>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.name, std::string("alice"));
        QCOMPARE(sent[0].second.password, dialog.password().toStdString());

        rig.answer(sent[0].first, api::Failed{kafka::ErrorCode::unacceptable_credential, "Not so."});
        QVERIFY(dialog.isVisible());
        QVERIFY(showsText(dialog, u"Not so"_s));
    }
    void users_are_listed_with_their_authentication_methods() {
        SecurityPageFixture rig;
        ui::UsersTab tab(*rig.cluster);
        tab.setVisible(true);
        rig.answer(rig.sent<api::DescribeUsers>().back().first,
                   api::UsersResponse{{{"alice", {{api::ScramMechanism::sha_512, 4096}}}}});

        const auto* model = tab.findChild<ui::DataTable*>()->model();
        QCOMPARE(model->rowCount(), 1);
        QCOMPARE(model->index(0, 0).data().toString(), u"alice"_s);
        QCOMPARE(model->index(0, 1).data().toString(), u"SCRAM-SHA-512"_s);
        QVERIFY(!rig::button(tab, u"Remove…"_s)->isEnabled()); // No user is selected.
    }
    void a_certificate_shows_its_remaining_validity() {
        constexpr qint64 day = 86'400'000, now = 1'800'000'000'000;
        api::Certificate it;
        it.from_ms = now - 10 * day;

        const auto at = [&](qint64 until) {
            it.until_ms = until;
            return ui::validityText(it, now);
        };

        QCOMPARE(at(now + 12 * day), u"for 12 more days"_s);
        QCOMPARE(at(now + day / 2), u"expires today"_s);
        QCOMPARE(at(now - 3 * day), u"expired 3 days ago"_s);

        it.revoked = true;
        QCOMPARE(at(now + day), u"revoked"_s);
    }
    void acls_are_derived_from_the_chosen_access() {
        const auto producer = ui::aclsFor({ui::ClientRole::produce, "User:a", "orders", false, {}, "tx", {}});
        QCOMPARE(producer.size(), std::size_t{4});

        const auto consumer = ui::aclsFor({ui::ClientRole::consume, "User:a", "orders", true, "g", {}, {}});
        QCOMPARE(consumer.size(), std::size_t{3});
        QCOMPARE(consumer[0].resource.pattern, api::PatternKind::prefixed);
        QCOMPARE(consumer[2].resource.kind, api::ResourceKind::group);

        const auto missing = ui::aclsToAllow(refusal(api::RefusalCause::acl_missing));
        QCOMPARE(missing.size(), std::size_t{1});
        QCOMPARE(ui::translated(api::acl_sentence(missing[0])), u"alice may write to topic orders"_s);
    }
    void a_denied_lookup_proposes_the_whole_role() {
        api::AccessRefused topic = refusal(api::RefusalCause::acl_missing);
        topic.api = "Metadata";
        topic.operation = api::Operation::describe;
        const ui::Access undecided = ui::accessToAllow(topic, {}, {}).value();
        QCOMPARE(undecided.intent, ui::ClientRole::unknown);
        VERIFY_EMPTY(ui::aclsFor(undecided));

        api::AccessRefused group = topic;
        group.api = "FindCoordinator";
        group.resource = {api::ResourceKind::group, "billing", api::PatternKind::literal};
        for (const api::AccessRefused& chosen : {topic, group}) {
            const ui::Access consumer = ui::accessToAllow(chosen, {topic, group}, {}).value();
            QCOMPARE(consumer.intent, ui::ClientRole::consume);
            QCOMPARE(consumer.topic, "orders");
            QCOMPARE(consumer.group, "billing");
        }

        group.api = "DescribeGroups";
        QVERIFY(!ui::accessToAllow(group, {topic}, {}));
    }
    void a_denied_client_cannot_put_a_wildcard_into_the_proposal() {
        const api::AccessRefused write = refusal(api::RefusalCause::acl_missing);
        for (const char* name : {"*", " * "}) {
            api::AccessRefused planted = write;
            planted.resource = {api::ResourceKind::transactional_id, name, api::PatternKind::literal};

            const ui::Access access = ui::accessToAllow(write, {planted}, name).value();
            VERIFY_EMPTY(access.transactionalId);
            VERIFY_EMPTY(access.group);

            const api::Acl single = ui::aclsToAllow(planted).at(0);
            VERIFY_EMPTY(single.resource.name);
        }
    }
    void the_output_topic_of_an_application_is_not_proposed_for_reading() {
        const api::AccessRefused write = refusal(api::RefusalCause::acl_missing);
        api::AccessRefused join = write;
        join.operation = api::Operation::read;
        join.resource = {api::ResourceKind::group, "billing", api::PatternKind::literal};

        const ui::Access access = ui::accessToAllow(join, {write, join}, {}).value();
        QCOMPARE(access.intent, ui::ClientRole::consume);
        VERIFY_EMPTY(access.topic);
    }
    void the_first_acl_of_a_topic_warns_that_it_restricts_access() {
        SecurityPageFixture rig;
        ui::AllowDialog dialog(*rig.cluster, {}, {u"User:alice"_s});
        dialog.show();
        auto* save = rig::button(dialog, u"Add ACLs"_s);
        QVERIFY(!save->isEnabled());

        named<QComboBox>(dialog, u"Principal"_s)->setEditText(u"alice"_s);
        named<QComboBox>(dialog, u"Name"_s)->setEditText(u"orders"_s);
        QVERIFY(save->isEnabled());
        QVERIFY(showsText(dialog, u"all clients have access"_s));

        for (auto* box : dialog.findChildren<QCheckBox*>())
            if (box->text().startsWith(u"Keep access for all other"_s)) box->click();
        save->click();
        const auto sent = rig.sent<api::AddAcls>();
        QCOMPARE(sent[0].second.acls.size(), std::size_t{3});
        QCOMPARE(sent[0].second.acls[0].principal, std::string("User:alice"));
        QCOMPARE(sent[0].second.acls[2].principal, std::string("User:*"));

        // There is no warning if the topic already has an ACL.
        ui::AllowDialog second(*rig.cluster, sent[0].second.acls, {});
        second.show();
        named<QComboBox>(second, u"Principal"_s)->setEditText(u"bob"_s);
        named<QComboBox>(second, u"Name"_s)->setEditText(u"orders"_s);
        QVERIFY(!showsText(second, u"all clients have access"_s));
    }
    void the_matrix_shows_the_authorizer_results() {
        ui::AccessMatrix matrix;
        matrix.setRules({{orders, "User:alice", "*", api::Operation::write, true}}, {});
        QCOMPARE(matrix.rowCount(), 2);    // User:* and alice.
        QCOMPARE(matrix.columnCount(), 5); // Includes three resource types without ACLs.

        std::vector<api::AccessVerdict> verdicts;
        for (const api::AccessQuery& query : matrix.queries()) {
            const bool allowed =
                query.operation == api::Operation::write || query.operation == api::Operation::describe;
            verdicts.push_back({allowed, api::AccessReason::no_match, {}});
        }

        matrix.setVerdicts(verdicts);
        QCOMPARE(matrix.index(0, 1).data().toString(), u"write"_s); // WRITE implies DESCRIBE.

        verdicts.pop_back();
        matrix.setVerdicts(verdicts); // These results belong to other ACLs.
        QCOMPARE(matrix.index(0, 1).data().toString(), u"write"_s);
    }
    void the_matrix_shows_the_default_for_resources_without_acls_and_follows_the_switch() {
        SecurityPageFixture rig;
        ui::AclsTab tab(*rig.cluster);
        tab.setVisible(true);
        rig.answer(rig.sent<api::DescribeAcls>().back().first,
                   api::AclsResponse{{{orders, "User:alice", "*", api::Operation::write, true}}});

        const auto answerMatrix = [&](bool open) {
            const auto [request_id, submittedRequest] = rig.sent<api::CheckAccess>().back();
            api::AccessResponse answer;
            for (const api::AccessQuery& query : submittedRequest.queries) {
                answer.verdicts.push_back(query.resource == orders
                                              ? api::AccessVerdict{false, api::AccessReason::no_match}
                                              : api::AccessVerdict{open, api::AccessReason::no_acl});
            }
            rig.answer(request_id, answer);
        };

        answerMatrix(true);
        const auto* matrix = tab.findChild<ui::AccessMatrix*>();
        QCOMPARE(matrix->principal(1), "User:alice");
        QCOMPARE(matrix->headerData(2, Qt::Horizontal, Qt::DisplayRole).toString(), u"topics without ACLs"_s);
        QCOMPARE(matrix->index(1, 2).data().toString(), u"all (by default)"_s);

        auto* deny = named<QCheckBox>(tab, u"denyByDefault"_s);
        deny->click();
        QVERIFY(!deny->isChecked());
        VERIFY_EMPTY(rig.sent<api::AlterConfig>());

        rig::button(*tab.findChild<QDialog*>(), u"Apply and restart"_s)->click();
        const auto [request_id, change] = rig.sent<api::AlterConfig>().at(0);
        QCOMPARE(change.owner.kind, api::ConfigResource::all_brokers);
        QCOMPARE(change.changes.at("allow.everyone.if.no.acl.found").value(), "false");
        QVERIFY(!deny->isEnabled());

        rig.next().open_without_acl = false;
        rig.answer(request_id, api::Done{});
        QVERIFY(deny->isChecked());
        QVERIFY(deny->isEnabled());

        answerMatrix(false);
        QCOMPARE(matrix->index(1, 2).data().toString(), u"denied by default"_s);
    }
    void a_wildcard_acl_overrides_the_default_for_its_resource_type() {
        ui::AccessMatrix matrix;
        const api::ResourcePattern everyTopic{api::ResourceKind::topic, "*", api::PatternKind::literal};
        matrix.setRules({{everyTopic, "User:alice", "*", api::Operation::read, true}}, {});
        QCOMPARE(matrix.headerData(2, Qt::Horizontal, Qt::DisplayRole).toString(), u"groups without ACLs"_s);
    }
    void an_access_check_shows_the_deciding_acl() {
        SecurityPageFixture rig;
        ui::AccessTest test(*rig.cluster);
        test.show();

        test.runCheck({"User:alice", "127.0.0.1", api::Operation::write, orders});
        const auto sent = rig.sent<api::CheckAccess>();
        QCOMPARE(sent.back().second.queries.front().operation, api::Operation::write);

        api::Acl denies{orders, "User:*", "*", api::Operation::write, false};
        rig.answer(sent.back().first, api::AccessResponse{{{false, api::AccessReason::acl, denies}}});
        QCOMPARE(test.findChild<QLabel*>(u"verdict"_s)->text(),
                 u"Denied: any user may not write to topic orders."_s);
    }
    void a_denial_takes_one_line() {
        api::AccessRefused denial = refusal(api::RefusalCause::policy_missing);
        denial.detail = "group/a\nb";
        VERIFY_CONTAINS(ui::denialMessage(denial), u"group/a b"_s);
    }
    void every_denial_has_a_cause_and_a_remedy() {
        for (int cause = 0; cause <= int(api::RefusalCause::security_group); ++cause) {
            const api::AccessRefused it = refusal(static_cast<api::RefusalCause>(cause));
            const QByteArray number = QByteArray::number(cause);
            const QString message = ui::denialMessage(it), remedy = ui::translated(api::denial_remedy(it));
            QVERIFY2(!message.isEmpty() && !message.contains(u'%'), number);
            QVERIFY2(remedy.endsWith(u'.') && !remedy.contains(u'%'), number);
        }
    }
    void a_link_from_a_client_selects_its_denial() {
        SecurityPageFixture rig;
        ui::SecurityPage page(*rig.cluster);
        page.show();

        for (const char* name : {"shop", "billing"}) {
            api::AccessRefused refused = refusal(api::RefusalCause::acl_missing);
            refused.principal = "User:ANONYMOUS";
            refused.client_id = name;
            rig.session->next.events.push_back({1000, refused});
        }
        rig.drain();

        for (const QString& name : {u"shop"_s, u"billing"_s}) {
            page.open({u"refusals"_s, name});
            VERIFY_STARTS_WITH(
                page.findChild<ui::DeniedRequestsTab*>()->findChild<ui::TableCard*>()->key().name(), name);
        }
    }
    void repeated_denials_are_merged_into_one_row_with_a_fix() {
        SecurityPageFixture rig;
        ui::SecurityPage page(*rig.cluster);
        page.open({u"refusals"_s});
        page.show();
        QVERIFY(page.findChild<ui::DeniedRequestsTab*>()->findChild<ui::EmptyState*>()->isVisible());

        api::AccessRefused refused = refusal(api::RefusalCause::acl_missing);
        refused.times = 3;
        rig.session->next.events = {{1000, refused}, {2000, refused}};
        rig.drain();

        const auto* tab = page.findChild<ui::DeniedRequestsTab*>();
        const auto* model = tab->findChild<ui::DataTable*>()->model();
        QCOMPARE(model->rowCount(), 1);
        QCOMPARE(model->index(0, 3).data().toString(), u"6"_s);
        QVERIFY(showsText(*tab, ui::translated(api::denial_remedy(refused))));

        named<QPushButton>(*tab, u"quickFix"_s)->click();
        const auto* dialog = page.window()->findChild<ui::AllowDialog*>();
        QVERIFY(dialog);
        QVERIFY(showsText(*dialog, u"alice may write to topic orders"_s));
    }
    void the_client_configuration_matches_the_listener_and_the_user() {
        SecurityPageFixture rig;
        api::ListenerPlan plan;
        plan.scram = true;
        session(rig).security.listeners = {{api::ListenerKind::scram, 9096, "127.10.1.1:9096"}};
        session(rig).security.authority_file = "/x/ca.pem";
        session(rig).security.plan = plan;
        rig.drain();

        ui::ConnectDialog dialog(*rig.cluster, {api::ListenerKind::scram, u"alice"_s, u"s3cret\"x"_s});
        dialog.show();
        QCOMPARE(dialog.findChild<ui::CopyField*>(u"bootstrap"_s)->text(), u"127.10.1.1:9096"_s);

        const auto* tabs = dialog.findChild<QTabWidget*>();
        for (int tab = 0; tab < tabs->count(); ++tab) {
            const QString text = tabs->widget(tab)->findChild<ui::CopyField*>()->text();
            for (const char* word : {"127.10.1.1:9096", "alice", "/x/ca.pem"}) {
                QVERIFY2(text.contains(QLatin1StringView(word)),
                         qPrintable(tabs->tabText(tab) + QLatin1StringView(word)));
            }
        }

        named<QPushButton>(dialog, u"tryConnection"_s)->click();
        QCOMPARE(rig.sent<api::TryConnection>().back().second.user, std::string("alice"));
        rig.answer(rig.sent<api::TryConnection>().back().first,
                   api::Failed{kafka::ErrorCode::sasl_authentication_failed, "Wrong password."});
        QVERIFY(showsText(dialog, u"Wrong password"_s));
    }

private:
    /// The row that the next drain() returns.
    static api::ClusterRow& session(SecurityPageFixture& rig) {
        if (!rig.session->next.cluster) rig.session->next.cluster = rig.cluster->bridge().cluster();
        return *rig.session->next.cluster;
    }
};

RIPARIUM_TEST(SecurityPageTest)
#include "security_page_test.moc"
