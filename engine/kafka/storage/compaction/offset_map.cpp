#include "kafka/storage/compaction/offset_map.h"

#include <algorithm>
#include <bit>
#include <cstring>

namespace storage {
namespace {

constexpr std::size_t initial_slots = 1024;
/// The maximum load factor. Probing gets slow above it.
constexpr std::size_t load_numerator = 4;
constexpr std::size_t load_denominator = 5;

struct SipState {
    std::uint64_t v0, v1, v2, v3;

    void rounds(int count) {
        for (; count > 0; --count) {
            v0 += v1;
            v2 += v3;
            v1 = std::rotl(v1, 13) ^ v0;
            v3 = std::rotl(v3, 16) ^ v2;
            v0 = std::rotl(v0, 32);

            v2 += v1;
            v0 += v3;
            v1 = std::rotl(v1, 17) ^ v2;
            v3 = std::rotl(v3, 21) ^ v0;
            v2 = std::rotl(v2, 32);
        }
    }
    void absorb(std::uint64_t word) {
        v3 ^= word;
        rounds(2);
        v0 ^= word;
    }
    std::uint64_t fold() const { return v0 ^ v1 ^ v2 ^ v3; }
};

} // namespace

KeyDigest digest_of(base::Bytes key, std::uint64_t secret, std::uint64_t secret2) {
    static_assert(std::endian::native == std::endian::little, "words are read as they lie in memory");
    SipState state{0x736f6d6570736575U ^ secret, 0x646f72616e646f6dU ^ secret2 ^ 0xeeU,
                   0x6c7967656e657261U ^ secret, 0x7465646279746573U ^ secret2};

    const std::uint64_t length = key.size();
    std::uint64_t word = 0;
    for (; key.size() >= sizeof(word); key = key.subspan(sizeof(word))) {
        std::memcpy(&word, key.data(), sizeof(word));
        state.absorb(word);
    }

    word = length << 56U;
    for (std::size_t i = 0; i < key.size(); ++i) word |= std::uint64_t{key[i]} << 8U * i;
    state.absorb(word);

    state.v2 ^= 0xeeU;
    state.rounds(4);
    KeyDigest digest{.low = state.fold(), .high = 0};

    state.v1 ^= 0xddU;
    state.rounds(4);
    digest.high = state.fold();
    return digest;
}

OffsetMap::OffsetMap(std::size_t max_bytes, std::uint64_t secret)
    : max_slots_(std::max<std::size_t>(max_bytes / sizeof(Slot), 2)), secret_(secret) {
    slots_.resize(std::min(initial_slots, max_slots_));
}

std::size_t OffsetMap::place(const std::vector<Slot>& slots, const KeyDigest& key) {
    auto at = static_cast<std::size_t>(((key.low >> 32U) * slots.size()) >> 32U);
    while (slots[at].offset >= 0 && slots[at].key != key) at = at + 1 == slots.size() ? 0 : at + 1;
    return at;
}

bool OffsetMap::grow() {
    if (slots_.size() >= max_slots_) return false;
    std::vector<Slot> larger(std::min(2 * slots_.size(), max_slots_));
    for (const Slot& slot : slots_) {
        if (slot.offset >= 0) larger[place(larger, slot.key)] = slot;
    }
    slots_ = std::move(larger);
    return true;
}

bool OffsetMap::put(base::Bytes key, base::Offset offset) {
    const KeyDigest digest = digest_of(key, secret_, ~secret_);
    std::size_t at = place(slots_, digest);

    if (slots_[at].offset < 0) {
        if ((size_ + 1) * load_denominator > slots_.size() * load_numerator) {
            if (!grow()) return false;
            at = place(slots_, digest);
        }
        ++size_;
    }

    slots_[at] = {digest, offset.value};
    return true;
}

std::optional<base::Offset> OffsetMap::find(base::Bytes key) const {
    const Slot& slot = slots_[place(slots_, digest_of(key, secret_, ~secret_))];
    if (slot.offset < 0) return std::nullopt;
    return base::Offset(slot.offset);
}

} // namespace storage
