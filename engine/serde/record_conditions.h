#pragma once
// The conditions of a scan that need the contents of a record. Immutable; any thread.

#include "serde/filter.h"

namespace serde {

/// A null condition matches all records.
struct RecordConditions {
    std::shared_ptr<const KeySearch> key;
    std::shared_ptr<const Filter> where;
    std::shared_ptr<const TextSearch> contains;
    /// Whether `where` takes the fields of a payload that cannot be decoded for unknown instead of missing.
    bool reports_undecodable = true;

    bool empty() const { return !key && !where && !contains; }

    /// Sets `undecodable` if the record might have matched, had it been decoded.
    bool match(ParsedRecord& record, std::optional<Decoded>* undecodable, FilterEvidence* evidence) const {
        return (!key || key->matches(record.fields(), undecodable)) &&
               (!where || where->matches(record, reports_undecodable ? undecodable : nullptr, evidence)) &&
               (!contains || contains->matches(record.fields(), undecodable));
    }
};

} // namespace serde
