// JSON Web Token validation: the examples of RFC 7515, and invalid tokens.
#ifndef Q_MOC_RUN
#include "base/base64.h"
#include "kafka/security/jwt.h"
#include "support/test_program.h"
#endif

#include <fmt/format.h>

using namespace security;

namespace {

/// RFC 7515, appendices A.2 and A.3: issued by "joe", expiring on 2011-03-22.
const std::string rsa_token =
    "eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9"
    "pc19yb290Ijp0cnVlfQ.cC4hiUPoj9Eetdgtv3hF80EGrhuB__dzERat0XF9g2VtQgr9PJbu3XOiZj5RZmh7AAuHIm4Bh-0Q"
    "c_lF5YKt_O8W2Fp5jujGbds9uJdbF9CUAr7t1dnZcAcQjbKBYNX4BAynRFdiuB--f_nZLgrnbyTyWzO75vRK5h6xBArLIARN"
    "PvkSjtQBMHlb1L07Qe7K0GarZRmB_eSN9383LcOLn6_dO--xi12jzDwusC-eOkHWEsqtFZESc6BfI7noOPqvhJ1phCnvWh6I"
    "eYI2w9QOYEUipUTI8np6LbgGY9Fs98rqVt5AXLIhWkWywlVmtVrBp0igcN_IoypGlUPQGe77Rw";
const std::string ec_token =
    "eyJhbGciOiJFUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9"
    "pc19yb290Ijp0cnVlfQ.DtEhU3ljbEg8L38VWAfUAqOyKAM6-Xx-F4GawxaepmXFCgfTjDxw5djxLa8ISlSApmWQxfKTUJqP"
    "P3-Kg6NU1Q";
const std::string rsa_keys =
    R"({"keys":[{"kty":"RSA","e":"AQAB","n":")"
    "ofgWCuLjybRlzo0tZWJjNiuSfb4p4fAkd_wWJcyQoTbji9k0l8W26mPddxHmfHQp-Vaw-4qPCJrcS2mJPMEzP1Pt0Bm4d4Ql"
    "L-yRT-SFd2lZS-pCgNMsD1W_YpRPEwOWvG6b32690r2jZ47soMZo9wGzjb_7OMg0LOL-bSf63kpaSHSXndS5z5rexMdbBYUs"
    "LA9e-KXBdQOS-UTo7WTBEMa2R2CapHg665xsmtdVMTBQY4uDZlxvb3qCo5ZwKh9kG4LT6_I5IhlJH7aGhyxXFvUK-DWNmoud"
    "F8NAco9_h9iaGNj8q2ethFkMLs91kzk2PAcDTW9gb54h4FRWyuXpoQ"
    R"("}]})";
const std::string ec_keys =
    R"({"keys":[{"kty":"EC","crv":"P-256","x":"f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU",)"
    R"("y":"x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0"}]})";
/// Signed with PS256 and the key id "a" by the Python package cryptography.
const std::string pss_token =
    "eyJhbGciOiJQUzI1NiIsImtpZCI6ImEifQ.eyJpc3MiOiJqb2UiLCJleHAiOjEzMDA4MTkzODB9.paBm5r-8DxIVGPJMLK9l"
    "PVwCjNEL68XQVaJ2M8VUqxrWD5SU5j8fJ4AGgW5HB04_ZiUgEwqWRx3Cq5UgNVwRufxDkyQh5vOho2jWdo4hkRFD9J6TKxmO"
    "AHbxyJ9kwQz6-BKBkxe78PtkXBZLx0C8eKcfw5P8SUiPrBaf3fnARkHi6jDvliqMW-g1rBpxRMOyYDZvxWo86MDxGNkt2jjD"
    "Ljw2wUTJq7c2oXveV9vvJbqMulT6WEiIsLfv-MufkFZT7GI6FkHCJPvUmtE23jq9hhIrfPFYPve3t-7p2A-N0HDZgtVD1Tma"
    "cuVVYXJInhK4upeYgvkJtwKqzv74SfODyw";
const std::string pss_modulus =
    "5MLD0xfiM688ZzefQE7WCZjmTqUDns_8TxmZYFeKWKbHi7287dEiua57BmOKlujo5T0tITTnQerNtio5pHTinoIvtPuG8uyn"
    "ySXzPT0VWlt1ATGFl_KKkDjt_lvWn7WO1wMLiSwUoJ3oArZ2lHlpYwg01ueIwvV9eBcx5CfWt9oDiCVm7wYbyb5gGYh4wzlH"
    "Enaq9GeNa3-uasohX_UPJ9f7DiwHeISQut9nuW1zNDcvVYA4Is5RBd79JZE0NKdqpCYHefL0HTpJflKSWGQcShkt43Yyzmd2"
    "Rag7b5XBoOI7Hke9lyBE-2RF2N9R7myk2irWxWFP5mnpuG2AWp2-rw";
constexpr base::TimestampMs in_time = 1'300'819'380'000 - 1000, too_late = 1'300'819'380'000 + 30'000;

std::string base64_unpadded(std::string text) {
    text = base::to_base64(base::as_bytes(text));
    while (text.ends_with('=')) text.pop_back();
    return text;
}

/// An unsecured JWT, as development clients send it.
std::string unsigned_token(const std::string& claims, const std::string& header = R"({"alg":"none"})") {
    return base64_unpadded(header) + "." + base64_unpadded(claims) + ".";
}

TokenRules issued_with(std::string keys) {
    TokenRules rules;
    rules.keys = std::move(keys);
    rules.user_claim = "iss";
    return rules;
}

} // namespace

class JwtTest : public QObject {
    Q_OBJECT
private slots:
    void the_tokens_of_rfc_7515_are_valid_until_they_expire() {
        for (const auto& [token, keys] : {std::pair(rsa_token, rsa_keys), std::pair(ec_token, ec_keys)}) {
            const auto read = validate_jwt(token, issued_with(keys), in_time);
            QVERIFY(read);
            QCOMPARE(read->user, std::string("joe"));
            QCOMPARE(read->expires, in_time + 1000);

            const auto late = validate_jwt(token, issued_with(keys), too_late);
            QVERIFY(!late);
            QCOMPARE(late.error().code, kafka::ErrorCode::delegation_token_expired);
        }
    }

    void a_modified_token_or_one_signed_with_another_key_is_rejected() {
        QVERIFY(!validate_jwt(rsa_token, issued_with(ec_keys), in_time));
        QVERIFY(!validate_jwt(ec_token, issued_with(rsa_keys), in_time));
        QVERIFY(!validate_jwt(rsa_token, issued_with(R"({"keys":[]})"), in_time));
        for (const std::size_t at : {std::size_t{25}, std::size_t{60}, rsa_token.size() - 9}) {
            std::string changed = rsa_token;
            changed[at] = changed[at] == 'A' ? 'B' : 'A';
            QVERIFY(!validate_jwt(changed, issued_with(rsa_keys), in_time));
        }
    }

    void with_keys_an_unsigned_token_is_rejected() {
        const std::string claims = R"({"iss":"joe","exp":1300819380})";
        QVERIFY(!validate_jwt(unsigned_token(claims), issued_with(rsa_keys), in_time));
        QVERIFY(!validate_jwt(unsigned_token(claims, R"({"alg":"RS256"})"), issued_with(rsa_keys), in_time));
        QVERIFY(!validate_jwt(unsigned_token(claims, R"({"alg":"HS256"})"), issued_with(rsa_keys), in_time));
    }

    void without_keys_only_unsigned_tokens_are_accepted() {
        const TokenRules rules;
        const auto read = validate_jwt(unsigned_token(R"({"sub":"dev","exp":1300819380.5})"), rules, in_time);
        QVERIFY(read);
        QCOMPARE(read->user, std::string("dev"));
        QCOMPARE(read->expires, in_time + 1500);
        QVERIFY(!validate_jwt(rsa_token, rules, in_time));
    }

    void audience_issuer_and_not_before_are_checked() {
        TokenRules rules;
        rules.audiences = {"kafka", "other"};
        rules.issuer = "me";

        const auto is_valid = [&](const std::string& more) {
            const std::string claims = R"({"sub":"dev","exp":1300819380)" + more + "}";
            return validate_jwt(unsigned_token(claims), rules, in_time).has_value();
        };

        QVERIFY(is_valid(R"(,"aud":"kafka","iss":"me")"));
        QVERIFY(is_valid(R"(,"aud":["x","other"],"iss":"me")"));
        QVERIFY(!is_valid(R"(,"iss":"me")"));
        QVERIFY(!is_valid(R"(,"aud":"x","iss":"me")"));
        QVERIFY(!is_valid(R"(,"aud":"kafka","iss":"you")"));
        QVERIFY(!is_valid(R"(,"aud":"kafka","iss":"me","nbf":1300819480)"));
        QVERIFY(is_valid(R"(,"aud":"kafka","iss":"me","nbf":1300819380)")); // Within the allowed clock skew.
    }

    void a_malformed_token_is_rejected() {
        const TokenRules rules;
        for (const std::string& text :
             {std::string(), std::string("."), std::string(".."), std::string("a.b"), std::string("a.b.c"),
              unsigned_token("[]"), unsigned_token("{"), unsigned_token(R"({"sub":"dev"})"),
              unsigned_token(R"({"exp":1300819380})"), unsigned_token(R"({"sub":7,"exp":1300819380})"),
              unsigned_token(R"({"sub":"dev","exp":"soon"})"), unsigned_token(R"({"sub":"dev","exp":1e300})"),
              unsigned_token(R"({"sub":"dev","exp":-1})"),
              unsigned_token(R"({"sub":"dev","exp":1300819380})", R"({"alg":"none","crit":["x"]})"),
              unsigned_token(std::string(100'000, '['))})
            QVERIFY2(!validate_jwt(text, rules, in_time), text.substr(0, 100).c_str());
    }

    void a_jwks_without_usable_keys_is_rejected() {
        QVERIFY(check_jwks(rsa_keys));
        QVERIFY(check_jwks(ec_keys));
        for (const char* text : {"", "{}", R"({"keys":7})", R"({"keys":[{"kty":"oct","k":"AAAA"}]})",
                                 R"({"keys":[{"kty":"EC","crv":"P-256","x":"AAAA","y":"AAAA"}]})",
                                 R"({"keys":[{"kty":"RSA","n":"AAAA","e":"AQAB"}]})"})
            QVERIFY2(!check_jwks(text), text);
    }

    void only_the_signing_key_with_the_tokens_key_id_is_used() {
        const auto is_valid = [](const char* id, const char* use) {
            const auto keys = fmt::format(
                R"({{"keys":[7,{{"kid":"a"}},{{"kty":"RSA","e":"AQAB","n":"{}","kid":"{}","use":"{}"}}]}})",
                pss_modulus, id, use);
            return check_jwks(keys) && validate_jwt(pss_token, issued_with(keys), in_time);
        };

        QVERIFY(is_valid("a", "sig"));
        QVERIFY(!is_valid("b", "sig"));
        QVERIFY(!is_valid("a", "enc"));

        const auto named = std::string(ec_keys).insert(10, R"("kid":"b",)");
        QVERIFY(validate_jwt(ec_token, issued_with(named), in_time)); // This token names no key.
    }

    void a_key_with_a_damaged_member_is_rejected() {
        for (const std::string_view member : {"AQAB", "ofgW", "P-256", "f83O", "x_FE"}) {
            std::string keys = rsa_keys.find(member) != rsa_keys.npos ? rsa_keys : ec_keys;
            QVERIFY2(!check_jwks(keys.replace(keys.find(member), 1, "!")), keys.c_str());
        }
        QVERIFY(!check_jwks(std::string(ec_keys).replace(ec_keys.find("f83O"), 1, "A"))); // Not on the curve.
    }

    void a_signature_in_the_wrong_form_is_rejected() {
        const std::string body = ec_token.substr(0, ec_token.rfind('.') + 1),
                          claims = R"({"sub":"dev","iss":"joe","exp":1300819380})";
        auto padded = base::from_base64(ec_token.substr(body.size())).value();
        padded.insert(padded.begin() + 32, 0);

        for (const std::string& token :
             {body + "!", body + base::to_base64(padded), unsigned_token(claims) + "AAAA",
              unsigned_token(claims, R"({"alg":"ES256"})"), unsigned_token(claims, "[]")}) {
            QVERIFY2(!validate_jwt(token, issued_with(ec_keys), in_time) && !validate_jwt(token, {}, in_time),
                     token.c_str());
        }
    }

    void a_token_is_valid_from_its_start_minus_the_clock_skew() {
        const auto token = unsigned_token(R"({"sub":"dev","nbf":31,"exp":1e12,"aud":[7,"kafka"]})");
        QVERIFY(validate_jwt(token, {.audiences = {"kafka"}}, 1000));
        QVERIFY(!validate_jwt(token, {}, 999));
        QVERIFY(validate_jwt(unsigned_token(R"({"sub":"dev","exp":0})"), {}, 0));
        QVERIFY(!validate_jwt(unsigned_token(R"({"sub":"dev","exp":-1})"), {}, 0));
    }

    void an_expiry_in_milliseconds_is_rejected() {
        QVERIFY(!validate_jwt(unsigned_token(R"({"sub":"dev","exp":1300819380000})"), {}, in_time));
    }

    void an_unreadable_not_before_claim_is_not_ignored() {
        QVERIFY(!validate_jwt(unsigned_token(R"({"sub":"dev","exp":1300819380,"nbf":1900000000000})"), {},
                              in_time));
    }

    void an_es256_signature_has_64_bytes() {
        const std::string body = ec_token.substr(0, ec_token.rfind('.') + 1);
        auto padded = base::from_base64(ec_token.substr(body.size())).value();
        for (const int at : {32, 0}) padded.insert(padded.begin() + at, 0);
        QVERIFY(!validate_jwt(body + base::to_base64(padded), issued_with(ec_keys), in_time));
    }
};

RIPARIUM_TEST(JwtTest)
#include "jwt_test.moc"
