#pragma once
// The answer to a command, typed by the response that the command declares. A reply refers to the session's
// message, so it is valid only until the callback that receives it returns. UI thread.

#include "api/commands/command.h"

#include <QString>
#include <concepts>

namespace api {
struct RecordsResponse;
} // namespace api

namespace ui {

/// The error message followed by Kafka's error name: "… (INVALID_PARTITIONS)".
QString errorText(const api::Failed& failed);

template <class Response = api::Done>
class Reply;

/// Says only whether the command has failed. Every other reply converts to it.
template <>
class Reply<api::Done> {
public:
    Reply(const api::ResponseBody& body) : body_(&body) {} // Implicit, so that callbacks need no wrapper.

    bool failed() const { return failure() != nullptr; }
    /// Null unless the command has failed.
    const api::Failed* failure() const;
    /// The errorText() of the failure, or an empty string.
    QString error() const;
    /// False if more replies follow, as in a scan or a profile.
    bool isLast() const;

protected:
    const api::ResponseBody* body_;
};

template <class Response>
class Reply : public Reply<> {
public:
    Reply(const api::ResponseBody& body) : Reply<>(body) {}

    /// Whether it holds the response.
    explicit operator bool() const { return body_->is<Response>(); }

    /// The response, or an empty one if there is none.
    const Response& operator*() const {
        static const Response empty{};
        return *this ? body_->get<Response>() : empty;
    }
    const Response* operator->() const { return &**this; }
};

/// The error of a scan, whether it has failed to start or ended early. It is empty if there is none.
QString scanError(Reply<api::RecordsResponse> reply);

/// A callback that takes the Reply of `Request`. For an api::Command, that is Reply<>.
template <class Callback, class Request>
concept ReplyCallback = std::invocable<Callback&, Reply<api::ResponseOf<Request>>>;

} // namespace ui
