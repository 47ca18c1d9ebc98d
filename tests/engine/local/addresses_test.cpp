#include "session/local/topology/addresses.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <filesystem>
#include <fstream>

namespace fs = std::filesystem;
using local::Addresses;
using local::AddressRegistry;
using net::Endpoint;

namespace {

/// One user whose clusters allocate addresses one after another.
struct AddressAllocationFixture {
    QTemporaryDir home;
    AddressRegistry book{fs::path(home.path().toStdString()) / "state/addresses.json"};
    std::set<std::string> taken; ///< Hosts on which another program is listening.

    fs::path folder(const char* name) const {
        const fs::path path = fs::path(home.path().toStdString()) / name;
        fs::create_directories(path);
        return path;
    }
    Addresses allocate(const fs::path& data_dir, std::int32_t range = 0,
                       const local::KnownAddresses& known = {}, bool force_new = false) const {
        auto layout = *api::preset("ha");
        layout.address_range = range;
        const auto can_bind = [this](const Endpoint& endpoint) { return !taken.contains(endpoint.host); };
        return *local::find_addresses(book, {layout, 3, known, data_dir, force_new}, can_bind);
    }
};

} // namespace

class AddressesTest : public QObject {
    Q_OBJECT
private slots:
    void a_cluster_keeps_its_address_range_regardless_of_start_order() {
        const AddressAllocationFixture user;
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);
        QCOMPARE(user.allocate(user.folder("two")).plan.range, 11);
        const Addresses again = user.allocate(user.folder("two"), 11);
        QCOMPARE(again.plan.range, 11);
        QVERIFY(!again.newly_chosen);
        QCOMPARE(user.allocate(user.folder("one"), 10).plan.range, 10);
    }
    void a_temporary_cluster_does_not_reserve_its_range() {
        const AddressAllocationFixture user;
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);
        QCOMPARE(user.allocate({}).plan.range, 11);
        QCOMPARE(user.allocate({}).plan.range, 11);
        QCOMPARE(user.allocate(user.folder("two")).plan.range, 11);
        QCOMPARE(user.allocate({}).plan.range, 12);
    }
    void a_released_range_is_avoided_for_an_hour_except_by_its_own_cluster() {
        const AddressAllocationFixture user;
        const base::TimestampMs now = base::SystemClock().wall_ms();
        user.book.mark_released(10, now - 50 * 60'000);
        user.book.mark_in_use(11); // Its process was killed.
        user.book.mark_released(12, now - 70 * 60'000);

        QCOMPARE(user.allocate({}).plan.range, 12);
        QCOMPARE(user.allocate({}, 10).plan.range, 10);
    }
    void an_older_range_is_reused_when_all_were_just_released() {
        const AddressAllocationFixture user;
        const base::TimestampMs now = base::SystemClock().wall_ms();
        for (std::int32_t range = 10; range <= 254; ++range) user.book.mark_released(range, now - range);

        QCOMPARE_GT(user.allocate({}).plan.range, 100);
    }
    void the_range_of_a_deleted_folder_is_reused() {
        const AddressAllocationFixture user;
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);
        fs::remove_all(user.folder("one"));
        QCOMPARE(user.allocate(user.folder("two")).plan.range, 10);
    }
    void a_copied_folder_gets_a_new_range_and_says_so() {
        const AddressAllocationFixture user;
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);
        const Addresses copy = user.allocate(user.folder("copy"), 10);
        QCOMPARE(copy.plan.range, 11);
        QVERIFY(copy.lost_previous);
        QVERIFY(!copy.occupied_endpoint);
    }
    void an_address_in_use_is_reported_and_the_range_changes_only_on_request() {
        AddressAllocationFixture user;
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);

        user.taken = {"127.10.2.1"};
        const Addresses stuck = user.allocate(user.folder("one"), 10);
        QCOMPARE(stuck.plan.range, 10);
        QCOMPARE(stuck.occupied_endpoint, Endpoint("127.10.2.1", 9092));

        const Addresses moved = user.allocate(user.folder("one"), 10, {}, true);
        QCOMPARE(moved.plan.range, 11);
        QVERIFY(!moved.occupied_endpoint);
        QCOMPARE(user.allocate(user.folder("two")).plan.range, 12); // Range 10 has a listener.
    }
    void a_broker_keeps_its_host_when_another_broker_is_removed() {
        auto layout = *api::preset("dev");
        layout.azs[0].brokers = {{2}, {3}, {7}};
        const local::KnownAddresses known{{{api::NodeKind::broker, 1}, {"127.14.1.1", 9092}},
                                          {{api::NodeKind::broker, 2}, {"127.14.1.2", 9092}},
                                          {{api::NodeKind::broker, 3}, {"127.14.1.3", 9092}}};

        const auto found = local::find_addresses(AddressRegistry({}), {layout, 1, known, {}, false},
                                                 [](const Endpoint&) { return true; });
        QCOMPARE(found->plan.range, 14);
        QCOMPARE(found->plan.endpoints[0][0].text(), std::string("127.14.1.2:9092"));
        QCOMPARE(found->plan.endpoints[1][0].text(), std::string("127.14.1.3:9092"));
        QCOMPARE(found->plan.endpoints[2][0].text(), std::string("127.14.1.1:9092"));
    }
    void a_copy_on_a_shared_address_gets_new_ports_and_says_so() {
        const AddressAllocationFixture user;
        const auto layout = *api::preset("single");
        const auto only_localhost = [](const Endpoint& endpoint) { return endpoint.host == "127.0.0.1"; };

        const auto first =
            local::find_addresses(user.book, {layout, 1, {}, user.folder("one"), false}, only_localhost);
        QVERIFY(!first->lost_previous);

        const local::KnownAddresses known{{{api::NodeKind::broker, 1}, first->plan.endpoints[0][0]},
                                          {{api::NodeKind::controller, 101}, first->plan.endpoints[1][0]}};
        const auto copy =
            local::find_addresses(user.book, {layout, 1, known, user.folder("copy"), false}, only_localhost);
        QCOMPARE_NE(copy->plan.endpoints[0][0].port, first->plan.endpoints[0][0].port);
        QVERIFY(copy->lost_previous);
    }
    void ports_on_a_shared_address_are_also_kept() {
        const auto layout = *api::preset("single");
        const auto only_localhost = [](const Endpoint& endpoint) { return endpoint.host == "127.0.0.1"; };

        const auto first =
            local::find_addresses(AddressRegistry({}), {layout, 1, {}, {}, false}, only_localhost);
        const Endpoint broker = first->plan.endpoints[0][0], controller = first->plan.endpoints[1][0];
        const local::KnownAddresses known{{{api::NodeKind::broker, 1}, broker},
                                          {{api::NodeKind::controller, 101}, controller}};

        auto grown = layout;
        grown.azs[0].brokers.insert(grown.azs[0].brokers.begin(), {2});
        const auto again =
            local::find_addresses(AddressRegistry({}), {grown, 1, known, {}, false}, only_localhost);
        QCOMPARE(again->plan.endpoints[1][0], broker);
        QCOMPARE(again->plan.endpoints[2][0], controller);
        QCOMPARE_GT(again->plan.endpoints[0][0].port, controller.port);
    }
    void a_corrupt_address_file_is_replaced() {
        const AddressAllocationFixture user;
        fs::create_directories(fs::path(user.home.path().toStdString()) / "state");
        std::ofstream(fs::path(user.home.path().toStdString()) / "state/addresses.json") << "{\"10\": ";
        QCOMPARE(user.allocate(user.folder("one")).plan.range, 10);
        QCOMPARE(user.allocate(user.folder("two")).plan.range, 11);
    }
};

RIPARIUM_TEST(AddressesTest)
#include "addresses_test.moc"
