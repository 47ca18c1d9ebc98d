#include "session/ipc/codec.h"

#include "api/commands/all_commands.h"
#include "base/crc32c.h"
#include "serde/filter.h"
#include "serde/schema/schema_cache.h"

#include <algorithm>
#include <boost/pfr/core.hpp>

namespace ipc {

namespace {

/// One traversal of a value writes it, reads it, or describes its type.
class Archive {
public:
    enum class Mode { write, read, describe };
    explicit Archive(Mode mode, std::string_view input = {}) : mode_(mode), input_(input) {}

    std::string output;
    bool has_read_all() const { return !failed_ && input_.empty(); }

    template <class T>
    void transfer(T& value) {
        if constexpr (std::is_arithmetic_v<T> || std::is_enum_v<T>) {
            mark(sizeof value + 16 * std::is_floating_point_v<T>);
            raw(&value, sizeof value);
        } else {
            mark('{');
            if constexpr (!std::is_empty_v<T>) boost::pfr::for_each_field(value, Each{*this});
            mark('}');
        }
    }
    void transfer(bool& value) { value = count(value, 1) != 0; }
    void transfer(base::Uuid& id) { raw(id.bytes.data(), id.bytes.size()); }
    void transfer(std::string& text) { transfer_bytes(text); }
    void transfer(std::vector<base::Byte>& bytes) { transfer_bytes(bytes); }
    void transfer(base::Buffer& buffer) {
        std::vector<base::Byte> bytes(buffer.bytes().begin(), buffer.bytes().end());
        transfer(bytes);
        buffer = base::Buffer::of(std::move(bytes));
    }
    template <class A, class B>
    void transfer(std::pair<A, B>& both) {
        transfer(both.first);
        transfer(both.second);
    }
    template <class T>
    void transfer(std::optional<T>& value) {
        if (count(value.has_value(), 1) == 0) return value.reset();
        if (!value) value = T();
        transfer(*value);
    }
    template <class T>
    void transfer(std::vector<T>& list) {
        for (std::size_t i = 0, size = count(list.size(), input_.size()); i < size && !failed_; ++i)
            transfer(i < list.size() ? list[i] : list.emplace_back());
    }
    template <class K, class V>
    void transfer(std::map<K, V>& map) {
        std::vector<std::pair<K, V>> list(map.begin(), map.end());
        transfer(list);
        map.insert(list.begin(), list.end());
    }
    template <class... T>
    void transfer(std::variant<T...>& one) {
        const std::size_t which = count(one.index(), sizeof...(T) - 1);
        std::size_t index = 0;
        ((index++ == which || mode_ == Mode::describe
              ? transfer(mode_ == Mode::write ? *std::get_if<T>(&one) : one.template emplace<T>())
              : void()),
         ...);
    }
    void transfer(api::Command& command) { transfer_variant(command, api::AllCommands()); }
    void transfer(api::ResponseBody& response) { transfer_variant(response, api::AllResponses()); }
    /// A filter is sent as its source text. The receiver reads the schema files itself.
    void transfer(std::shared_ptr<const serde::Filter>& filter) {
        std::vector<std::string> texts;
        if (filter) texts = {filter->text(), filter->key_decoder().spec(), filter->value_decoder().spec()};
        transfer(texts);
        if (mode_ != Mode::read || texts.size() != 3) return;
        const auto key = serde::Decoder::from_spec(texts[1]), value = serde::Decoder::from_spec(texts[2]);
        auto parsed = key && value ? serde::Filter::parse(texts[0], *key, *value) : serde::FilterProblem();
        if (auto* made = std::get_if<serde::Filter>(&parsed))
            filter = std::make_shared<serde::Filter>(std::move(*made));
        failed_ = failed_ || !filter;
    }
    /// A schema is sent as its source text too.
    void transfer(serde::ResolvedSchemaPtr& schema) {
        serde::SchemaLookup lookup;
        if (schema) lookup = *schema;
        transfer(lookup);
        if (mode_ == Mode::read) schema = std::make_shared<serde::ResolvedSchema>(std::move(lookup));
    }

private:
    struct Each {
        Archive& archive;
        template <class T>
        void operator()(T& member) const {
            archive.transfer(member);
        }
    };
    /// Writes the position of the value's type in the list, then the value.
    template <class Variant, class... T>
    void transfer_variant(Variant& one, base::TypeList<T...>) {
        const bool held[] = {one.template is<T>()...};
        const std::size_t which =
            count(static_cast<std::size_t>(std::ranges::find(held, true) - held), sizeof...(T) - 1);
        std::size_t index = 0;
        ((index++ == which || mode_ == Mode::describe ? transfer_as<T>(one) : void()), ...);
    }
    template <class T, class Variant>
    void transfer_as(Variant& one) {
        if (mode_ != Mode::write) one = T();
        transfer(one.template get<T>());
    }
    [[gnu::noinline]] void mark(std::size_t sign) {
        if (mode_ == Mode::describe) output += static_cast<char>(sign);
    }
    [[gnu::noinline]] void raw(void* data, std::size_t size) {
        if (mode_ == Mode::write) output.append(static_cast<const char*>(data), size);
        if (mode_ != Mode::read) return;
        failed_ = failed_ || size > input_.size();
        if (!failed_) input_.remove_prefix(input_.copy(static_cast<char*>(data), size));
    }
    /// Transfers a count or a variant index. When describing a type, it is always 1.
    [[gnu::noinline]] std::size_t count(std::size_t now, std::size_t limit) {
        mark('#');
        auto number = static_cast<std::uint32_t>(now);
        raw(&number, sizeof number);
        failed_ = failed_ || (mode_ == Mode::read && number > limit);
        return mode_ == Mode::describe ? 1 : failed_ ? 0 : number;
    }
    template <class Bytes>
    void transfer_bytes(Bytes& bytes) {
        bytes.resize(count(bytes.size(), input_.size()));
        raw(bytes.data(), bytes.size());
    }

    Mode mode_;
    std::string_view input_;
    bool failed_ = false;
};

template <class T>
Archive run_archive(Archive::Mode mode, T& value, std::string_view input = {}) {
    Archive archive(mode, input);
    archive.transfer(value);
    return archive;
}

} // namespace

std::uint32_t fingerprint() {
    std::pair<IpcRequest, api::Batch> all;
    return base::crc32c(base::as_bytes(run_archive(Archive::Mode::describe, all).output));
}

std::uint32_t event_fingerprint() {
    api::Event event;
    return base::crc32c(base::as_bytes(run_archive(Archive::Mode::describe, event).output));
}

std::string encode(api::Event event) {
    return run_archive(Archive::Mode::write, event).output;
}

bool decode(std::string_view bytes, api::Event& event) {
    return run_archive(Archive::Mode::read, event, bytes).has_read_all();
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
