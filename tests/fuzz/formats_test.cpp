// Runs every branch of the serde fuzzer's entry point briefly with valid and mutated input, with any
// compiler. tests/engine/serde/malformed_input_test.cpp mutates the same formats more thoroughly.

#include "base/rng.h"
#include "fuzz/formats_fuzz.h"
#include "support/test_program.h"

#include <string>

class FormatsFuzzTest : public QObject {
    Q_OBJECT

    static void run(std::uint8_t what, std::uint8_t sixteenths, const std::string& rest) {
        std::string input{static_cast<char>(what), static_cast<char>(sixteenths)};
        input += rest;
        fuzz::read_anything(reinterpret_cast<const std::uint8_t*>(input.data()), input.size());
    }

private slots:
    void mutated_inputs_keep_the_invariants() {
        const std::string samples[] = {
            R"({"a":[1,-2.5e3,{"b":null}],"b":"\u00e9","b":true})",
            R"({"type":"array","items":"long"})" + std::string("\x04\x02\x04\x00", 4),
            "syntax = \"proto3\"; message A { int64 a = 1; repeated A b = 2; }" +
                std::string("\x08\x07\x12\x00", 4),
            // CBOR, a Protobuf message, and gzip and zstd without their magic numbers.
            QByteArray::fromHex("bf6161c48221c34201026162c1f93e0061639f7f6178fff6d903e801ffff").toStdString(),
            QByteArray::fromHex("08960112034164611a0208011a0208022d0000c03f33080134").toStdString(),
            QByteArray::fromHex("00000000000203ab564a54b232ac0500afac1b5607000000").toStdString(),
            QByteArray::fromHex("20073900007b2261223a317d").toStdString(),
        };

        base::Rng rng(3);
        for (int round = 0; round < 20'000; ++round) {
            std::string text = samples[rng.below(std::size(samples))];
            for (std::uint64_t i = rng.below(4); i > 0; --i)
                text[rng.below(text.size())] = static_cast<char>(rng.next());
            run(static_cast<std::uint8_t>(rng.next()), static_cast<std::uint8_t>(rng.next()), text);
        }
    }
};

RIPARIUM_TEST(FormatsFuzzTest)
#include "formats_test.moc"
