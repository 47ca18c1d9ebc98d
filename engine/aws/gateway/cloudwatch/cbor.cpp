#include "aws/gateway/cloudwatch/cbor.h"

#include "base/base64.h"
#include "base/bytes.h"
#include "base/utf8.h"

#include <cbor.h>
#include <cmath>

namespace gateway {
namespace {

constexpr std::uint64_t cbor_epoch_tag = 1;

/// One step of libcbor's streaming decoder. Its cbor_load() is not used, because it allocates the lengths
/// that a client declares.
struct CborToken {
    enum Kind { invalid, scalar, bytes, text, array, map, tag };
    Kind kind = invalid;
    std::optional<std::uint64_t> argument{}; ///< A length or a tag. Unset for an indefinite length.
    std::string_view content{};
    base::Json value{};
};

template <CborToken::Kind kind, class... Argument>
void on_cbor_head(void* token, Argument... argument) {
    *static_cast<CborToken*>(token) = {kind, argument...};
}

template <CborToken::Kind kind, class Size>
void on_cbor_string(void* token, cbor_data data, Size size) {
    *static_cast<CborToken*>(token) = {kind, size, {reinterpret_cast<const char*>(data), size}};
}

template <class Value>
void on_cbor_scalar(void* token, Value value) {
    on_cbor_head<CborToken::scalar>(token);
    static_cast<CborToken*>(token)->value = value;
}

cbor_callbacks cbor_token_callbacks() {
    const auto positive = [](void* token, auto number) {
        std::in_range<std::int64_t>(number) ? on_cbor_scalar(token, static_cast<std::int64_t>(number))
                                            : on_cbor_scalar(token, std::uint64_t{number});
    };
    const auto negative = [](void* token, auto number) {
        if (std::in_range<std::int64_t>(number))
            on_cbor_scalar(token, -1 - static_cast<std::int64_t>(number));
    };
    const auto real = [](void* token, auto number) {
        if (std::isfinite(number)) return on_cbor_scalar(token, double{number});
        on_cbor_scalar(token, std::isnan(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity");
    };

    cbor_callbacks on = cbor_empty_callbacks;
    std::tie(on.uint8, on.uint16, on.uint32, on.uint64) = std::tie(positive, positive, positive, positive);
    std::tie(on.negint8, on.negint16, on.negint32, on.negint64) =
        std::tie(negative, negative, negative, negative);
    on.float2 = on.float4 = real;
    on.float8 = real;
    on.boolean = on_cbor_scalar;
    on.null = on.undefined = on_cbor_head<CborToken::scalar>;

    on.byte_string = on_cbor_string<CborToken::bytes>;
    on.byte_string_start = on_cbor_head<CborToken::bytes>;
    on.string = on_cbor_string<CborToken::text>;
    on.string_start = on_cbor_head<CborToken::text>;

    on.array_start = on_cbor_head<CborToken::array, std::size_t>;
    on.indef_array_start = on_cbor_head<CborToken::array>;
    on.map_start = on_cbor_head<CborToken::map, std::size_t>;
    on.indef_map_start = on_cbor_head<CborToken::map>;
    on.tag = on_cbor_head<CborToken::tag, std::uint64_t>;
    return on;
}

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
    base::Json fail() {
        failed_ = true;
        rest_ = {};
        return {};
    }

    CborToken next() {
        static const cbor_callbacks callbacks = cbor_token_callbacks();
        CborToken token;
        if (!rest_.empty()) {
            rest_.remove_prefix(
                cbor_stream_decode(base::as_bytes(rest_).data(), rest_.size(), &callbacks, &token).read);
        }
        return token;
    }

    /// Whether the container has another element after `count` of them. Consumes the "break" at its end.
    /// Nothing is reserved for a declared length, and every element takes at least a byte.
    bool has_more(const CborToken& container, std::size_t count) {
        if (container.argument) return !failed_ && count < *container.argument;
        if (!rest_.starts_with('\xff')) return !failed_;
        rest_.remove_prefix(1);
        return false;
    }

    std::string string(const CborToken& whole) {
        std::string joined(whole.content);
        while (!whole.argument && has_more(whole, 0)) {
            const CborToken chunk = next();
            if (chunk.kind != whole.kind || !chunk.argument) fail();
            joined += chunk.content;
        }
        return joined;
    }

    base::Json item(int depth) {
        constexpr int max_depth = 32;
        if (depth > max_depth) return fail();

        const CborToken it = next();
        switch (it.kind) {
        case CborToken::scalar:
            return it.value;
        case CborToken::bytes:
            return base::Json(base::to_base64(base::as_bytes(string(it))));
        case CborToken::text:
            return base::Json(base::as_utf8(string(it)));
        case CborToken::array: {
            base::JsonArray array;
            while (has_more(it, array.size())) array.push_back(item(depth + 1));
            return array;
        }
        case CborToken::map: {
            base::JsonObject object;
            for (std::size_t count = 0; has_more(it, count); ++count) {
                const CborToken key = next();
                if (key.kind != CborToken::text) return fail();
                const std::string name = base::as_utf8(string(key));
                object.insert_or_assign(name, item(depth + 1));
            }
            return object;
        }
        case CborToken::tag: {
            base::Json seconds = item(depth + 1);
            return it.argument == cbor_epoch_tag && seconds.is_number() ? seconds : fail();
        }
        case CborToken::invalid:
            break;
        }
        return fail();
    }

    std::string_view rest_;
    bool failed_ = false;
};

/// Appends the output of one of libcbor's cbor_encode functions.
template <class Encode, class... Value>
void append_encoded(std::string& out, Encode encode, Value... value) {
    unsigned char head[9];
    out.append(reinterpret_cast<const char*>(head), encode(value..., head, sizeof head));
}

void append_cbor_text(std::string& out, std::string_view bytes) {
    const std::string text = base::as_utf8(bytes);
    append_encoded(out, cbor_encode_string_start, text.size());
    out += text;
}

void append_cbor(std::string& out, const base::Json& value, bool is_time) {
    if (is_time && value.is_number()) append_encoded(out, cbor_encode_tag, cbor_epoch_tag);

    if (const auto* object = value.if_object()) {
        append_encoded(out, cbor_encode_map_start, object->size());
        for (const auto& member : *object) {
            const std::string_view name = member.key();
            append_cbor_text(out, name);
            append_cbor(out, member.value(),
                        name.ends_with("Timestamp") || name == "Timestamps" || name == "LastModified");
        }
    } else if (const auto* array = value.if_array()) {
        append_encoded(out, cbor_encode_array_start, array->size());
        for (const base::Json& item : *array) append_cbor(out, item, is_time);
    } else if (value.is_string()) {
        append_cbor_text(out, value.get_string());
    } else if (value.is_double()) {
        append_encoded(out, cbor_encode_double, value.get_double());
    } else if (value.is_int64() && value.get_int64() < 0) {
        append_encoded(out, cbor_encode_negint, static_cast<std::uint64_t>(-1 - value.get_int64()));
    } else if (value.is_number()) {
        append_encoded(out, cbor_encode_uint, value.to_number<std::uint64_t>());
    } else if (value.is_bool()) {
        append_encoded(out, cbor_encode_bool, value.get_bool());
    } else {
        append_encoded(out, cbor_encode_null);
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
