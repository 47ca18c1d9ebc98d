#include "session/ipc/codec.h"

#include "api/commands/all_commands.h"
#include "api/rows/layout.h"
#include "base/crc32c.h"
#include "base/extensions.h"
#include "session/ipc/archive.h"

#include <algorithm>

namespace ipc {

namespace {

template <class T>
Archive run_archive(Archive::Mode mode, T& value, std::string_view input = {}) {
    Archive archive(mode, input);
    archive.transfer(value);
    return archive;
}

} // namespace

const MessageTypes& all_message_types() {
    static const MessageTypes types = [] {
        MessageTypes all = message_types(api::AllCommands(), api::AllResponses(), base::TypeList<>());
        for (const MessageTypes& more : base::extensions<MessageTypes>()) {
            std::ranges::copy(more.commands, std::back_inserter(all.commands));
            std::ranges::copy(more.responses, std::back_inserter(all.responses));
            std::ranges::copy(more.rows, std::back_inserter(all.rows));
        }
        return all;
    }();

    return types;
}

/// Transfers the position of the value's type in the list, then the value.
template <class Variant>
void Archive::transfer_variant(Variant& one, const std::vector<MessageType<Variant>>& types) {
    const auto held = std::ranges::find_if(types, [&](const auto& it) { return *it.type == one.type(); });
    const std::size_t which = count(static_cast<std::size_t>(held - types.begin()), types.size() - 1);
    for (std::size_t i = 0; i < types.size(); ++i)
        if (i == which || mode_ == Mode::describe) (this->*types[i].transfer)(one);
}

void Archive::transfer(api::Command& command) {
    transfer_variant(command, all_message_types().commands);

    std::int64_t undoes = command.undoes();
    transfer(undoes);
    command.set_undoes(undoes);
}

void Archive::transfer(api::ResponseBody& response) {
    transfer_variant(response, all_message_types().responses);
}

void Archive::transfer(api::FeatureRows& rows) {
    for (const auto transfer_one : all_message_types().rows) (this->*transfer_one)(rows);
}

void Archive::transfer(api::IndirectLayout& layout) {
    transfer(*layout);
}

/// A filter is sent as its source text. The receiver reads the schema files itself.
void Archive::transfer(std::shared_ptr<const serde::Filter>& filter) {
    std::vector<std::string> texts;
    if (filter) texts = {filter->text(), filter->key_decoder().spec(), filter->value_decoder().spec()};
    transfer(texts);
    auto times = filter ? filter->times() : std::vector<serde::WrittenTime>();
    transfer(times);

    if (mode_ != Mode::read || texts.size() != 3) return;
    const auto key = serde::Decoder::from_spec(texts[1]), value = serde::Decoder::from_spec(texts[2]);
    auto parsed = key && value ? serde::Filter::parse(texts[0], *key, *value) : serde::FilterProblem();
    if (auto* made = std::get_if<serde::Filter>(&parsed); made && made->set_times(std::move(times)))
        filter = std::make_shared<serde::Filter>(std::move(*made));
    failed_ = failed_ || !filter;
}

/// A schema is sent as its source text too.
void Archive::transfer(serde::ResolvedSchemaPtr& schema) {
    serde::SchemaLookup lookup;
    if (schema) lookup = *schema;
    transfer(lookup);
    if (mode_ == Mode::read) schema = std::make_shared<serde::ResolvedSchema>(std::move(lookup));
}

std::uint32_t fingerprint() {
    std::pair<IpcRequest, api::Batch> all;
    return base::crc32c(base::as_bytes(run_archive(Archive::Mode::describe, all).output));
}

std::string encode(IpcRequest request) {
    return run_archive(Archive::Mode::write, request).output;
}

std::string encode(api::Batch batch) {
    return run_archive(Archive::Mode::write, batch).output;
}

bool decode(std::string_view bytes, IpcRequest& request) {
    return run_archive(Archive::Mode::read, request, bytes).has_read_all();
}

bool decode(std::string_view bytes, api::Batch& batch) {
    return run_archive(Archive::Mode::read, batch, bytes).has_read_all();
}

} // namespace ipc
