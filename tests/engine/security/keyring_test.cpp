// The keys for encryption at rest.
#ifndef Q_MOC_RUN
#include "io/crypto/keyring.h"
#include "io/crypto/sealed_blocks.h"
#include "support/test_program.h"
#endif

using namespace crypto;

namespace {

constexpr base::TimestampMs keyring_now = 1'800'000'000'000, keyring_day = 86'400'000;

QString keyring_error_text(const base::Error& error) {
    return QString::fromStdString(error.detail);
}

std::string unsealed(const SecretKey& key, const std::vector<base::Byte>& sealed, std::string_view context) {
    const auto plain = unseal(key, sealed, context);
    return plain ? std::string(base::as_text(*plain)) : "(refused)";
}

} // namespace

class KeyringTest : public QObject {
    Q_OBJECT

private slots:
    void sealed_data_opens_only_with_the_same_key_and_context() {
        const SecretKey key = SecretKey::random(), other = SecretKey::random();
        auto sealed = seal(key, base::as_bytes("orders"), "a");
        QCOMPARE(unsealed(key, sealed, "a"), "orders");
        QCOMPARE(unsealed(key, seal(key, {}, "a"), "a"), "");

        QCOMPARE(unsealed(other, sealed, "a"), "(refused)");
        QCOMPARE(unsealed(key, sealed, "b"), "(refused)");
        QCOMPARE_NE(seal(key, base::as_bytes("orders"), "a"), sealed); // Every call uses a new nonce.

        for (std::size_t i = 0; i < sealed.size(); ++i) {
            sealed[i] ^= 1U;
            QCOMPARE(unsealed(key, sealed, "a"), "(refused)");
            sealed[i] ^= 1U;
        }
        QCOMPARE(unsealed(key, {sealed.begin(), sealed.begin() + 27}, "a"), "(refused)");
    }

    void a_master_key_round_trips_through_text() {
        const SecretKey key = SecretKey::random();
        const auto parsed = SecretKey::parse(key.text());
        QVERIFY(parsed);
        QVERIFY(std::ranges::equal(parsed->bytes(), key.bytes()));
        for (const char* text : {"", "\n", "12", "password"}) QVERIFY2(!SecretKey::parse(text), text);
        QVERIFY(!SecretKey::parse(std::string(64, 'g')));
        QVERIFY(!SecretKey::parse(key.text() + "00"));
    }

    void a_keyring_round_trips_through_text() {
        const SecretKey master = SecretKey::random();
        Keyring ring(master, keyring_now);
        QCOMPARE(ring.rotate(keyring_now + keyring_day), 2U);
        QVERIFY(ring.disable(1));
        const std::string text = ring.text();

        const auto parsed = Keyring::parse(text, master);
        QVERIFY(parsed);
        QCOMPARE(parsed->current(), 2U);
        QCOMPARE(parsed->keys().size(), 2U);
        QCOMPARE(parsed->keys()[0].state, KeyState::disabled);
        QVERIFY(parsed->keys()[1].current);
        QCOMPARE(parsed->keys()[1].created_ms, keyring_now + keyring_day);

        const auto before = ring.key(2), after = parsed->key(2);
        QVERIFY(before);
        QVERIFY(after);
        QVERIFY(std::ranges::equal((*before)->bytes(), (*after)->bytes()));
        VERIFY_NOT_CONTAINS(text, (*before)->text().substr(0, 64));
    }

    void a_wrong_master_key_and_a_damaged_keyring_give_different_errors() {
        const SecretKey master = SecretKey::random();
        const std::string text = Keyring(master, keyring_now).text();

        const auto other = Keyring::parse(text, SecretKey::random());
        QVERIFY(!other);
        VERIFY_CONTAINS(keyring_error_text(other.error()), "does not match the keyring");

        for (std::size_t cut = 0; cut + 2 < text.size(); cut += 7) {
            const auto damaged = Keyring::parse(text.substr(0, cut), master);
            QVERIFY(!damaged);
            VERIFY_CONTAINS(keyring_error_text(damaged.error()), "corrupt");
        }

        std::string changed = text;
        changed[text.find("\"key\":\"") + 40] ^= 1; // another hexadecimal digit
        QVERIFY(!Keyring::parse(changed, master));
    }

    void changing_the_master_key_keeps_the_data_keys() {
        Keyring ring(SecretKey::random(), keyring_now);
        const auto before = ring.key(1);
        const SecretKey next = SecretKey::random();
        ring.change_master(next);
        const auto parsed = Keyring::parse(ring.text(), next);
        QVERIFY(parsed);
        QVERIFY(std::ranges::equal((*parsed->key(1))->bytes(), (*before)->bytes()));
    }

    void a_disabled_key_is_unusable_until_it_is_enabled() {
        Keyring ring(SecretKey::random(), keyring_now);
        QVERIFY(!ring.disable(1)); // The current key cannot be disabled.

        ring.rotate(keyring_now);
        QVERIFY(ring.disable(1));
        const auto refused = ring.key(1);
        QVERIFY(!refused);
        VERIFY_CONTAINS(keyring_error_text(refused.error()), "enable it");

        QVERIFY(ring.enable(1));
        QVERIFY(ring.key(1));

        QVERIFY(!ring.enable(7));
        QVERIFY(!ring.disable(7));
        QVERIFY(!ring.key(7));
    }

    void a_key_is_deleted_after_its_waiting_period() {
        Keyring ring(SecretKey::random(), keyring_now);
        ring.rotate(keyring_now);
        ring.rotate(keyring_now);

        QVERIFY(!ring.schedule_deletion(1, keyring_now, 6));
        QVERIFY(!ring.schedule_deletion(1, keyring_now, 31));
        QVERIFY(!ring.schedule_deletion(3, keyring_now, 7));

        QVERIFY(ring.schedule_deletion(1, keyring_now, 7));
        QVERIFY(ring.schedule_deletion(2, keyring_now, 7));
        QVERIFY(!ring.key(1));
        QVERIFY(ring.enable(2)); // Cancels the deletion.

        QCOMPARE(ring.delete_due(keyring_now + 7 * keyring_day - 1), 0U);
        QCOMPARE(ring.delete_due(keyring_now + 7 * keyring_day), 1U);
        QVERIFY(!ring.enable(1));
        QVERIFY(ring.key(2));
        QCOMPARE(ring.rotate(keyring_now), 4U);
    }

    void the_plaintext_size_follows_from_the_stored_size() {
        for (std::uint64_t size = 0; size < 3 * SealedBlocks::page; ++size) {
            const std::uint64_t stored = SealedBlocks::stored_size(size);
            QCOMPARE(SealedBlocks::plaintext_size(stored), size);
            QCOMPARE_GE(stored, size);
            QCOMPARE_LE(stored, size + 3 * SealedBlocks::page);
        }
    }
};

RIPARIUM_TEST(KeyringTest)
#include "keyring_test.moc"
