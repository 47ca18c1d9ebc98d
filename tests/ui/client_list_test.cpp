#include "support/test_program.h"
#include "ui/features/canvas/client_list.h"

using namespace Qt::StringLiterals;

namespace {

api::RowStore
brokers(std::initializer_list<std::pair<std::int32_t, std::vector<api::ClientTraffic>>> clients) {
    api::RowStore rows;
    for (const auto& [id, uses] : clients) {
        api::BrokerRow broker;
        broker.id = id;
        broker.az = id < 10 ? "a" : "b";
        broker.state = api::NodeState::online;
        broker.clients = uses;
        rows.brokers[{id}] = broker;
    }

    return rows;
}

api::ClientTraffic client(const char* id, double in = 0, double records = 0, double out = 0) {
    return {id, "librdkafka", "2.0.2", 1, in, records, out};
}

} // namespace

class ClientListTest : public QObject {
    Q_OBJECT
private slots:
    void a_client_of_several_brokers_in_an_az_is_listed_once() {
        ui::ClientList list;
        list.setRows(brokers({{1, {client("shop", 1000, 10)}},
                              {2, {client("shop", 2000, 20)}},
                              {11, {client("shop", 5000, 50), client("elsewhere")}}}),
                     "a");
        QCOMPARE(list.accessibleDescription(), u"shop writes 30\u202frec/s"_s);
    }
    void active_clients_sort_before_idle_ones_then_by_name() {
        ui::ClientList list;
        list.setRows(
            brokers({{1, {client("idle"), client("reader", 0, 0, 2e6), client("a-writer", 1000, 10)}}}), "a");
        QCOMPARE(list.accessibleDescription(),
                 u"a-writer writes 10\u202frec/s, reader reads 2\u202fMB/s, idle connected"_s);
    }
    void a_client_of_an_unreachable_az_is_not_shown_as_connected() {
        ui::ClientList list;
        api::RowStore rows = brokers({{1, {client("shop")}}});
        rows.azs[{"a"}] = {.name = "a", .cut = true};
        list.setRows(rows, "a");
        QCOMPARE(list.accessibleDescription(), u"shop no response"_s);
        rows.azs[{"a"}].cut = false;
        list.setRows(rows, "a");
        QCOMPARE(list.accessibleDescription(), u"shop connected"_s);
    }
    void height_is_zero_when_empty_and_limited_to_three_clients_and_a_summary() {
        ui::ClientList list;
        list.setRows(brokers({{1, {}}}), "a");
        QVERIFY(list.isHidden());
        list.setRows(brokers({{1, {client("a"), client("b"), client("c"), client("d")}}}), "a");
        QVERIFY(!list.isHidden());
        const int height = list.sizeHint().height();
        list.setRows(brokers({{1, {client("a"), client("b"), client("c"), client("d"), client("e")}}}), "a");
        QCOMPARE(list.sizeHint().height(), height);
    }
    void an_unnamed_client_is_listed_and_an_internal_one_is_not() {
        ui::ClientList list;
        list.setRows(brokers({{1, {client(""), {"riparium", "riparium", "0.1.0", 1, 10, 1, 0}}}}), "a");
        QCOMPARE(list.accessibleDescription(), u"(no client.id) connected"_s);
    }
};

RIPARIUM_TEST(ClientListTest)
#include "client_list_test.moc"
