// Decoding of malicious input, and zero-copy decoding of records.

#include "kafka/wire/codec.h"
#include "kafka/wire/decoder.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/produce.h"
#include "support/bytes.h"
#include "support/test_program.h"

#include <cstdlib>
#include <new>

namespace {

/// What this thread has requested since the last reset. Qt Test runs a watchdog thread, which also allocates.
thread_local std::size_t allocated = 0;
thread_local std::size_t allocations = 0;

} // namespace

void* operator new(std::size_t size) {
    allocated += size;
    ++allocations;
    if (void* p = std::malloc(size)) return p;
    std::abort();
}
void operator delete(void* p) noexcept {
    std::free(p);
}
void operator delete(void* p, std::size_t) noexcept {
    std::free(p);
}

namespace {

constexpr std::size_t megabyte = 1U << 20U;

base::Result<> decode(const std::vector<base::Byte>& bytes, std::int16_t version, wire::Message& message) {
    return wire::decode(base::Buffer::of(bytes), version, message);
}

} // namespace

class DecoderTest : public QObject {
    Q_OBJECT
private slots:
    void an_array_length_beyond_the_remaining_bytes_allocates_nothing() {
        wire::MetadataRequest request;
        const std::vector<base::Byte> hostile = {0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0};
        allocated = 0;
        QVERIFY(decode(hostile, 1, request).has_error());
        QCOMPARE_LT(allocated, 1000);
    }
    void a_compact_array_length_beyond_the_remaining_bytes_allocates_nothing() {
        wire::MetadataRequest request;
        const std::vector<base::Byte> hostile = {0xff, 0xff, 0xff, 0xff, 0x07, 0, 0, 0};
        allocated = 0;
        QVERIFY(decode(hostile, 12, request).has_error());
        QCOMPARE_LT(allocated, 1000);
    }
    void a_varint_has_at_most_five_bytes() {
        wire::MetadataRequest request;
        QVERIFY(decode({0x81, 0x80, 0x80, 0x80, 0x10, 1, 0, 0}, 12, request));
        QVERIFY(decode({0x82, 0x80, 0x80, 0x80, 0x80, 0x01, 1, 1, 1, 1, 1}, 12, request).has_error());
    }
    void the_arrays_of_a_message_share_one_memory_limit() {
        std::vector<base::Byte> hostile(3 * megabyte, 0); // a million and a half topics without a name
        base::store_be(hostile.data(), static_cast<std::int32_t>(hostile.size() / 2 - 2));
        wire::MetadataRequest request;
        allocated = 0;
        const auto decoded = decode(hostile, 1, request);
        QVERIFY(decoded.has_error());
        VERIFY_CONTAINS(decoded.error().detail, "too much memory");
        QCOMPARE_LT(allocated, 4 * wire::max_array_memory);
    }
    void the_tagged_fields_of_a_message_have_a_memory_limit() {
        std::vector<base::Byte> hostile = {1}; // all topics, then four million empty tags of five bytes each
        constexpr std::uint32_t tags = 4'000'000;

        const auto uvarint = [&](std::uint32_t v) {
            for (; v >= 0x80U; v >>= 7U) hostile.push_back(static_cast<base::Byte>(v | 0x80U));
            hostile.push_back(static_cast<base::Byte>(v));
        };

        hostile.insert(hostile.end(), {0, 0});
        uvarint(tags);
        for (std::uint32_t tag = 0; tag < tags; ++tag) {
            uvarint(tag);
            uvarint(0);
        }

        wire::MetadataRequest request;
        const auto decoded = decode(hostile, 12, request);
        QVERIFY(decoded.has_error());
        VERIFY_CONTAINS(decoded.error().detail, "too much memory");
    }
    void null_is_refused_before_the_version_that_allows_it() {
        wire::MetadataRequest request;
        QVERIFY(decode({0xff, 0xff, 0xff, 0xff}, 0, request).has_error());
        QVERIFY(decode({0xff, 0xff, 0xff, 0xff}, 1, request));
        QVERIFY(!request.topics.has_value());
    }
    void unknown_tags_are_skipped_in_any_order() {
        wire::ProduceRequest request;
        QVERIFY(decode({0, 0, 1, 0, 0, 0, 9, 1, 2, 5, 2, 7, 7, 9, 0}, 9, request));
        QCOMPARE(request.timeout_ms, 9);
        QVERIFY(decode({0, 0, 1, 0, 0, 0, 9, 1, 2, 9, 0, 5, 0}, 9, request));
        QVERIFY(decode({0, 0, 1, 0, 0, 0, 9, 1, 2, 5, 0, 5, 0}, 9, request));
        QVERIFY(decode({0, 0, 1, 0, 0, 0, 9, 1, 1, 5, 2, 7}, 9, request).has_error());
    }
    void an_oversized_string_is_truncated_when_encoded_and_rejected_when_decoded() {
        constexpr std::int16_t compact = 9;
        wire::MetadataRequest request;
        request.topics.emplace().emplace_back().name = std::string(40'000, 'x');

        for (const std::int16_t version : {std::int16_t{1}, compact}) {
            wire::MetadataRequest received;
            QVERIFY(decode(support::flat(wire::encode(request, version)), version, received));
            QCOMPARE(received.topics->at(0).name->size(), std::size_t{32'767});
        }

        std::vector<base::Byte> hostile{2, 0xc1, 0xb8, 2}; // One topic; compact string length 40,001.
        hostile.resize(hostile.size() + 40'000, 'x');
        hostile.insert(hostile.end(), {0, 1, 0, 0, 0});

        wire::MetadataRequest received;
        VERIFY_STARTS_WITH(decode(hostile, compact, received).error().detail, "the text is too long");
    }
    void a_known_tag_ignores_its_declared_size_and_the_last_duplicate_wins() {
        wire::FetchRequest request;
        std::vector<base::Byte> bytes = support::flat(wire::encode(request, 12));
        bytes.back() = 3;
        for (const int b : {9, 0, /**/ 0, 2, 2, 97, /**/ 0, 77, 2, 98})
            bytes.push_back(static_cast<base::Byte>(b));
        QVERIFY(decode(bytes, 12, request));
        QCOMPARE(request.cluster_id.value_or(""), std::string("b"));
    }
    void any_negative_length_means_null() {
        wire::MetadataRequest plain, compact;
        QVERIFY(decode({0xff, 0xff, 0xff, 0xf0}, 1, plain));
        QVERIFY(decode({0xff, 0xff, 0xff, 0xff, 0x0f, 0, 0, 0}, 12, compact));
        QVERIFY(!plain.topics);
        QVERIFY(!compact.topics);
    }
    void the_padded_metadata_request_of_librdkafka_asks_for_all_topics() {
        wire::MetadataRequest request;
        QVERIFY(wire::decode_prefix(base::Buffer::of({0, 0, 0, 0, 1, 0, 0}), 12, request));
        QVERIFY(!request.topics.has_value());
    }
    void the_error_names_the_field_and_the_byte() {
        wire::ProduceRequest request;
        const auto decoded = decode({0, 0, 1, 0, 0}, 9, request);
        QCOMPARE(decoded.error().detail,
                 std::string("the message ends too early at byte 3 of 5, field timeout_ms"));
    }
    void records_are_slices_of_the_frame() {
        wire::ProduceRequest sent;
        auto& topic = sent.topic_data.emplace_back();
        topic.name = "orders";
        const auto batch = base::Buffer::of(std::vector<base::Byte>(megabyte, 7));
        topic.partition_data.emplace_back().records = wire::Records::of(batch);

        const base::Buffers parts = wire::encode(sent, 9);
        QCOMPARE(parts.size(), std::size_t{3});
        QCOMPARE_EQ(parts[1].data(), batch.data());

        const auto frame = base::Buffer::of(support::flat(parts));
        wire::ProduceRequest received;
        allocated = allocations = 0;
        QVERIFY(wire::decode(frame, 9, received));
        QCOMPARE_LE(allocations, 3); // one vector each for topics, partitions and the parts of the records
        QCOMPARE_LT(allocated, 1000);
        const wire::Records& records = received.topic_data[0].partition_data[0].records;
        QCOMPARE(records.size(), megabyte);
        QCOMPARE_EQ(records.parts[0].data(), frame.data() + parts[0].size());
    }
};

RIPARIUM_TEST(DecoderTest)
#include "decoder_test.moc"
