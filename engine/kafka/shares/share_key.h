#pragma once
// Identifies a share-partition: one partition as consumed by one share group. Its text form is the
// FindCoordinator key of its share coordinator. Plain values; any thread. Source: KIP-932.

#include "base/uuid.h"

#include <charconv>
#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace shares {

struct ShareKey {
    std::string group;
    base::TopicId topic;
    std::int32_t partition = 0;

    auto operator<=>(const ShareKey&) const = default;
    /// Formats the key as "groupId:topicId:partition".
    std::string text() const { return group + ':' + topic.text() + ':' + std::to_string(partition); }
    /// Returns nullopt for an invalid key. As in Kafka, a group id with a colon is invalid.
    static std::optional<ShareKey> parse(std::string_view text) {
        const auto first = text.find(':');
        const auto second = first == text.npos ? text.npos : text.find(':', first + 1);
        if (second == text.npos || text.find_first_not_of(' ') == first) return std::nullopt;

        const auto topic = base::Uuid::parse(text.substr(first + 1, second - first - 1));
        const std::string_view number = text.substr(second + 1);
        std::int32_t partition = 0;
        const auto read = std::from_chars(number.data(), number.data() + number.size(), partition);
        if (!topic || read.ec != std::errc() || read.ptr != number.data() + number.size())
            return std::nullopt;

        return ShareKey{std::string(text.substr(0, first)), *topic, partition};
    }
};

} // namespace shares
