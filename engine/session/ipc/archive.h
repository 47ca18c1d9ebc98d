#pragma once
// Encodes structs member by member with Boost.PFR. One thread at a time. Source: decision 0063.

#include "api/rows/faults.h"
#include "api/rows/indirect_layout.h"
#include "base/uuid.h"
#include "serde/filter.h"
#include "serde/schema/schema_cache.h"
#include "session/ipc/message_types.h"

#include <boost/pfr/core.hpp>

namespace ipc {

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
    /// Writing only reads the value.
    template <class T>
    void transfer(std::shared_ptr<const T>& shared) {
        if (count(shared != nullptr, 1) == 0) return;
        const auto value = shared ? std::const_pointer_cast<T>(shared) : std::make_shared<T>();
        transfer(*value);
        shared = value;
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
    void transfer(api::Failed& failed) {
        transfer(failed.code);
        transfer(failed.is_kafka_error);
        transfer(failed.detail);
    }
    void transfer(api::Command& command);
    void transfer(api::ResponseBody& response);
    void transfer(api::FeatureRows& rows);
    void transfer(api::IndirectLayout& layout);
    void transfer(std::shared_ptr<const serde::Filter>& filter);
    void transfer(serde::ResolvedSchemaPtr& schema);

    /// Transfers the value of a command or a response whose type is known to be T.
    template <class T, class Variant>
    void transfer_as(Variant& one) {
        if (mode_ != Mode::write) one = T();
        transfer(one.template get<T>());
    }
    template <class Row>
    void transfer_row(api::FeatureRows& rows) {
        transfer(rows.edit<Row>());
    }

private:
    struct Each {
        Archive& archive;
        template <class T>
        void operator()(T& member) const {
            archive.transfer(member);
        }
    };
    template <class Variant>
    void transfer_variant(Variant& one, const std::vector<MessageType<Variant>>& types);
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

template <class... Commands, class... Responses, class... Rows>
MessageTypes message_types(base::TypeList<Commands...>, base::TypeList<Responses...>,
                           base::TypeList<Rows...>) {
    return {{MessageType<api::Command>{&typeid(Commands), &Archive::transfer_as<Commands>}...},
            {MessageType<api::ResponseBody>{&typeid(Responses), &Archive::transfer_as<Responses>}...},
            {&Archive::transfer_row<Rows>...}};
}

} // namespace ipc
