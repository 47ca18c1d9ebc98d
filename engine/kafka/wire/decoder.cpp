#include "kafka/wire/decoder.h"

#include <algorithm>
#include <fmt/format.h>

namespace wire {
namespace {

/// The maximum number of elements to reserve in advance. Longer arrays grow as they are read.
constexpr std::int64_t max_reserved_elements = 1024;
/// Charged for each tagged field, which bounds the time spent on a message made of empty tags.
constexpr std::size_t tag_cost = 64;

} // namespace

Decoder::Decoder(base::Buffer body, std::int16_t version, bool flexible, const DecodeLimits& limits)
    : Visitor(version, flexible), body_(std::move(body)), at_(body_.data()), end_(at_ + body_.size()),
      limits_(limits) {
    tagged_fields_ = false;
}

base::Error Decoder::error() const {
    const bool over_limit = elements_ > limits_.max_elements || expanded_bytes_ > limits_.max_expanded_bytes;
    return {over_limit ? kafka::ErrorCode::message_too_large : kafka::ErrorCode::invalid_request,
            fmt::format("{} at byte {} of {}, field {}", failure_reason_, failed_at_, body_.size(),
                        failed_field_)};
}

void Decoder::fail(const char* name, const char* why) {
    if (!failed_) {
        failed_ = true;
        failed_field_ = name;
        failure_reason_ = why;
        failed_at_ = position();
    }
    at_ = end_;
}

void Decoder::expect_end() {
    if (!failed_ && at_ != end_) fail("(end)", "bytes are left over");
}

void Decoder::read(Struct& part) {
    const bool plain = std::exchange(plain_fields_, true);
    const bool tagged = std::exchange(tagged_fields_, false);
    const std::size_t outer_strings = std::exchange(string_bytes_, 0);
    const std::size_t elements_before = elements_;

    part.fields(*this);
    if (flexible()) read_tags(part);
    count_expanded("(strings)",
                   std::exchange(string_bytes_, outer_strings) * (1 + elements_ - elements_before));

    plain_fields_ = plain;
    tagged_fields_ = tagged;
}

void Decoder::read_tags(Struct& part) {
    const auto count = static_cast<std::int32_t>(uvarint("(tagged fields)"));
    plain_fields_ = false;
    tagged_fields_ = true;

    for (std::int32_t i = 0; i < count && charge("(tag)", tag_cost) && count_elements("(tag)", 1); ++i) {
        Tag tag{.number = uvarint("(tag)")};
        const std::uint32_t size = uvarint("(tag size)");

        Tag* outer = std::exchange(tag_, &tag);
        part.fields(*this);
        tag_ = outer;

        // As in Kafka, the declared size matters only for skipping an unknown tag.
        const std::size_t begin = position();
        if (!tag.known && !failed_ && take("(tagged field)", size) != nullptr)
            unknown_tag(tag.number, begin, position());
    }
}

bool Decoder::begin_tag(const char*, const FieldSpec& spec) {
    if (failed_ || tag_->number != static_cast<std::uint32_t>(spec.tag)) return false;
    tag_->known = true;
    return true;
}

const Byte* Decoder::take(const char* name, std::size_t n) {
    if (n > left()) [[unlikely]] {
        fail(name, "the message ends too early");
        return nullptr;
    }
    const Byte* p = at_;
    at_ += n;
    return p;
}

bool Decoder::charge(const char* name, std::size_t bytes) {
    memory_ += bytes;
    if (memory_ > max_array_memory) fail(name, "the arrays take too much memory");
    return !failed_;
}

bool Decoder::count_elements(const char* name, std::size_t count) {
    elements_ += count;
    if (elements_ > limits_.max_elements) [[unlikely]]
        fail(name, "the request has too many array elements (split it into smaller requests)");
    return !failed_;
}

bool Decoder::count_expanded(const char* name, std::size_t bytes) {
    expanded_bytes_ += bytes;
    if (expanded_bytes_ > limits_.max_expanded_bytes) [[unlikely]]
        fail(name, "the names and values of the request are too large (split it into smaller requests)");
    return !failed_;
}

std::uint32_t Decoder::uvarint(const char* name) {
    std::uint32_t v = 0;
    for (unsigned shift = 0; shift < 35; shift += 7) {
        const Byte* p = take(name, 1);
        if (p == nullptr) return 0;
        v |= (*p & 0x7fU) << shift; // Kafka also drops the bits of the fifth byte that do not fit.
        if (*p < 0x80U) return v;
    }

    fail(name, "a varint is longer than five bytes");
    return 0;
}

std::int64_t Decoder::checked(const char* name, std::int64_t length, bool nullable) {
    if (failed_) return -1;

    if (length < 0) {
        if (!nullable) fail(name, "the length is negative");
        return -1;
    }
    if (length > static_cast<std::int64_t>(left())) {
        fail(name, "the length exceeds the bytes left");
        return -1;
    }
    return length;
}

std::int64_t Decoder::length32(const char* name, bool nullable) {
    if (flexible()) return checked(name, static_cast<std::int32_t>(uvarint(name) - 1), nullable);
    std::int32_t length = -1;
    number(name, length);
    return checked(name, length, nullable);
}

std::int64_t Decoder::text_length(const char* name, const FieldSpec& spec, bool nullable) {
    if (flexible() && !spec.never_compact) {
        const std::int64_t compact = length32(name, nullable);
        if (compact > static_cast<std::int64_t>(max_string_size)) fail(name, "the text is too long");
        return failed_ ? -1 : compact;
    }
    std::int16_t length = -1;
    number(name, length);
    return checked(name, length, nullable);
}

void Decoder::visit(const char* name, bool& v, const FieldSpec&) {
    if (const Byte* p = take(name, 1)) v = *p != 0;
}

void Decoder::visit(const char* name, double& v, const FieldSpec&) {
    if (const Byte* p = take(name, sizeof(v))) v = std::bit_cast<double>(base::load_be<std::uint64_t>(p));
}

void Decoder::visit(const char* name, base::Uuid& v, const FieldSpec&) {
    if (const Byte* p = take(name, v.bytes.size())) std::copy_n(p, v.bytes.size(), v.bytes.begin());
}

void Decoder::visit(const char* name, std::string& v, const FieldSpec& spec) {
    const std::int64_t length = text_length(name, spec, false);
    if (length <= 0) return;
    const auto size = static_cast<std::size_t>(length);
    string_bytes_ += size;
    v.assign(reinterpret_cast<const char*>(take(name, size)), size);
}

void Decoder::visit(const char* name, std::optional<std::string>& v, const FieldSpec& spec) {
    const std::int64_t length = text_length(name, spec, null_allowed(spec));
    if (length < 0) return;
    const auto size = static_cast<std::size_t>(length);
    string_bytes_ += size;
    v.emplace(reinterpret_cast<const char*>(take(name, size)), size);
}

void Decoder::visit(const char* name, std::vector<Byte>& v, const FieldSpec&) {
    const std::int64_t length = length32(name, false);
    if (length <= 0 || !count_expanded(name, static_cast<std::size_t>(length))) return;
    const Byte* p = take(name, static_cast<std::size_t>(length));
    v.assign(p, p + length);
}

void Decoder::visit(const char* name, std::optional<std::vector<Byte>>& v, const FieldSpec& spec) {
    const std::int64_t length = length32(name, null_allowed(spec));
    if (length < 0 || !count_expanded(name, static_cast<std::size_t>(length))) return;
    const Byte* p = take(name, static_cast<std::size_t>(length));
    v.emplace(p, p + length);
}

void Decoder::visit(const char* name, Records& v, const FieldSpec& spec) {
    const std::int64_t length = length32(name, null_allowed(spec));
    if (length < 0) return;
    v.null = false;
    const std::size_t begin = position();
    take(name, static_cast<std::size_t>(length));
    v.parts.push_back(body_.slice(begin, static_cast<std::size_t>(length)));
}

void Decoder::visit(const char*, Struct& v, const FieldSpec&) {
    read(v);
}

void Decoder::visit(const char* name, StructRef& v, const FieldSpec& spec) {
    std::int8_t marker = -1;
    number(name, marker);

    // In a tagged field, Kafka writes null as 0 instead of -1.
    if (failed_ || marker < 0 || (marker == 0 && spec.tag >= 0)) return v.set_null();
    read(v.make());
}

void Decoder::visit(const char* name, ArrayRef& v, const FieldSpec& spec) {
    // Every element takes a byte at least, so the count is bounded like a length.
    const std::int64_t count = length32(name, null_allowed(spec));
    if (count < 0) {
        if (!failed_) v.set_null();
        return;
    }

    constexpr std::int64_t bytes_per_element = 16;
    const std::int64_t counted = v.element_size() == 1 ? count / bytes_per_element : count;
    if (!count_elements(name, static_cast<std::size_t>(counted))) return;

    const std::size_t outer_strings = std::exchange(string_bytes_, 0);
    v.start(static_cast<std::size_t>(std::min(count, max_reserved_elements)));
    for (std::int64_t i = 0; i < count && !failed_; ++i) {
        if (charge(name, v.element_size())) v.visit_new(*this);
    }
    count_expanded(name, std::exchange(string_bytes_, outer_strings));
}

} // namespace wire
