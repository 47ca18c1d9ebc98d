#pragma once
// Command and Response: what a Session accepts and returns. Each family of commands has its own header in
// this folder, which lists its types, so a source depends only on the families that it uses.
// Values only; any thread. Source: decision 0059.

#include "api/commands/declarations.h"
#include "api/commands/impact.h"
#include "base/error.h"
#include "base/open_variant.h"

#include <concepts>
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

/// A command declares `static constexpr Effect effect`, or `Impact impact() const` if its members matter.
template <class T>
concept DeclaresEffect = std::same_as<decltype(T::effect), const Effect>;
template <class T>
concept DeclaresImpact = std::same_as<decltype(&T::impact), Impact (T::*)() const>;

template <class T>
concept DeclaresRefresh = std::same_as<decltype(&T::refresh), Refresh (T::*)() const>;

/// The member that names what a command acts on, or empty.
template <class T>
std::string subject_of(const T& command) {
    if constexpr (requires { std::string(command.name); })
        return std::string(command.name);
    else if constexpr (requires { std::string(command.topic); })
        return std::string(command.topic);
    else if constexpr (requires { std::string(command.subject); })
        return std::string(command.subject);
    else if constexpr (requires { std::string(command.group); })
        return std::string(command.group);
    else if constexpr (requires { std::string(command.ref.name); })
        return std::string(command.ref.name);
    else
        return {};
}

class Command : public base::OpenVariant<CommandTag> {
public:
    Command() = default;
    template <base::AlternativeOf<CommandTag> T>
        requires DeclaresEffect<T> || DeclaresImpact<T>
    Command(T value)
        : OpenVariant(std::move(value)), impact_(&declared_impact<T>) { // Implicit, like std::variant.
        subject_ = [](const Command& command) { return subject_of(command.get<T>()); };
        if constexpr (DeclaresRefresh<T>)
            refresh_ = [](const Command& command) { return command.get<T>().refresh(); };
    }

    /// An empty command counts as destructive.
    Impact impact() const { return value_size() > 0 ? impact_(*this) : Impact(); }
    /// Empty for a command that does not change the brokers itself.
    Refresh refresh() const { return refresh_ && value_size() > 0 ? refresh_(*this) : Refresh(); }
    /// See subject_of(). It lets the list of changes name the subject of a feature's command.
    std::string subject() const { return subject_ && value_size() > 0 ? subject_(*this) : std::string(); }

    /// Marks the command as the undo of a recorded change. See change_commands.h.
    void set_undoes(std::int64_t change) { undoes_ = change; }
    /// The ID of that change, or 0.
    std::int64_t undoes() const { return undoes_; }

    /// Records that the user has confirmed the impact, which a production context requires.
    void confirm() { is_confirmed_ = true; }
    bool is_confirmed() const { return is_confirmed_; }

private:
    template <class T>
    static Impact declared_impact(const Command& command) {
        if constexpr (DeclaresImpact<T>)
            return command.get<T>().impact();
        else
            return {T::effect};
    }

    Impact (*impact_)(const Command&) = nullptr;
    Refresh (*refresh_)(const Command&) = nullptr;
    std::string (*subject_)(const Command&) = nullptr;
    std::int64_t undoes_ = 0;
    bool is_confirmed_ = false;
};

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

template <class C>
struct DeclaredResponse : std::type_identity<Done> {};
template <class C>
    requires requires { typename C::Response; }
struct DeclaredResponse<C> : std::type_identity<typename C::Response> {};

/// The response of a command that succeeds: Done, unless the command declares `using Response = ...`.
template <class C>
using ResponseOf = DeclaredResponse<C>::type;

using GenericResponses = base::TypeList<Done, Failed>;
template <base::ListedIn<GenericResponses> T>
inline constexpr bool is_response<T> = true;

struct Response {
    RequestId request_id = 0;
    ResponseBody body;
};

} // namespace api
