#include "kafka/capture/export.h"
#include "kafka/capture/request_capture.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/registry.h"
#include "kafka/wire/sampler.h"
#include "support/test_program.h"

#include <boost/json/parse.hpp>

namespace {

std::string id_as_name(const base::Uuid& id) {
    return id.is_zero() ? "" : id.text();
}

api::Exchange sampled(std::int16_t api, std::int16_t version, base::Rng& rng) {
    const auto request = wire::make_request(api);
    wire::sample(*request, version, rng);
    std::vector<base::Byte> bytes;
    for (const base::Buffer& part : wire::encode_request(1, "c", *request, version))
        bytes.insert(bytes.end(), part.data(), part.data() + part.size());
    return {
        .api = api, .version = version, .request = capture::capture_request_frame(base::Buffer::of(bytes))};
}

} // namespace

class CaptureTest : public QObject {
    Q_OBJECT
private slots:
    void an_injected_error_response_is_well_formed_in_every_version() {
        base::Rng rng(3);
        for (const auto& [name, api] : wire::api_table()) {
            for (std::int16_t version = api.versions.min;
                 api.key > 1 && capture::supports_error_injection(api.key) && version <= api.versions.max;
                 ++version) {
                bool has_error = false; // A random request with no items has nowhere to put the error.

                for (int turn = 0; turn < 20; ++turn) {
                    api::Exchange exchange = sampled(api.key, version, rng);
                    const auto response = capture::make_error_response(
                        api.key, version, capture::inspect_request(exchange).children.at(1),
                        kafka::ErrorCode::not_coordinator);
                    exchange.response = capture::capture_response_frame(
                        exchange, wire::encode_response(1, *response, version), response.get());
                    QVERIFY2(wire::decode(
                                 wire::parse_response(base::Buffer::of(exchange.response.bytes), api, version)
                                     ->body,
                                 version, *wire::make_response(api.key)),
                             name.data());

                    capture::fill_summary(exchange, id_as_name);
                    has_error = has_error || exchange.error == kafka::ErrorCode::not_coordinator;
                }

                QVERIFY2(has_error, name.data());
            }
        }
    }

    void a_truncated_frame_still_gives_a_valid_json_line() {
        base::Rng rng(4);
        for (const auto& [name, api] : wire::api_table()) {
            for (int turn = 0; turn < 10 && wire::make_request(api.key); ++turn) {
                api::Exchange exchange =
                    sampled(api.key, wire::make_request(api.key)->info().versions.max, rng);
                exchange.request.bytes.resize(rng.below(exchange.request.bytes.size() + 1));
                exchange.response = exchange.request;
                capture::fill_summary(exchange, id_as_name);

                boost::system::error_code error;
                boost::json::parse(capture::json_line(exchange), error);
                QVERIFY2(!error, name.data());
            }
        }
    }

    void the_ring_buffer_is_bounded_and_reports_missed_entries() {
        capture::RequestCapture tap(512 << 10); // Two blocks of five exchanges each.
        api::Exchange large{.request = {.bytes = std::vector<base::Byte>(50'000)}};
        for (int i = 0; i < 50; ++i) tap.keep(large);
        const auto first = tap.read({.after = 10, .limit = 4}, id_as_name);
        QCOMPARE(first.missed, 30U);
        QCOMPARE(tap.read({.after = first.last}, id_as_name).exchanges.size(), 6U);
        QCOMPARE(tap.read({.limit = 1, .newest = true}, id_as_name).exchanges.at(0).number, 50U);
    }

    void capture_stops_when_its_last_reader_expires() {
        capture::RequestCapture tap;
        const base::Instant now;
        tap.open({1, {}, 1000}, now);
        tap.open({2, {}, 3000}, now);
        tap.expire(now + std::chrono::seconds(2));
        QCOMPARE(tap.config()->scopes.size(), 1U);
        tap.expire(now + std::chrono::seconds(3));
        QVERIFY(!tap.config());
    }

    void a_percentage_fault_rule_triggers_at_its_rate() {
        base::Rng rng(5);
        capture::ArmedRule rule{{}, {.when = api::FaultRule::When::percent, .amount = 20}};
        for (int i = 0; i < 10'000; ++i) rule.should_trigger(rng);
        QCOMPARE_GT(rule.triggered, 1850);
        QCOMPARE_LT(rule.triggered, 2150);
    }
};

RIPARIUM_TEST(CaptureTest)
#include "capture_test.moc"
