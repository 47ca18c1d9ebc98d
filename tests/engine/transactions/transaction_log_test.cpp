// The records of `__transaction_state`.
#include "kafka/transactions/coordinator.h"
#include "support/test_program.h"

using namespace transactions;

class TransactionLogTest : public QObject {
    Q_OBJECT
private slots:
    void replay_rejects_truncated_records_and_skips_newer_keys() {
        Coordinator core({});
        const auto key = encode_key("copy");
        auto value = encode_value({.producer_epoch = 0});

        for (std::size_t size = 0; size < key.size(); ++size)
            QVERIFY(!core.replay(base::Bytes(key).first(size), value));
        for (std::size_t size = 0; size < value.size(); ++size)
            QVERIFY(!core.replay(key, base::Bytes(value).first(size)));

        QVERIFY(core.replay(std::vector<base::Byte>{0, 9}, base::Bytes()));
        value[1] = 9;
        VERIFY_ENDS_WITH(core.replay(key, value).error().detail, "record version 9");
        QVERIFY(!core.find("copy"));
    }
    void only_kafkas_states_are_decoded() {
        for (int number = -1; number <= 8; ++number) {
            Transaction written{.state = static_cast<State>(number)};
            if (written.state != State::empty) written.partitions = {{"a", 0}, {"a", 1}, {"b", 0}};

            const auto read = decode_value(encode_value(written));
            QCOMPARE(read.has_value(), number >= 0 && number < 8);
            if (read) {
                QCOMPARE(*read, written);
                QCOMPARE(state_named(name(written.state)), written.state);
            }
        }

        QVERIFY(!state_named("ongoing"));
    }
};

RIPARIUM_TEST(TransactionLogTest)
#include "transaction_log_test.moc"
