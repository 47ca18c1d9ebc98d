// Mutated certificates, distinguished names, principal mapping rules and key files. RIPARIUM_SEED repeats a
// run and RIPARIUM_FUZZ_ROUNDS lengthens it.

#include "base/rng.h"
#include "fuzz/secrets_fuzz.h"
#include "io/crypto/certificates.h"
#include "io/crypto/keyring.h"
#include "support/test_program.h"

namespace {

using namespace std::string_literals;

constexpr int secret_readers = 4;

std::uint64_t secrets_setting(const char* name, std::uint64_t or_else) {
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariable(name).toULongLong() : or_else;
}

/// Valid inputs for each parser, as a starting point for mutation.
std::vector<std::string> good_input(int reader) {
    const auto ca = crypto::create_ca("CN=a", crypto::validity_period(0, 9)).value();
    switch (reader) {
    case 0:
        return {ca.certificates, ca.key, *crypto::revocation_list(ca, {}, 0)};
    case 1:
        return {"CN=app,OU=x+UID=7,O=Acme\\, Inc.", "1.2.840.113549.1.9.1=a,C=DE", "CN=\\ a\\00\\e1\\ba\\bf"};
    case 2:
        return {"RULE:^CN=(.*?),O=(.*)$/$1@$2/L,DEFAULT\0CN=app,O=Acme"s, "RULE:(a+)+b/$0/\0aaaaaaaa"s};
    default:
        return {crypto::Keyring(crypto::SecretKey::random(), 0).text(), std::string(4096, 'x')};
    }
}

} // namespace

class SecretsFuzzTest : public QObject {
    Q_OBJECT
private slots:
    void mutated_inputs_keep_the_invariants() {
        const std::uint64_t seed = secrets_setting("RIPARIUM_SEED", base::Rng::from_system().next());
        qInfo("RIPARIUM_SEED=%llu", static_cast<unsigned long long>(seed));
        base::Rng rng(seed);

        constexpr std::string_view special_bytes = ",=+\\#\"/$(*0";
        const std::uint64_t rounds = secrets_setting("RIPARIUM_FUZZ_ROUNDS", 20) * 50;
        for (int reader = 0; reader < secret_readers; ++reader) {
            const auto known = good_input(reader);
            for (std::uint64_t round = 0; round < rounds; ++round) {
                std::string input = static_cast<char>(reader) + known[rng.below(known.size())];

                while (rng.chance(2, 3)) {
                    const std::size_t at = 1 + rng.below(input.size());
                    const char other = rng.chance(1, 2) ? special_bytes[rng.below(special_bytes.size())]
                                                        : static_cast<char>(rng.next());
                    if (rng.chance(1, 3))
                        input.insert(std::min(at, input.size()), 1, other);
                    else if (rng.chance(1, 9))
                        input.resize(at);
                    else if (at < input.size())
                        input[at] = other;
                }

                fuzz::read_secrets_in_anything(reinterpret_cast<const std::uint8_t*>(input.data()),
                                               input.size());
            }
        }
    }
};

RIPARIUM_TEST(SecretsFuzzTest)
#include "secrets_test.moc"
