#include "kafka/wire/acl_codes.h"

#include <algorithm>
#include <array>

namespace wire {
namespace {

using Words = std::span<const std::string_view>;

constexpr std::array<std::string_view, 8> resource_types{
    "unknown", "any", "topic", "group", "cluster", "transactional-id", "delegation-token", "user"};
constexpr std::array<std::string_view, 5> pattern_types{"unknown", "any", "match", "literal", "prefixed"};
constexpr std::array<std::string_view, 16> operations{"unknown",
                                                      "any",
                                                      "all",
                                                      "read",
                                                      "write",
                                                      "create",
                                                      "delete",
                                                      "alter",
                                                      "describe",
                                                      "cluster-action",
                                                      "describe-configs",
                                                      "alter-configs",
                                                      "idempotent-write",
                                                      "create-tokens",
                                                      "describe-tokens",
                                                      "two-phase-commit"};
constexpr std::array<std::string_view, 4> permissions{"unknown", "any", "deny", "allow"};

std::string_view word_at(Words words, std::int8_t number) {
    const auto index = static_cast<std::size_t>(number);
    return number >= 0 && index < words.size() ? words[index] : words[0];
}

bool names_match_loosely(std::string_view text, std::string_view word) {
    std::size_t at = 0;
    const auto next = [](std::string_view from, std::size_t& i) {
        while (i < from.size() && (from[i] == '-' || from[i] == '_')) ++i;
        if (i == from.size()) return '\0';
        const char c = from[i++];
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };

    std::size_t of_word = 0;
    while (true) {
        const char left = next(text, at);
        if (left != next(word, of_word)) return false;
        if (left == '\0') return at == text.size();
    }
}

/// Returns the value for a name. `unknown` and `any` are not accepted.
std::optional<std::int8_t> parse_acl_code(Words words, std::string_view text) {
    constexpr std::size_t first = 2;
    for (std::size_t i = first; i < words.size(); ++i)
        if (names_match_loosely(text, words[i])) return static_cast<std::int8_t>(i);
    return std::nullopt;
}

using Op = AclOperation;
constexpr std::array topic_operations{Op::read,  Op::write,    Op::create,           Op::delete_,
                                      Op::alter, Op::describe, Op::describe_configs, Op::alter_configs};
constexpr std::array group_operations{Op::read, Op::delete_, Op::describe, Op::describe_configs,
                                      Op::alter_configs};
constexpr std::array cluster_operations{
    Op::create,           Op::alter,         Op::describe,        Op::cluster_action,
    Op::describe_configs, Op::alter_configs, Op::idempotent_write};
constexpr std::array transaction_operations{Op::write, Op::describe, Op::two_phase_commit};
constexpr std::array token_operations{Op::describe};
constexpr std::array user_operations{Op::create_tokens, Op::describe_tokens};

} // namespace

std::string_view word(ResourceType type) {
    return word_at(resource_types, static_cast<std::int8_t>(type));
}
std::string_view word(PatternType type) {
    return word_at(pattern_types, static_cast<std::int8_t>(type));
}
std::string_view word(AclOperation operation) {
    return word_at(operations, static_cast<std::int8_t>(operation));
}
std::string_view word(AclPermission permission) {
    return word_at(permissions, static_cast<std::int8_t>(permission));
}

std::optional<ResourceType> resource_type_named(std::string_view text) {
    const auto number = parse_acl_code(resource_types, text);
    return number ? std::optional(static_cast<ResourceType>(*number)) : std::nullopt;
}
std::optional<AclOperation> acl_operation_named(std::string_view text) {
    const auto number = parse_acl_code(operations, text);
    return number ? std::optional(static_cast<AclOperation>(*number)) : std::nullopt;
}

std::span<const AclOperation> operations_on(ResourceType type) {
    switch (type) {
    case ResourceType::topic:
        return topic_operations;
    case ResourceType::group:
        return group_operations;
    case ResourceType::cluster:
        return cluster_operations;
    case ResourceType::transactional_id:
        return transaction_operations;
    case ResourceType::delegation_token:
        return token_operations;
    case ResourceType::user:
        return user_operations;
    default:
        return {};
    }
}

} // namespace wire
