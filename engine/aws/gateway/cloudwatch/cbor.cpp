#include "aws/gateway/cloudwatch/cbor.h"

#include "base/base64.h"
#include "base/bytes.h"
#include "base/utf8.h"

#include <bit>
#include <cmath>

namespace gateway {
namespace {

enum class CborType : unsigned { unsigned_integer, negative_integer, bytes, text, array, map, tag, simple };

/// Values of the five bits that follow the major type.
namespace cbor_info {
constexpr unsigned is_false = 20, is_true = 21, null = 22, undefined = 23, one_byte = 24, float16 = 25,
                   float32 = 26, float64 = 27, indefinite = 31;
}
constexpr std::uint64_t cbor_epoch_tag = 1;

/// After the first error, `failed_` is set and every read returns at once.
class CborReader {
public:
    explicit CborReader(std::string_view bytes) : rest_(bytes) {}

    std::optional<base::JsonObject> document() {
        base::Json value = item(0);
        if (failed_ || !rest_.empty() || !value.is_object()) return std::nullopt;
        return std::move(value.get_object());
    }

private:
    struct Head {
        CborType type = CborType::simple;
        unsigned info = cbor_info::null;
        std::uint64_t argument = 0;
    };

    base::Json fail() {
        failed_ = true;
        rest_ = {};
        return {};
    }

    std::string_view take(std::uint64_t count) {
        if (count > rest_.size()) fail();
        const std::string_view taken = rest_.substr(0, count);
        rest_.remove_prefix(taken.size());
        return taken;
    }

    Head head() {
        const std::string_view first = take(1);
        if (failed_) return {};
        const unsigned byte = static_cast<unsigned char>(first[0]);
        Head found{CborType{byte >> 5U}, byte & 31U, 0};
        if (found.info < cbor_info::one_byte) {
            found.argument = found.info;
        } else if (found.info <= cbor_info::float64) {
            for (const char next : take(1U << (found.info - cbor_info::one_byte)))
                found.argument = found.argument << 8U | static_cast<unsigned char>(next);
        } else if (found.info != cbor_info::indefinite || found.type < CborType::bytes ||
                   found.type > CborType::map) {
            fail();
        }
        return failed_ ? Head() : found;
    }

    /// Whether the container has another element after `count` of them. Consumes the "break" at its end.
    /// Nothing is reserved for a declared length, and every element takes at least a byte.
    bool has_more(const Head& container, std::size_t count) {
        if (container.info != cbor_info::indefinite) return !failed_ && count < container.argument;
        if (!rest_.starts_with('\xff')) return !failed_;
        rest_.remove_prefix(1);
        return false;
    }

    std::string string(const Head& whole) {
        if (whole.info != cbor_info::indefinite) return std::string(take(whole.argument));
        std::string joined;
        while (has_more(whole, 0)) {
            const Head chunk = head();
            if (chunk.type != whole.type || chunk.info == cbor_info::indefinite) fail();
            joined += take(chunk.argument);
        }
        return joined;
    }

    static double half_float(std::uint64_t bits) {
        const auto exponent = static_cast<int>(bits >> 10U & 31U);
        const auto fraction = static_cast<double>(bits & 1023U);
        const double size = exponent == 0    ? std::ldexp(fraction, -24)
                            : exponent != 31 ? std::ldexp(fraction + 1024, exponent - 25)
                            : fraction == 0  ? HUGE_VAL
                                             : std::nan("");
        return bits >> 15U ? -size : size;
    }

    base::Json simple(const Head& it) {
        if (it.info == cbor_info::is_false || it.info == cbor_info::is_true)
            return it.info == cbor_info::is_true;
        if (it.info == cbor_info::null || it.info == cbor_info::undefined) return {};
        if (it.info < cbor_info::float16) return fail();
        const double real = it.info == cbor_info::float16 ? half_float(it.argument)
                            : it.info == cbor_info::float32
                                ? double{std::bit_cast<float>(static_cast<std::uint32_t>(it.argument))}
                                : std::bit_cast<double>(it.argument);
        if (std::isfinite(real)) return real;
        return std::isnan(real) ? "NaN" : real > 0 ? "Infinity" : "-Infinity";
    }

    base::Json item(int depth) {
        constexpr int max_depth = 32;
        if (depth > max_depth) return fail();
        const Head it = head();
        const bool fits = it.argument >> 63U == 0;
        switch (it.type) {
        case CborType::unsigned_integer:
            return fits ? base::Json(static_cast<std::int64_t>(it.argument)) : base::Json(it.argument);
        case CborType::negative_integer:
            return fits ? base::Json(-1 - static_cast<std::int64_t>(it.argument)) : fail();
        case CborType::bytes:
            return base::Json(base::to_base64(base::as_bytes(string(it))));
        case CborType::text:
            return base::Json(base::as_utf8(string(it)));
        case CborType::array: {
            base::JsonArray array;
            while (has_more(it, array.size())) array.push_back(item(depth + 1));
            return array;
        }
        case CborType::map: {
            base::JsonObject object;
            for (std::size_t count = 0; has_more(it, count); ++count) {
                const Head key = head();
                if (key.type != CborType::text) return fail();
                const std::string name = base::as_utf8(string(key));
                object.insert_or_assign(name, item(depth + 1));
            }
            return object;
        }
        case CborType::tag: {
            base::Json seconds = item(depth + 1);
            return it.argument == cbor_epoch_tag && seconds.is_number() ? seconds : fail();
        }
        case CborType::simple:
            break;
        }
        return simple(it);
    }

    std::string_view rest_;
    bool failed_ = false;
};

void append_cbor_head(std::string& out, CborType type, unsigned info, std::uint64_t argument = 0) {
    out += static_cast<char>(static_cast<unsigned>(type) << 5U | info);
    if (info < cbor_info::one_byte) return;
    for (unsigned bytes = 1U << (info - cbor_info::one_byte); bytes > 0; --bytes)
        out += static_cast<char>(argument >> (8 * (bytes - 1)));
}

/// Writes a number or a length in its shortest form.
void append_cbor_count(std::string& out, CborType type, std::uint64_t count) {
    const unsigned info = count < cbor_info::one_byte ? static_cast<unsigned>(count)
                                                      : cbor_info::one_byte + (count > 0xFF) +
                                                            (count > 0xFFFF) + (count > 0xFFFF'FFFF);
    append_cbor_head(out, type, info, count);
}

void append_cbor_text(std::string& out, std::string_view bytes) {
    const std::string text = base::as_utf8(bytes);
    append_cbor_count(out, CborType::text, text.size());
    out += text;
}

void append_cbor(std::string& out, const base::Json& value, bool is_time) {
    if (is_time && value.is_number()) append_cbor_count(out, CborType::tag, cbor_epoch_tag);
    if (const auto* object = value.if_object()) {
        append_cbor_count(out, CborType::map, object->size());
        for (const auto& member : *object) {
            const std::string_view name = member.key();
            append_cbor_text(out, name);
            append_cbor(out, member.value(),
                        name.ends_with("Timestamp") || name == "Timestamps" || name == "LastModified");
        }
    } else if (const auto* array = value.if_array()) {
        append_cbor_count(out, CborType::array, array->size());
        for (const base::Json& item : *array) append_cbor(out, item, is_time);
    } else if (value.is_string()) {
        append_cbor_text(out, value.get_string());
    } else if (value.is_double()) {
        append_cbor_head(out, CborType::simple, cbor_info::float64,
                         std::bit_cast<std::uint64_t>(value.get_double()));
    } else if (value.is_int64() && value.get_int64() < 0) {
        append_cbor_count(out, CborType::negative_integer,
                          static_cast<std::uint64_t>(-1 - value.get_int64()));
    } else if (value.is_number()) {
        append_cbor_count(out, CborType::unsigned_integer, value.to_number<std::uint64_t>());
    } else {
        append_cbor_head(out, CborType::simple,
                         value.is_null()    ? cbor_info::null
                         : value.get_bool() ? cbor_info::is_true
                                            : cbor_info::is_false);
    }
}

} // namespace

std::optional<base::JsonObject> parse_cbor(std::string_view bytes) {
    return CborReader(bytes).document();
}

std::string to_cbor(const base::JsonObject& object) {
    std::string out;
    append_cbor(out, object, false);
    return out;
}

} // namespace gateway
