#pragma once
// Lookups in a list of problems, and a service with any status, for the tests of a cluster's health.

#include "analysis/problems.h"
#include "row_fixtures.h"

#include <QtGlobal>

namespace row_fixtures {

using ProblemKinds = std::vector<api::ProblemKind>;

inline ProblemKinds kinds(const api::RowStore& rows) {
    ProblemKinds found;
    for (const api::Problem& problem : problems_of(rows)) found.push_back(problem.kind);
    return found;
}

/// Returns the first problem of this kind, and aborts if there is none.
inline api::Problem find_problem(const std::vector<api::Problem>& all, api::ProblemKind kind) {
    for (const api::Problem& problem : all)
        if (problem.kind == kind) return problem;
    qFatal("no such problem");
}

struct FakeServiceRow {
    static constexpr std::string_view id = "connect";
    api::ServiceStatus reported{.id = std::string(id)};
    api::ServiceStatus status() const { return reported; }
};

inline api::ServiceStatus& fake_service(api::RowStore& rows) {
    return rows.cluster.features.edit<FakeServiceRow>().reported;
}

} // namespace row_fixtures
