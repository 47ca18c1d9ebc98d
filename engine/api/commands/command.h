#pragma once
// Command and Response: what a Session accepts and returns. Each family of commands has its own header in
// this folder, which lists its types, so a source depends only on the families that it uses.
// Values only; any thread. Source: decision 0058.

#include "base/error.h"
#include "base/open_variant.h"

#include <cstdint>
#include <string>

namespace api {

/// Identifies one submitted command, and is repeated in its responses. Never reused within a session.
using RequestId = std::uint64_t;

/// The header of each family specialises these two for its types.
template <class T>
inline constexpr bool is_command = false;
template <class T>
inline constexpr bool is_response = false;

struct CommandTag {
    template <class T>
    static constexpr bool accepts = is_command<T>;
};
using Command = base::OpenVariant<CommandTag>;

struct ResponseTag {
    template <class T>
    static constexpr bool accepts = is_response<T>;
};
using ResponseBody = base::OpenVariant<ResponseTag>;

/// The command succeeded and has no result.
struct Done {};
/// The command failed. `detail` is a message for the user.
struct Failed : base::Error {
    using Error::Error;
    explicit Failed(base::Error error) : Error(std::move(error)) {}
};

using GenericResponses = base::TypeList<Done, Failed>;
template <base::ListedIn<GenericResponses> T>
inline constexpr bool is_response<T> = true;

struct Response {
    RequestId request_id = 0;
    ResponseBody body;
};

} // namespace api
