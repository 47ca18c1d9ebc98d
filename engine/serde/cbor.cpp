// This does not use libcbor: its tree allocates the lengths that the data declares, and its streaming decoder
// needs more callbacks than the format has cases.

#include "serde/cbor.h"

#include "base/text_scan.h"
#include "serde/avro/scalars.h"

#include <cmath>

namespace serde {
namespace {

/// The start of a data item (section 3).
struct CborHead {
    enum Type { positive, negative, bytes, text, array, map, tag, simple };
    enum Tag { date_text, epoch, bignum, negative_bignum, decimal, uri = 32, uuid = 37, magic = 55799 };
    static constexpr unsigned one_byte = 24, two_bytes = 25, four_bytes = 26, eight_bytes = 27,
                              no_length = 31;

    Type type = positive;
    unsigned info = 0;          ///< The low five bits of the first byte.
    std::uint64_t argument = 0; ///< A value, a length or a tag.

    bool is_indefinite() const { return info == no_length; }
    bool is_integer() const { return type == positive || type == negative; }
    bool is_float() const { return type == simple && info >= two_bytes; }
    bool is_bignum() const { return type == tag && (argument == bignum || argument == negative_bignum); }
};

CborHead read_cbor_head(ByteReader& in) {
    const std::size_t begin = in.at();
    const base::Byte first = in.byte();
    CborHead head{.type = static_cast<CborHead::Type>(first >> 5U), .info = first & 31U};

    const bool has_length = head.type >= CborHead::bytes && head.type <= CborHead::map;
    if (head.info < CborHead::one_byte) {
        head.argument = head.info;
    } else if (head.info <= CborHead::eight_bytes) {
        for (const base::Byte byte : in.take(1U << (head.info - CborHead::one_byte)))
            head.argument = head.argument << 8U | byte;
    } else if (!head.is_indefinite() || !has_length) {
        in.fail_at(Why::unexpected, begin);
    }
    return head;
}

/// Whether the container has another element after `count` of them. Consumes the "break" at its end.
bool has_cbor_element(ByteReader& in, const CborHead& container, std::uint64_t count) {
    if (!container.is_indefinite()) return in.ok() && count < container.argument;
    if (ByteReader(in).byte() != 0xff) return in.ok();
    in.byte();
    return false;
}

std::string read_cbor_string(ByteReader& in, const CborHead& head) {
    const std::size_t begin = in.at();
    std::string joined(base::as_text(in.take(head.argument)));
    while (head.is_indefinite() && has_cbor_element(in, head, 0)) {
        const CborHead chunk = read_cbor_head(in);
        if (chunk.type != head.type || chunk.is_indefinite()) in.fail(Why::unexpected);
        joined += base::as_text(in.take(chunk.argument));
    }

    if (head.type == CborHead::text && !base::is_utf8(joined)) in.fail_at(Why::bad_string, begin);
    return joined;
}

/// Returns the decimal digits of an integer or a bignum. Fails for another type.
std::string read_cbor_integer(ByteReader& in, const CborHead& head) {
    if (head.type == CborHead::positive) return std::to_string(head.argument);
    if (head.type == CborHead::negative) {
        return head.argument == UINT64_MAX ? "-18446744073709551616"
                                           : '-' + std::to_string(head.argument + 1);
    }

    const CborHead content = head.is_bignum() ? read_cbor_head(in) : CborHead();
    if (content.type != CborHead::bytes) in.fail(Why::bad_number);
    std::string bits = '\0' + read_cbor_string(in, content);
    if (bits.size() > avro::max_decimal_bytes) in.fail(Why::bad_number);
    if (!in.ok()) return "0";

    // A negative bignum means -1 - n, which is ~n in two's complement.
    if (head.argument == CborHead::negative_bignum)
        for (char& byte : bits) byte = static_cast<char>(~byte);
    JsonWriter digits(avro::max_decimal_digits);
    avro::write_decimal(digits, {}, base::as_bytes(bits));
    return digits.take();
}

/// Reads [exponent, mantissa] (section 3.4.4), and returns its exact JSON number.
std::string read_cbor_decimal(ByteReader& in) {
    const CborHead pair = read_cbor_head(in);
    const std::string exponent = read_cbor_integer(in, read_cbor_head(in));
    std::string number = read_cbor_integer(in, read_cbor_head(in));
    const bool is_pair = pair.is_indefinite() ? !has_cbor_element(in, pair, 2) : pair.argument == 2;
    if (pair.type != CborHead::array || !is_pair) in.fail(Why::bad_number);

    if (exponent == "0") return number;
    const auto places =
        exponent.starts_with('-') ? avro::parse_number<std::uint8_t>(exponent.substr(1)) : std::nullopt;
    if (!places) return number + 'e' + exponent;

    const std::size_t sign = number.starts_with('-') ? 1 : 0, digits = number.size() - sign;
    if (digits <= *places) number.insert(sign, *places + 1U - digits, '0');
    return number.insert(number.size() - *places, 1, '.');
}

/// REQUIRES: head.is_float().
double cbor_float(const CborHead& head) {
    if (head.info == CborHead::eight_bytes) return std::bit_cast<double>(head.argument);
    if (head.info == CborHead::four_bytes)
        return std::bit_cast<float>(static_cast<std::uint32_t>(head.argument));

    // Half precision (appendix D).
    const auto exponent = static_cast<int>(head.argument >> 10U & 31U);
    const auto mantissa = static_cast<double>(head.argument & 1023U);
    double value = exponent == 0 ? std::ldexp(mantissa, -24) : std::ldexp(mantissa + 1024, exponent - 25);
    if (exponent == 31) value = mantissa == 0 ? INFINITY : NAN;
    return head.argument >> 15U != 0 ? -value : value;
}

void write_cbor_simple(ByteReader& in, JsonWriter& out, const CborHead& head) {
    if (head.info == CborHead::four_bytes) return out.number(static_cast<float>(cbor_float(head)));
    if (head.is_float()) return out.number(cbor_float(head));

    // JSON has no "undefined", which is the last of these.
    constexpr unsigned first_word = 20;
    constexpr std::string_view words[] = {"false", "true", "null", "null"};
    if (head.info < first_word || head.info == CborHead::one_byte) return in.fail(Why::unexpected);
    out.raw(words[head.info - first_word]);
}

/// Writes seconds since 1970 as a time. Returns false, and reads nothing, unless they are in the usual range.
bool read_cbor_time(ByteReader& in, JsonWriter& out) {
    ByteReader ahead = in;
    const CborHead head = read_cbor_head(ahead);
    const double seconds = head.is_float() ? cbor_float(head) : static_cast<double>(head.argument);
    const bool is_in_range = seconds >= 0 && seconds < 1e10;
    if (!is_in_range || (head.type != CborHead::positive && !head.is_float())) return false;

    // A double has no finer resolution for the times of today.
    const std::int64_t microseconds = std::llround(seconds * 1e6);
    out.time(microseconds / 1'000'000, microseconds % 1'000'000 * 1000);
    in = ahead;
    return true;
}

void read_cbor_tagged(ByteReader& in, JsonWriter& out, const CborHead& head, int depth) {
    const std::uint64_t tag = head.argument;
    if (head.is_bignum()) return out.raw(read_cbor_integer(in, head));
    if (tag == CborHead::decimal) return out.raw(read_cbor_decimal(in));
    if (tag == CborHead::epoch && read_cbor_time(in, out)) return;
    if (tag == CborHead::date_text || tag == CborHead::uri || tag == CborHead::magic)
        return read_cbor(in, out, depth + 1);

    constexpr base::Byte sixteen_bytes = 0x50;
    if (tag == CborHead::uuid && in.left() > 16 && ByteReader(in).byte() == sixteen_bytes)
        return avro::write_uuid(out, in.take(17).subspan(1));

    // Another tag may change the meaning of its value, so it stays visible.
    out.open('{');
    out.name("tag");
    out.integer(tag);
    out.name("value");
    read_cbor(in, out, depth + 1);
    out.close('}');
}

/// JSON keys must be strings, so integers and byte strings are converted to text. Other key types fail.
void read_cbor_key(ByteReader& in, JsonWriter& out) {
    const std::size_t begin = in.at();
    const CborHead head = read_cbor_head(in);
    if (head.is_integer()) return out.name(read_cbor_integer(in, head));
    if (head.type > CborHead::text) return in.fail_at(Why::unexpected, begin);

    const std::string key = read_cbor_string(in, head);
    const bool is_text = head.type == CborHead::text || is_readable(base::as_bytes(key));
    out.name(is_text ? key : hex_of(base::as_bytes(key)));
}

} // namespace

void read_cbor(ByteReader& in, JsonWriter& out, int depth) {
    const CborHead head = read_cbor_head(in);
    if (!in.ok()) return;

    if (head.is_integer()) return out.raw(read_cbor_integer(in, head));
    if (head.type == CborHead::bytes) return out.bytes(base::as_bytes(read_cbor_string(in, head)));
    if (head.type == CborHead::text) return out.text(read_cbor_string(in, head));
    if (head.type == CborHead::simple) return write_cbor_simple(in, out, head);

    if (depth >= max_value_depth) return in.fail(Why::too_deep);
    if (head.type == CborHead::tag) return read_cbor_tagged(in, out, head, depth);

    const bool is_map = head.type == CborHead::map;
    out.open(is_map ? '{' : '[');
    for (std::uint64_t count = 0; !out.full() && has_cbor_element(in, head, count); ++count) {
        if (is_map) read_cbor_key(in, out);
        read_cbor(in, out, depth + 1);
    }
    out.close(is_map ? '}' : ']');
}

bool starts_like_cbor(base::Bytes bytes) {
    ByteReader in(bytes);
    const CborHead head = read_cbor_head(in);
    if (head.type == CborHead::tag) return head.argument == CborHead::magic;
    return head.type == CborHead::map && read_cbor_head(in).type == CborHead::text;
}

} // namespace serde
