#pragma once
// The properties and variables of a SQL session, which the client keeps. Pure; any thread.

#include "base/result.h"
#include "features/sql/api/sql_commands.h"

namespace api {

inline constexpr const char* sql_offset_reset = "auto.offset.reset";
/// The limit for a statement, also after its variables are replaced.
inline constexpr std::size_t max_sql_statement_bytes = 1 << 20;

/// Carries out SET, UNSET, DEFINE or UNDEFINE, and returns a confirmation. Fails with `invalid_argument`.
base::Result<std::string> apply_sql_setting(std::string_view statement, SqlProperties& properties,
                                            SqlProperties& variables);

/// One statement with its variables replaced. Their names ignore case. Unknown ones and $${x} stay.
class ExpandedSql {
public:
    /// Fails with `invalid_argument` unless the result is one statement with the same first word, so that a
    /// variable cannot get a change past a confirmation or a read-only context.
    static base::Result<ExpandedSql> of(std::string_view statement, const SqlProperties& variables);

    /// Has its `;`, even if the original lacks it.
    const std::string& text() const { return text_; }
    /// Moves an error from its position in text() to that in the original statement.
    void restore_position(SqlError& error) const;

private:
    struct Replacement {
        std::size_t offset, size; ///< Of the reference in the original.
        std::size_t value_size;
    };
    void replace(const SqlProperties& variables);

    std::string original_, text_;
    std::vector<Replacement> replacements_;
};

} // namespace api
