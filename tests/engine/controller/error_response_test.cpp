#ifndef Q_MOC_RUN
#include "kafka/controller/api_handlers.h"
#include "kafka/node/error_response.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/registry.h"
#include "support/test_program.h"
#endif

class ErrorResponseTest : public QObject {
    Q_OBJECT

    const base::Error timed_out_{kafka::ErrorCode::request_timed_out, "no controller"};

private slots:
    void every_forwardable_api_has_an_error_response() {
        for (const auto& api : controller::controller_apis()) {
            const auto response = node::error_response(*wire::make_request(api.key), timed_out_);
            FOR_CASE(std::to_string(api.key), QCOMPARE(response != nullptr, api.forwardable));
            if (response) QCOMPARE(response->info().key, api.key);
        }
    }
    void every_item_of_the_request_gets_the_error() {
        wire::CreateTopicsRequest request;
        for (const char* name : {"orders", "payments"}) request.topics.emplace_back().name = name;
        const auto response = node::error_response(request, timed_out_);
        const auto& topics = static_cast<const wire::CreateTopicsResponse&>(*response).topics;
        QCOMPARE(topics.size(), 2U);
        QCOMPARE(topics[1].name, std::string("payments"));
        for (const auto& topic : topics) QCOMPARE(topic.error_code, 7);
    }
};

RIPARIUM_TEST(ErrorResponseTest)
#include "error_response_test.moc"
