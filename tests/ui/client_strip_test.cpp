#include "support/test_program.h"
#include "ui/core/models/application_text.h"
#include "ui/features/canvas/client_strip.h"

#include <QToolButton>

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

QString listedClients(const api::RowStore& rows) {
    QStringList lines;
    for (const ui::ClientSummary& it : ui::summarizeClients(rows, nullptr))
        lines << ui::clientTitle(it.clientId) + u' ' + it.status;
    return lines.join(u", "_s);
}

} // namespace

class ClientStripTest : public QObject {
    Q_OBJECT
private slots:
    void a_client_of_several_azs_is_listed_once() {
        const auto rows = brokers({{1, {client("shop", 1000, 10)}},
                                   {2, {client("shop", 2000, 20)}},
                                   {11, {client("shop", 5000, 50)}}});
        QCOMPARE(listedClients(rows), u"shop 80\u202frec/s"_s);
    }
    void the_order_does_not_depend_on_activity() {
        const auto rows =
            brokers({{1, {client("idle"), client("reader", 0, 0, 2e6), client("a-writer", 1000, 10)}}});
        QCOMPARE(listedClients(rows), u"a-writer 10\u202frec/s, idle connected, reader 2\u202fMB/s"_s);
    }
    void a_client_of_only_unreachable_brokers_is_not_shown_as_connected() {
        api::RowStore rows = brokers({{1, {client("shop"), client("both")}}, {11, {client("both")}}});
        rows.azs[{"a"}] = {.name = "a", .cut = true};
        QCOMPARE(listedClients(rows), u"both connected, shop no response"_s);
    }
    void clients_that_do_not_fit_are_counted_with_their_problems() {
        ui::ClientStrip strip;
        strip.resize(300, strip.height());
        strip.setClients({{"a"}, {"b"}, {.clientId = "c", .colors = &ui::style::colors().bad}}, {});
        QCOMPARE(strip.findChild<QToolButton*>()->text(), u"2 more, 1 unhealthy"_s);
    }
    void an_unnamed_client_is_listed_and_an_internal_one_is_not() {
        const auto rows = brokers({{1, {client(""), {"riparium", "riparium", "0.1.0", 1, 10, 1, 0}}}});
        QCOMPARE(listedClients(rows), u"(no client.id) connected"_s);
    }
};

RIPARIUM_TEST(ClientStripTest)
#include "client_strip_test.moc"
