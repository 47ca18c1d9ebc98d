// Every version of every message round-trips, and corrupt input is rejected safely.

#include "kafka/wire/codec.h"
#include "kafka/wire/decoder.h"
#include "kafka/wire/inspector.h"
#include "kafka/wire/json.h"
#include "kafka/wire/registry.h"
#include "kafka/wire/sampler.h"
#include "kafka/wire/visitor.h"
#include "support/bytes.h"
#include "support/test_program.h"

#include <fmt/format.h>

namespace {

using support::flat;

constexpr int samples_per_version = 8;

/// Calls `check(type, version, description)` for every version of every message.
template <class Check>
void for_every_version(Check check) {
    for (const wire::MessageType& type : wire::message_types()) {
        for (int v = type.api->versions.min; v <= type.api->versions.max; ++v) {
            check(type, static_cast<std::int16_t>(v), fmt::format("{} v{}", type.name, v));
        }
    }
}

} // namespace

class RoundTripTest : public QObject {
    Q_OBJECT
private slots:
    void sampled_messages_round_trip() {
        base::Rng rng(1);
        for_every_version([&](const wire::MessageType& type, std::int16_t version, const std::string& what) {
            for (int i = 0; i < samples_per_version; ++i) {
                const auto sent = type.make();
                wire::sample(*sent, version, rng);
                const auto bytes = flat(wire::encode(*sent, version));

                const auto received = type.make();
                const auto decoded = wire::decode(base::Buffer::of(bytes), version, *received);
                QVERIFY2(decoded.has_value(), what.c_str());
                FOR_CASE(what, QCOMPARE(wire::to_json(*received, version, wire::RecordsAs::base64),
                                        wire::to_json(*sent, version, wire::RecordsAs::base64)));
                FOR_CASE(what, QCOMPARE(flat(wire::encode(*received, version)), bytes));
            }
        });
    }
    void declared_defaults_match_the_member_initializers() {
        for (const wire::MessageType& type : wire::message_types()) {
            QVERIFY2(wire::all_default(*type.make()), std::string(type.name).c_str());
        }
    }
    void a_message_truncated_at_any_byte_is_rejected() {
        base::Rng rng(2);
        for_every_version([&](const wire::MessageType& type, std::int16_t version, const std::string& what) {
            const auto sent = type.make();
            wire::sample(*sent, version, rng);
            const auto bytes = flat(wire::encode(*sent, version));

            for (std::size_t n = 0; n < bytes.size(); ++n) {
                const auto cut = base::Buffer::copy_of(base::Bytes(bytes).first(n));
                const auto received = type.make();
                const auto decoded = wire::decode(cut, version, *received);
                QVERIFY2(decoded.has_error(), fmt::format("{} cut at {}", what, n).c_str());
                QCOMPARE(decoded.error().code, kafka::ErrorCode::invalid_request);
                QVERIFY(wire::inspect(cut, version, *type.make()).error);
            }
        });
    }
    void trailing_bytes_fail_only_the_strict_decoder() {
        base::Rng rng(3);
        for_every_version([&](const wire::MessageType& type, std::int16_t version, const std::string& what) {
            const auto sent = type.make();
            wire::sample(*sent, version, rng);
            auto bytes = flat(wire::encode(*sent, version));
            bytes.push_back(0);

            QVERIFY2(wire::decode(base::Buffer::of(bytes), version, *type.make()).has_error(), what.c_str());

            const auto received = type.make();
            QVERIFY2(wire::decode_prefix(base::Buffer::of(bytes), version, *received).has_value(),
                     what.c_str());
            bytes.pop_back();
            FOR_CASE(what, QCOMPARE(flat(wire::encode(*received, version)), bytes));
        });
    }
    void corrupt_messages_do_not_crash_the_decoder() {
        base::Rng rng(4);
        for_every_version([&](const wire::MessageType& type, std::int16_t version, const std::string&) {
            for (int i = 0; i < samples_per_version; ++i) {
                const auto sent = type.make();
                wire::sample(*sent, version, rng);
                auto bytes = flat(wire::encode(*sent, version));
                if (bytes.empty()) continue;

                bytes[rng.below(bytes.size())] = static_cast<base::Byte>(rng.next());
                const auto received = type.make();
                if (wire::decode(base::Buffer::of(bytes), version, *received))
                    wire::to_json(*received, version);
                wire::inspect(base::Buffer::of(bytes), version, *type.make());
            }
        });
    }
    void an_unsupported_version_is_rejected() {
        for (const wire::MessageType& type : wire::message_types()) {
            const auto beyond = static_cast<std::int16_t>(type.api->versions.max + 1);
            const auto decoded = wire::decode(base::Buffer::of({0, 0, 0, 0}), beyond, *type.make());
            QCOMPARE(decoded.error().code, kafka::ErrorCode::unsupported_version);
        }
    }
};

RIPARIUM_TEST(RoundTripTest)
#include "round_trip_test.moc"
