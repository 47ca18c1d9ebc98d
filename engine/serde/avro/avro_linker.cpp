// Resolves the names in a TypeGraph. As in Java's Avro 1.12, a name may be used before its definition, and
// may be defined again if both definitions are equal.

#include "serde/avro/operations.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>

namespace serde::avro {
namespace {

/// It bounds the printer's stack. A record takes three levels of JSON, and JsonTree reads 512.
constexpr int max_type_depth = 160;

bool has_member_types(const Type& type) {
    return type.kind == Kind::record || type.kind == Kind::union_type;
}

class Linker {
public:
    explicit Linker(TypeGraph& graph) : graph_(graph) {}

    std::optional<SchemaError> run() {
        for (TypeIndex i = 0; i < graph_.types.size(); ++i)
            if (is_named(graph_[i].kind)) definitions_.emplace(graph_[i].full_name, i);

        resolve(graph_.root);
        for (Type& type : graph_.types) {
            if (type.kind == Kind::array || type.kind == Kind::map) resolve(type.element);
            if (has_member_types(type))
                for (Member& member : type.members) resolve(member.type);
            if (type.kind == Kind::union_type) name_branches(type);
            index_members(type);
            if (error_) return error_;
        }

        check_redefinitions();
        for (const bool with_imports : {false, true}) {
            visited_.assign(graph_.types.size(), false);
            check_depth(graph_.root, 1, with_imports);
        }

        compute_min_depths();
        return error_;
    }

private:
    void fail(const Type& owner, NodeIndex node, std::string message) {
        if (!error_) error_ = graph_.error(owner.document, node, std::move(message));
    }

    /// Redirects a reference or a repeated definition to the first definition.
    void resolve(TypeIndex& index) {
        const Type& type = graph_[index];
        if (type.kind != Kind::reference && !is_named(type.kind)) return;

        auto found = definitions_.find(type.full_name);
        if (found == definitions_.end()) {
            // A simple name may also mean a type without a namespace, unless that is defined later.
            const std::string written = graph_.json_of(type).value(type.node);
            found = definitions_.find(written);
            if (found == definitions_.end() ||
                (found->second > index && graph_[found->second].document == type.document))
                return fail(type, type.node, describe_unknown(type, written));
        }

        index = found->second;
    }

    static std::string describe_unknown(const Type& type, const std::string& written) {
        if (written == "union") return R"(unknown type union: write an array, such as ["null", "string"])";
        if (find_kind(written)) {
            return fmt::format(R"(unknown type {0}: write an object, as in "type": {{"type": "{0}", ...}})",
                               written);
        }
        return fmt::format("unknown type {}: correct the name, define {} or reference a schema that does",
                           written, type.full_name);
    }

    void name_branches(Type& type) {
        std::array<std::size_t, 6> branches_by_json_kind{};
        const auto count = [&](JsonKind kind) -> std::size_t& {
            return branches_by_json_kind[static_cast<std::size_t>(kind)];
        };

        for (Member& branch : type.members) {
            const Type& target = graph_[branch.type];
            if (target.kind == Kind::union_type) fail(type, branch.node, "a union cannot contain a union");
            branch.name = target.name();
            ++count(target.json_kind());
        }

        type.has_alternatives = type.members.size() - count(JsonKind::null) > 1;
        for (Member& branch : type.members) {
            const JsonKind kind = graph_[branch.type].json_kind();
            branch.wrapped = type.has_alternatives && (kind == JsonKind::object || count(kind) > 1);
        }
    }

    void index_members(Type& type) {
        std::vector<std::uint32_t>& order = type.members_by_name;
        order.resize(type.members.size());
        std::iota(order.begin(), order.end(), 0U);
        std::sort(order.begin(), order.end(),
                  [&](auto a, auto b) { return type.members[a].name < type.members[b].name; });

        for (std::size_t i = 1; i < order.size(); ++i) {
            const Member &a = type.members[order[i - 1]], &b = type.members[order[i]];
            if (a.name == b.name) {
                return fail(type, std::max(a.node, b.node),
                            fmt::format("{} appears twice in the {}", a.name, name_of(type.kind)));
            }
        }
    }

    /// Whether a definition uses a name before that type is complete. Its parts directly precede it in the
    /// graph.
    bool has_forward_reference(TypeIndex index) const {
        const Type& outer = graph_[index];
        while (index-- > 0 && graph_[index].document == outer.document && graph_[index].node > outer.node) {
            const auto found = definitions_.find(graph_[index].full_name);
            if (found != definitions_.end() && found->second > index &&
                graph_[found->second].document == outer.document)
                return true;
        }
        return false;
    }

    void check_redefinitions() {
        std::map<std::string, std::string> first_texts;
        for (TypeIndex i = 0; i < graph_.types.size() && !error_; ++i) {
            const Type& type = graph_[i];
            if (!is_named(type.kind) || definitions_[type.full_name] == i) continue;

            std::string& first = first_texts[type.full_name];
            if (first.empty() && !graph_.is_imported(graph_[definitions_[type.full_name]]) &&
                has_forward_reference(definitions_[type.full_name]))
                fail(type, type.node, type.full_name + " is already defined: refer to it by its name");
            if (first.empty()) first = print(graph_, definitions_[type.full_name], Form::definition);
            if (first != print(graph_, i, Form::definition))
                fail(type, type.node, type.full_name + " has two different definitions");
        }
    }

    /// Visits the types in the order of the printer, which defines each one where it is first used.
    void check_depth(TypeIndex index, int depth, bool with_imports) {
        const Type& type = graph_[index];
        if (error_ || visited_[index] || (!with_imports && graph_.is_imported(type))) return;

        visited_[index] = true;
        if (depth > max_type_depth) {
            return fail(type, type.node,
                        fmt::format("types are nested deeper than the limit of {} levels", max_type_depth));
        }

        if (type.kind == Kind::array || type.kind == Kind::map)
            check_depth(type.element, depth + 1, with_imports);
        if (has_member_types(type))
            for (const Member& member : type.members) check_depth(member.type, depth + 1, with_imports);
    }

    /// Searches breadth-first from the leaves. A record has a value once all its fields do, and a union once
    /// one branch does.
    void compute_min_depths() {
        std::vector<std::vector<TypeIndex>> users(graph_.types.size());
        std::vector<std::uint32_t> missing(graph_.types.size());
        std::vector<TypeIndex> queue;

        for (TypeIndex i = 0; i < graph_.types.size(); ++i) {
            Type& type = graph_.types[i];
            if (has_member_types(type))
                for (const Member& member : type.members) users[member.type].push_back(i);

            if (type.kind == Kind::record) missing[i] = static_cast<std::uint32_t>(type.members.size());
            if (type.kind == Kind::union_type || (type.kind == Kind::enumeration && type.members.empty()))
                missing[i] = 1;
            if (missing[i] > 0) continue;

            type.min_depth = 1;
            queue.push_back(i);
        }

        for (std::size_t next = 0; next < queue.size(); ++next) {
            for (const TypeIndex user : users[queue[next]]) {
                if (missing[user] == 0 || --missing[user] > 0) continue;
                graph_.types[user].min_depth = graph_[queue[next]].min_depth + 1;
                queue.push_back(user);
            }
        }
    }

    TypeGraph& graph_;
    std::map<std::string_view, TypeIndex> definitions_;
    std::vector<bool> visited_;
    std::optional<SchemaError> error_;
};

} // namespace

std::optional<SchemaError> link(TypeGraph& graph) {
    return Linker(graph).run();
}

} // namespace serde::avro
