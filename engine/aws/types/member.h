#pragma once
// A member of a generated request or response, which may be absent. As in Protocol Buffers, reading an absent
// member gives an empty value, so a chain of them needs no checks. A plain value; any thread.

#include "base/json/fields.h"

#include <map>

namespace aws {

using Timestamp = base::JsonTime;

template <class T>
struct Member {
    std::optional<T> optional;

    Member() = default;
    Member(T value) : optional(std::move(value)) {}
    template <class U>
    Member(const std::optional<U>& value) : optional(value) {}
    /// Takes a string literal or view for a string, and epoch milliseconds for a Timestamp.
    template <class U>
        requires(std::is_same_v<T, std::string> && std::is_convertible_v<const U&, std::string_view>) ||
                (std::is_same_v<T, Timestamp> && std::is_integral_v<U>)
    Member(const U& value) : optional(T(value)) {}

    bool is_set() const { return optional.has_value(); }
    const T& operator*() const {
        static const T empty{};
        return optional ? *optional : empty;
    }
    const T* operator->() const { return &**this; }
    T value_or(T otherwise) const { return optional.value_or(std::move(otherwise)); }
    /// Makes the member present.
    T& edit() { return optional ? *optional : optional.emplace(); }

    bool operator==(const Member& other) const { return optional == other.optional; }
};

/// The constant `operation` of each request type.
struct OperationName {
    std::string_view service; ///< The name in a SigV4 credential scope.
    std::string_view name;
    std::string_view route; ///< Only for a REST service, such as "GET /v1/clusters/{clusterArn}".
};

/// The response of an operation without output.
struct NoResponse {
    void fields(base::JsonFields&) {}
};

} // namespace aws
