#include "api/contexts/context_folders.h"
#include "session/contexts/context_store.h"

#include "engine/contexts/fixtures.h"
#include "session/contexts/secret_service.h"
#include "support/test_authority.h"

#include <sys/wait.h>
#include <unistd.h>

using namespace contexts_test;
using contexts::ContextStore;

namespace {

namespace fs = std::filesystem;

/// Keeps its items in its own folder, and records its arguments. Like the real one, it truncates at 8 KiB.
constexpr const char* fake_secret_tool = R"sh(#!/bin/sh
cd "$(dirname "$0")" && echo "$@" >> arguments
[ -e absent ] && exit 1
[ "$1" = search ] && exit 0
[ -e locked ] && { echo "Cannot create an item in a locked collection" >&2; exit 1; }
case $1 in
store) head -c 8192 > "item-$6-$8"; [ -z "$WRITER" ] || kill -9 "$WRITER" ;;
lookup) cat "item-$5-$7" ;;
clear) rm "item-$5"-* ;;
esac
)sh";

std::string all_text_in(const fs::path& folder) {
    std::string text;
    for (const auto& entry : fs::recursive_directory_iterator(folder)) {
        if (entry.is_regular_file())
            text += entry.path().string() + test_support::TestAuthority::read(entry.path());
    }
    return text;
}

/// Saves `context` over whatever is stored under its name.
base::Result<> overwrite(const ContextStore& store, const api::Context& context) {
    const std::vector<api::Context> listed = store.list().value();
    const auto stored = std::ranges::find(listed, context.name, &api::Context::name);
    return store.save(context, stored == listed.end() ? api::Context() : *stored);
}

} // namespace

class ContextStoreTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> temporary_;
    fs::path folder_, tool_;
    api::Context prod_;
    const QByteArray path_ = qgetenv("PATH");

private slots:
    void init() {
        temporary_ = std::make_unique<QTemporaryDir>();
        folder_ = temporary_->filePath("config/contexts").toStdString();
        tool_ = temporary_->filePath("bin").toStdString();

        fs::create_directory(tool_);
        std::ofstream(tool_ / "secret-tool") << fake_secret_tool;
        fs::permissions(tool_ / "secret-tool", fs::perms::owner_all);

        qputenv("PATH", QByteArray(tool_.c_str()) + ':' + path_);
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent");
        qunsetenv("RIPARIUM_SECRET_STORE");

        prod_ = context_of("a:9096", {{"sasl.username", "alice"}, {"sasl.password", "hunter2"}});
        prod_.name = "prod";
        prod_.socks_proxy = "localhost:1080";
        prod_.prometheus_ports = {11001};
        prod_.production = true;
    }

    void secrets_go_to_the_keyring_through_standard_input() {
        const ContextStore store(folder_);
        prod_.properties["ssl.key.pem"] = std::string(20'000, 'k');
        QCOMPARE(error_of(overwrite(store, prod_)), std::string("no error"));
        QCOMPARE(store.load("prod").value(), prod_);
        QCOMPARE(store.secret_location("prod").value(), ContextStore::SecretLocation::keyring);
        VERIFY_NOT_CONTAINS(all_text_in(temporary_->path().toStdString()), "hunter2");
        QVERIFY(store.remove("prod"));
        VERIFY_NOT_CONTAINS(all_text_in(tool_), "/item-");
    }

    void a_master_key_counts_as_stored_only_when_it_reads_back() {
        QVERIFY(!contexts::load_master_key("entry"));
        QVERIFY(contexts::store_master_key("entry", "hunter2"));
        QCOMPARE(contexts::load_master_key("entry").value(), "hunter2");
        VERIFY_NOT_CONTAINS(test_support::TestAuthority::read(tool_ / "arguments"), "hunter2");
        QVERIFY(!contexts::store_master_key("entry", std::string(9000, 'k')));
    }

    void without_a_keyring_secrets_go_to_a_private_file() {
        std::ofstream(tool_ / "absent") << "";
        const ContextStore store(folder_);

        QVERIFY(overwrite(store, prod_));
        QCOMPARE(store.load("prod").value(), prod_);
        QCOMPARE(store.secret_location("prod").value(), ContextStore::SecretLocation::file);
        for (const auto& entry : fs::recursive_directory_iterator(folder_)) {
            QCOMPARE(entry.status().permissions() & (fs::perms::group_all | fs::perms::others_all),
                     fs::perms::none);
        }

        prod_.properties["sasl.password"] = "changed";
        QVERIFY(overwrite(store, prod_));
        VERIFY_NOT_CONTAINS(all_text_in(folder_), "hunter2");
    }

    void a_locked_keyring_fails_the_save_and_keeps_the_old_context() {
        const ContextStore store(folder_);
        QVERIFY(overwrite(store, prod_));

        std::ofstream(tool_ / "locked") << "";
        api::Context changed = prod_;
        changed.bootstrap_servers = "b:9096";
        VERIFY_CONTAINS(error_of(overwrite(store, changed)), "locked");
        VERIFY_CONTAINS(error_of(store.load("prod")), "Unlock");

        fs::remove(tool_ / "locked");
        QCOMPARE(store.load("prod").value(), prod_);
    }

    void a_listed_context_has_no_secrets_and_saving_it_keeps_them() {
        const ContextStore store(folder_);
        prod_.properties["ssl.key.password"] = "second";
        QVERIFY(overwrite(store, prod_));
        fs::remove(tool_ / "arguments");
        api::Context listed = store.list().value().at(0);
        QCOMPARE(listed.properties, (api::ClientProperties{{"sasl.username", "alice"}}));
        listed.read_only = prod_.read_only = false;
        QVERIFY(overwrite(store, listed));
        QVERIFY(!fs::exists(tool_ / "arguments"));
        QCOMPARE(store.with_secrets(listed).value(), prod_);

        listed.properties["sasl.password"] = prod_.properties["sasl.password"] = "changed";
        QVERIFY(overwrite(store, listed));
        QCOMPARE(store.load("prod").value(), prod_);
        listed.secret_keys.clear();
        QVERIFY(overwrite(store, listed));
        VERIFY_NOT_CONTAINS(store.load("prod").value().properties, "ssl.key.password");
    }

    void names_cannot_leave_the_folder() {
        const ContextStore store(folder_);
        QVERIFY(overwrite(store, prod_));
        for (const char* name : {"", ".", "..", "../contexts/prod", "a/b", "-x", "a b"}) {
            prod_.name = name;
            QVERIFY2(!overwrite(store, prod_) && !store.remove(name) && store.state_folder(name).empty(),
                     name);
            VERIFY_CONTAINS(error_of(store.load(name)), "The contexts are: prod.");
        }
    }

    void removing_a_context_forgets_its_state_and_that_it_was_current() {
        const ContextStore store(folder_);
        VERIFY_EMPTY(store.list().value());
        QVERIFY(!store.set_current("prod"));

        QVERIFY(overwrite(store, prod_));
        QVERIFY(store.set_current("prod"));
        QCOMPARE(store.current().value(), std::string("prod"));

        fs::create_directories(store.state_folder("prod") / "metrics");
        QVERIFY(store.remove("prod"));
        VERIFY_EMPTY(store.current().value());
        QVERIFY(!fs::exists(store.state_folder("prod")));
    }

    void drafts_are_erased_when_a_context_becomes_production_or_is_removed() {
        const ContextStore store(folder_);
        const fs::path drafts = api::context_workspace_folder(folder_, "prod");

        for (const auto& [production, remains] : {std::pair(false, true), {true, false}, {true, true}}) {
            fs::create_directories(drafts);
            prod_.production = production;
            QVERIFY(overwrite(store, prod_));
            QCOMPARE(fs::exists(drafts), remains);
        }

        QVERIFY(store.remove("prod"));
        QVERIFY(!fs::exists(drafts));
    }

    void a_damaged_file_hides_no_other_context_and_can_be_removed() {
        const ContextStore store(folder_);
        QVERIFY(overwrite(store, prod_));
        std::ofstream(folder_ / "broken.json") << "{\"read_only\": 3}";
        QCOMPARE(store.list().value().size(), 1U);
        VERIFY_CONTAINS(error_of(store.load("broken")), "read_only");
        QVERIFY(store.remove("broken"));
    }

    void a_damaged_file_is_not_replaced() {
        const ContextStore store(folder_);
        QVERIFY(overwrite(store, prod_));
        std::ofstream(folder_ / "prod.json") << "{";

        VERIFY_CONTAINS(error_of(overwrite(store, prod_)), "prod.json");
        QCOMPARE(fs::file_size(folder_ / "prod.json"), 1U);
    }

    void a_link_to_a_missing_file_is_not_replaced_and_can_be_removed() {
        const ContextStore store(folder_);
        fs::create_directories(folder_);
        fs::create_symlink("unmounted/prod.json", folder_ / "prod.json");

        VERIFY_CONTAINS(error_of(overwrite(store, prod_)), "prod.json");
        QVERIFY(fs::is_symlink(folder_ / "prod.json"));
        QVERIFY(store.remove("prod"));
        QVERIFY(!fs::is_symlink(folder_ / "prod.json"));
    }

    void two_edits_of_one_listing_both_take_effect() {
        const ContextStore store(folder_);
        prod_.read_only = false;
        QVERIFY(store.save(prod_));
        const api::Context listed = store.list().value().at(0);

        api::Context first = listed;
        first.read_only = prod_.read_only = true;
        first.properties["sasl.password"] = prod_.properties["sasl.password"] = "changed";
        QVERIFY(store.save(first, listed));

        api::Context second = listed;
        second.prometheus_ports = prod_.prometheus_ports = {9404};
        second.properties["client.id"] = prod_.properties["client.id"] = "second";
        QVERIFY(store.save(second, listed));
        QCOMPARE(store.load("prod").value(), prod_);
    }

    void an_edit_revives_no_context_and_a_new_one_replaces_none() {
        const ContextStore store(folder_);
        QVERIFY(store.save(prod_));
        VERIFY_FAILS_WITH(store.save(prod_), "already exists");

        const api::Context listed = store.list().value().at(0);
        QVERIFY(store.remove("prod"));
        VERIFY_FAILS_WITH(store.save(listed, listed), "There is no context");
    }

    void the_file_of_a_newer_build_is_neither_replaced_nor_removed() {
        const ContextStore store(folder_);
        fs::create_directories(folder_);
        std::ofstream(folder_ / "prod.json") << R"({"version": 99})";

        VERIFY_FAILS_WITH(store.save(prod_), "newer Riparium");
        VERIFY_FAILS_WITH(store.remove("prod"), "newer Riparium");
        QVERIFY(fs::exists(folder_ / "prod.json"));
    }

    void a_member_of_a_newer_build_survives_an_edit() {
        const ContextStore store(folder_);
        fs::create_directories(folder_);
        std::ofstream(folder_ / "prod.json") << R"({"bootstrap_servers": "a:1", "owner": "ada"})";

        QVERIFY(overwrite(store, prod_));
        VERIFY_CONTAINS(all_text_in(folder_), R"("owner":"ada")");
    }

    void the_next_change_deletes_the_secrets_of_a_killed_one() {
        const ContextStore store(folder_);
        QVERIFY(store.save(prod_));
        // It is killed after the keyring has stored the new password.
        prod_.properties["sasl.password"] = "changed";
        const pid_t writer = ::fork();
        if (writer == 0) {
            qputenv("WRITER", QByteArray::number(::getpid()));
            ::_exit(overwrite(store, prod_) ? 0 : 1);
        }
        int status = 0;
        ::waitpid(writer, &status, 0);
        QVERIFY(WIFSIGNALED(status));
        QCOMPARE(store.load("prod").value().properties.at("sasl.password"), std::string("hunter2"));

        QVERIFY(store.remove("prod"));
        for (const auto& entry : fs::directory_iterator(tool_))
            VERIFY_NOT_CONTAINS(entry.path().filename().string(), "item-");
    }

    void concurrent_saves_leave_one_consistent_version() {
        qputenv("RIPARIUM_SECRET_STORE", "file");
        const ContextStore store(folder_);

        std::vector<std::jthread> writers;
        for (int i = 0; i < 6; ++i) {
            prod_.properties["sasl.username"] = prod_.properties["sasl.password"] = std::to_string(i);
            writers.emplace_back([&store, context = prod_] { (void)overwrite(store, context); });
        }
        writers.clear();

        const api::Context saved = store.load("prod").value();
        QCOMPARE(saved.properties.at("sasl.password"), saved.properties.at("sasl.username"));
        QCOMPARE(std::distance(fs::directory_iterator(folder_ / "secrets"), {}), 1);
    }
};

RIPARIUM_TEST(ContextStoreTest)
#include "context_store_test.moc"
