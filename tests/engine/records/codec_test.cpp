#include "kafka/records/codec.h"
#include "samples.h"
#include "support/test_program.h"

using kafka::ErrorCode;
using records::Codec;
using samples::Bytes;

namespace {

std::vector<base::Byte> compressed_bytes_of(Codec codec, Bytes plain, std::optional<int> level = {}) {
    std::vector<base::Byte> out;
    records::compress(codec, level.value_or(records::default_level(codec)), plain, out);
    return out;
}

ErrorCode error_of(const base::Result<base::Buffer>& result) {
    return result.has_error() ? result.error().code : ErrorCode::none;
}

/// Half random and half repeated, so that codecs emit both literals and back-references.
std::vector<base::Byte> text(std::size_t size) {
    base::Rng rng(size);
    auto bytes = samples::random_bytes(rng, size);
    for (std::size_t i = 0; i + 100 < size; i += 200)
        std::fill_n(bytes.begin() + static_cast<std::ptrdiff_t>(i), 100, 'a');
    return bytes;
}

} // namespace

class CodecTest : public QObject {
    Q_OBJECT
private slots:
    void a_zstd_frame_with_a_large_window_is_read_up_to_the_limit() {
        // RFC 8878: a window of 128 MiB and no content size, then RLE blocks of 128 KiB each.
        std::vector<base::Byte> frame{0x28, 0xb5, 0x2f, 0xfd, 0x00, 0x88};
        for (int i = 0; i < 24; ++i)
            frame.insert(frame.end(), {base::Byte(i < 23 ? 0x02 : 0x03), 0x00, 0x10, 'x'});

        constexpr std::size_t size = 3 << 20;
        const auto plain = records::decompress(Codec::zstd, frame, size);
        QVERIFY(plain);
        QCOMPARE(base::as_text(plain->bytes()), std::string(size, 'x'));
        QCOMPARE(error_of(records::decompress(Codec::zstd, frame, size - 1)), ErrorCode::message_too_large);

        frame.pop_back();
        QCOMPARE(error_of(records::decompress(Codec::zstd, frame)), ErrorCode::invalid_record);
    }
    void every_codec_round_trips() {
        for (const Codec codec : samples::codecs) {
            for (const std::size_t size : {0U, 1U, 100U, 4096U, 32768U, 32769U, 70000U, 1500000U}) {
                const auto plain = text(size);
                const auto result = records::decompress(codec, compressed_bytes_of(codec, plain));
                QVERIFY2(result.has_value(), std::string(name(codec)).c_str());
                QVERIFY(std::ranges::equal(result->bytes(), plain));
            }
        }
    }

    void every_level_is_accepted_and_clamped() {
        const auto plain = text(5000);
        for (const Codec codec : samples::codecs) {
            for (const int level : {-1000000, -1, 0, 1, 3, 9, 12, 17, 22, 1000000}) {
                const auto result = records::decompress(codec, compressed_bytes_of(codec, plain, level));
                QVERIFY(result);
                QVERIFY(std::ranges::equal(result->bytes(), plain));
            }
        }
    }

    void a_raw_snappy_block_is_accepted() {
        // As librdkafka and the Go clients send it: varint 12, a literal of five bytes, then a copy of seven
        // bytes at distance five.
        const std::vector<base::Byte> raw{12, 0x10, 'h', 'e', 'l', 'l', 'o', 0x0d, 5};
        const auto result = records::decompress(Codec::snappy, raw);
        QVERIFY(result);
        QCOMPARE(base::as_text(result->bytes()), std::string_view("hellohellohe"));
    }

    void concatenated_gzip_members_are_accepted() {
        const auto first = text(1000);
        const auto second = text(2000);
        auto stream = compressed_bytes_of(Codec::gzip, first);
        records::compress(Codec::gzip, 9, second, stream);
        const auto result = records::decompress(Codec::gzip, stream);
        QVERIFY(result);
        QCOMPARE(result->size(), std::size_t{3000});
        QVERIFY(std::ranges::equal(result->slice(1000).bytes(), second));
    }

    void data_truncated_at_any_byte_is_rejected() {
        const auto plain = text(600);

        for (const Codec codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
            const auto whole = compressed_bytes_of(codec, plain);
            for (std::size_t n = 0; n < whole.size(); ++n) {
                const auto cut = records::decompress(codec, Bytes(whole).first(n));

                // A xerial stream may end between blocks: here only after its header.
                const bool legal = cut.has_value() && cut->empty() && codec == Codec::snappy && n == 16;
                QVERIFY2(legal || error_of(cut) == ErrorCode::invalid_record,
                         std::string(name(codec)).c_str());
            }
        }
    }

    void a_decompression_bomb_stops_at_the_limit() {
        constexpr std::size_t limit = std::size_t{1} << 20U;
        const std::vector<base::Byte> zeros(64 * limit);

        for (const Codec codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
            const auto bomb = compressed_bytes_of(codec, zeros);
            QCOMPARE(error_of(records::decompress(codec, bomb, limit)), ErrorCode::message_too_large);
            QCOMPARE(error_of(records::decompress(codec, bomb, zeros.size() - 1)),
                     ErrorCode::message_too_large);
            QCOMPARE(error_of(records::decompress(codec, bomb, zeros.size())), ErrorCode::none);
        }
    }

    void a_false_declared_size_is_rejected_without_allocating_it() {
        // A raw snappy block that claims 4 GiB - 1 in seven bytes.
        const std::vector<base::Byte> liar{0xff, 0xff, 0xff, 0xff, 0x0f, 0x00, 'x'};
        QCOMPARE(error_of(records::decompress(Codec::snappy, liar)), ErrorCode::invalid_record);
    }

    void dependent_lz4_blocks_are_rejected() {
        auto frame = compressed_bytes_of(Codec::lz4, text(1000));
        frame[4] = static_cast<base::Byte>(frame[4] & ~0x20U);
        QCOMPARE(error_of(records::decompress(Codec::lz4, frame)), ErrorCode::invalid_record);
    }

    void an_unknown_codec_is_unsupported() {
        QCOMPARE(error_of(records::decompress(static_cast<Codec>(6), {})),
                 ErrorCode::unsupported_compression_type);
    }

    void damaged_data_never_crashes() {
        base::Rng rng(3);
        const auto plain = text(3000);

        for (const Codec codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
            const auto whole = compressed_bytes_of(codec, plain);
            for (int i = 0; i < 3000; ++i) {
                auto damaged = whole;
                for (std::uint64_t n = rng.below(4) + 1; n > 0; --n) {
                    damaged[rng.below(damaged.size())] = static_cast<base::Byte>(rng.below(256));
                }

                const auto result = records::decompress(codec, damaged, 1 << 20U);
                if (result) QCOMPARE_LE(result->size(), 1U << 20U);
            }
        }
    }
};

RIPARIUM_TEST(CodecTest)
#include "codec_test.moc"
