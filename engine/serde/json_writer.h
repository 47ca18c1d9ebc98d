#pragma once
// A streaming JSON writer with a size limit, because a small hostile input can expand enormously. Private to
// engine/serde.

#include "base/bytes.h"
#include "serde/member_set.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <string_view>
#include <utility>

namespace serde {

class JsonWriter {
public:
    /// For editing, decoders also check whether their JSON can be encoded as the same data.
    enum class Purpose { display, editing };
    explicit JsonWriter(std::size_t limit, Purpose purpose = Purpose::display)
        : limit_(limit), purpose_(purpose) {}

    /// A decoder may leave out the outermost members that are not in the set, which must outlive the writer.
    void set_needed_members(const MemberSet* members) { needed_members_ = members; }
    bool needs_member(std::string_view name) const {
        return !needed_members_ || needed_members_->contains(name);
    }

    void open(char bracket) {
        *begin_value(1) = bracket;
        ++size_;
        needs_comma_ = false;
    }
    void close(char bracket) {
        *make_room(1) = bracket;
        ++size_;
        needs_comma_ = true;
    }
    void name(std::string_view name);
    /// Writes a number, true, false or null verbatim.
    void raw(std::string_view token);
    void number(double value);
    void number(float value);
    template <class Integer>
    void integer(Integer value) {
        char* const at = begin_value(max_number_size);
        set_end(std::to_chars(at, at + max_number_size, +value).ptr);
    }
    void text(std::string_view text);
    /// Writes readable bytes as a string, and others as "0x…". Text that starts with "0x" counts as
    /// unreadable.
    void bytes(base::Bytes bytes);
    void hex(base::Bytes bytes);
    /// Writes a time such as "2026-11-21T10:42:18.930Z", or the seconds if the year is not in 1 to 9999.
    void time(std::int64_t seconds, std::int64_t nanoseconds);

    /// Whether the size limit is reached, so that the caller can stop.
    bool full() const { return truncated_ || size_ >= limit_; }
    std::string_view written() const { return {buffer_.data(), size_}; }
    std::string take() {
        buffer_.resize(std::exchange(size_, 0));
        return std::move(buffer_);
    }

    bool is_for_editing() const { return purpose_ == Purpose::editing; }
    /// Records that the JSON does not preserve something. `what` is a literal, such as "a 32-bit float".
    void report_loss(std::string_view what) { loss_ = what; }
    /// The last loss, or empty. REQUIRES: is_for_editing().
    std::string_view loss() const { return loss_; }

    /// A decoder calls this if it knows that encoding the JSON gives exactly the bytes that it has read.
    void report_reversible() { is_reversible_ = true; }
    bool is_reversible() const { return is_reversible_ && loss_.empty() && !full(); }

private:
    static constexpr std::size_t max_number_size = 32;

    /// Returns the end of the text, with at least `size` bytes after it. Writing them needs set_end().
    char* make_room(std::size_t size) {
        if (buffer_.size() - size_ < size) grow(size);
        return buffer_.data() + size_;
    }
    void grow(std::size_t size);
    void set_end(const char* end) { size_ = static_cast<std::size_t>(end - buffer_.data()); }
    /// Like make_room(), after the comma that a value or a name needs.
    char* begin_value(std::size_t size) {
        *make_room(size + 1) = ',';
        if (std::exchange(needs_comma_, true)) ++size_;
        return buffer_.data() + size_;
    }
    template <class Number>
    void write_shortest(Number value);
    /// Returns the start of `text` that fits the size limit.
    std::string_view truncate(std::string_view text);
    std::size_t room() const { return limit_ - std::min(limit_, size_); }

    std::string buffer_; ///< The first `size_` bytes are the text. Appending to a string is much slower.
    std::size_t size_ = 0, limit_;
    Purpose purpose_;
    const MemberSet* needed_members_ = nullptr;
    std::string_view loss_;
    bool needs_comma_ = false, truncated_ = false, is_reversible_ = false;
};

/// Whether the bytes are UTF-8 with no control characters except tabs and line endings.
bool is_readable(base::Bytes bytes);
inline std::string_view without_byte_order_mark(std::string_view text) {
    return text.starts_with("\xef\xbb\xbf") ? text.substr(3) : text;
}
/// Formats the bytes in hexadecimal, such as "0x00ff12".
std::string hex_of(base::Bytes bytes);

} // namespace serde
