#include "session/local/control/rows_json.h"
#include "support/test_program.h"

#include <boost/json/serialize.hpp>

class RowsJsonTest : public QObject {
    Q_OBJECT

private slots:
    void an_event_is_one_json_object() {
        const api::Event event{5,
                               api::IsrChanged{"orders", 3, {1, 2}, {1}, api::IsrChangeReason::fell_behind}};
        QCOMPARE(
            boost::json::serialize(local::event_json(event)),
            R"({"time_ms":5,"event":"isr_changed","topic":"orders","partition":3,"before":[1,2],"after":[1],)"
            R"("reason":"fell_behind"})");
    }
    void an_enum_out_of_range_is_printed_as_unknown() {
        const api::Event event{5, api::ClusterStateChanged{static_cast<api::ClusterState>(100), {}}};
        const std::string json = boost::json::serialize(local::event_json(event));
        VERIFY_CONTAINS(json, "unknown");
    }
};

RIPARIUM_TEST(RowsJsonTest)
#include "rows_json_test.moc"
