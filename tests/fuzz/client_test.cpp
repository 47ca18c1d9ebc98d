// Runs every operation of the client's fuzzer against a broker that corrupts its responses, with any
// compiler.

#include "base/rng.h"
#include "fuzz/client_fuzz.h"
#include "support/test_program.h"

#include <array>

class ClientFuzzTest : public QObject {
    Q_OBJECT
private slots:
    void metadata_and_scans_succeed_when_nothing_is_corrupted() {
        for (std::uint8_t operation = 0; operation <= 8; ++operation)
            QVERIFY2(fuzz::talk_to_any_broker(&operation, 1), qPrintable(QString::number(operation)));
    }

    void corrupted_responses_end_every_operation_cleanly() {
        const int rounds = std::max(1200, qEnvironmentVariableIntValue("RIPARIUM_FUZZ_ROUNDS"));
        base::Rng rng(7);

        int succeeded = 0;
        for (int round = 0; round < rounds; ++round) {
            std::array<std::uint8_t, 21> input{};
            input[0] = static_cast<std::uint8_t>(round % fuzz::client_operation_count);
            for (std::size_t i = 1; i < input.size(); i += 2) {
                if (rng.chance(1, 3)) input[i] = static_cast<std::uint8_t>(rng.next());
                input[i + 1] = static_cast<std::uint8_t>(rng.next());
            }

            succeeded += fuzz::talk_to_any_broker(input.data(), input.size());
        }

        QCOMPARE_GT(succeeded, rounds / 10);
        QCOMPARE_LT(succeeded, rounds);
    }
};

RIPARIUM_TEST(ClientFuzzTest)
#include "client_test.moc"
