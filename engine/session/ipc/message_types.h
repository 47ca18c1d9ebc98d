#pragma once
// The extension point of the codec: the types that can be sent to another process. message_types() of
// archive.h creates the values. Any thread.

#include "api/commands/command.h"
#include "api/rows/feature_rows.h"

namespace ipc {

class Archive;

template <class Variant>
struct MessageType {
    const std::type_info* type;
    void (Archive::*transfer)(Variant&);
};

struct MessageTypes {
    std::vector<MessageType<api::Command>> commands;
    std::vector<MessageType<api::ResponseBody>> responses;
    std::vector<void (Archive::*)(api::FeatureRows&)> rows;
};

/// The types of api/commands, followed by those of the features.
const MessageTypes& all_message_types();

} // namespace ipc
