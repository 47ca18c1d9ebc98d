#pragma once
// Checks that print their values when they fail; tests/README.md lists them. Call them on the test's thread.
// Qt's macros keep their names and meanings, but are redefined: Qt 6.4 cannot print most standard types or
// the error of a result, and compiles three lambdas for each use of QCOMPARE_LT and its relatives.

#include "support/printing.h"

#include <QTest>

#include <initializer_list>
#include <utility>

namespace support::checks {

/// The source text and the position of a check.
struct Site {
    const char* check;
    const char* file;
    int line;
};

/// Refers to a value, which is turned into text only if the check fails.
struct Operand {
    const char* label;
    const void* value;
    std::string (*print)(const void* value);
};

template <class T>
std::string print(const void* value) {
    return printed(*static_cast<const T*>(value));
}

/// While it exists, the message of a failed check names this case.
class CaseScope {
public:
    explicit CaseScope(std::string_view name);
    CaseScope(const CaseScope&) = delete;
    CaseScope& operator=(const CaseScope&) = delete;
    ~CaseScope();
};

/// For long values, the message shows the part in which the operands begin to differ.
std::string failure_message(const char* check, std::initializer_list<Operand> operands);

/// Passes the outcome to Qt Test, and returns `passed`.
bool report(bool passed, const Site& site, std::initializer_list<Operand> operands);

// A literal is no constant any more once it is an argument, so `size() == 3` would cause a warning here.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wsign-compare"
#pragma GCC diagnostic ignored "-Wconversion"
#pragma GCC diagnostic ignored "-Wfloat-conversion"

/// The comparisons are spelled as in QTest::ComparisonOperation, because Qt's macros pass those names.
enum class Relation {
    Equal,
    NotEqual,
    LessThan,
    LessThanOrEqual,
    GreaterThan,
    GreaterThanOrEqual,
    Contains,
    DoesNotContain,
    StartsWith,
    EndsWith,
    FailsWith,
};

template <class Whole, class Part>
bool has_part(const Whole& whole, const Part& part) {
    if constexpr (requires { whole.contains(part); }) {
        return whole.contains(part);
    } else if constexpr (requires { whole.find(part) != Whole::npos; }) {
        return whole.find(part) != Whole::npos;
    } else {
        return std::string_view(whole).find(part) != std::string_view::npos;
    }
}

template <Relation relation, class A, class B>
bool are_related(const A& a, const B& b) {
    // The built-in operators would take -1 to be greater than any size.
    if constexpr (std::is_integral_v<A> && std::is_integral_v<B> &&
                  std::is_signed_v<A> != std::is_signed_v<B>) {
        if (std::cmp_less(+a, 0)) return checks::are_related<relation>(-1, 0);
        if (std::cmp_less(+b, 0)) return checks::are_related<relation>(0, -1);
    }

    if constexpr (relation == Relation::Equal) return a == b;
    if constexpr (relation == Relation::NotEqual) return a != b;
    if constexpr (relation == Relation::LessThan) return a < b;
    if constexpr (relation == Relation::LessThanOrEqual) return a <= b;
    if constexpr (relation == Relation::GreaterThan) return a > b;
    if constexpr (relation == Relation::GreaterThanOrEqual) return a >= b;

    if constexpr (relation == Relation::Contains) return checks::has_part(a, b);
    if constexpr (relation == Relation::DoesNotContain) return !checks::has_part(a, b);
    if constexpr (relation == Relation::FailsWith) return !a && checks::has_part(a.error().detail, b);

    if constexpr (relation == Relation::StartsWith) {
        if constexpr (requires { a.startsWith(b); }) {
            return a.startsWith(b);
        } else {
            return a.starts_with(b);
        }
    }
    if constexpr (relation == Relation::EndsWith) {
        if constexpr (requires { a.endsWith(b); }) {
            return a.endsWith(b);
        } else {
            return a.ends_with(b);
        }
    }
}

template <Relation relation, class A, class B>
bool relate(const Site& site, const A& a, const B& b) {
    const bool passed = checks::are_related<relation>(a, b);
    return report(passed, site, {{"Left ", &a, print<A>}, {"Right", &b, print<B>}});
}

/// Qt compares floating-point numbers with a tolerance, C strings by content, and some types that lack ==.
template <class A, class B>
concept ComparedByQt =
    (std::is_floating_point_v<A> && std::is_floating_point_v<B>) ||
    (std::is_pointer_v<std::decay_t<A>> && std::is_same_v<std::decay_t<const B>, const char*>) ||
    !requires(const A& a, const B& b) { a == b; };

template <class A, class B = A>
bool compare(const Site& site, const A& actual, const B& expected) {
    if constexpr (ComparedByQt<A, B>) {
        return QTest::qCompare(actual, expected, "left", "right", site.file, site.line);
    } else {
        const bool passed = actual == expected;
        return report(passed, site, {{"Actual  ", &actual, print<A>}, {"Expected", &expected, print<B>}});
    }
}

#pragma GCC diagnostic pop

template <class T>
bool verify(const Site& site, const T& value) {
    if constexpr (printing::IsResult<T>) {
        return report(value.has_value(), site, {{"Actual", &value, print<T>}});
    } else {
        return report(static_cast<bool>(value), site, {});
    }
}

template <class T>
bool verify_empty(const Site& site, const T& value) {
    if constexpr (requires { value.isEmpty(); }) {
        return report(value.isEmpty(), site, {{"Actual", &value, print<T>}});
    } else {
        return report(value.empty(), site, {{"Actual", &value, print<T>}});
    }
}

template <class Alternative, class T>
bool verify_holds(const Site& site, const T& value) {
    return report(value.template is<Alternative>(), site, {{"Actual", &value, print<T>}});
}

} // namespace support::checks

// The operands are arguments of one call, so they are evaluated once, and temporaries outlive the report.
#define RIPARIUM_CHECK(function, text, ...)                                                                  \
    do {                                                                                                     \
        if (!::support::checks::function({text, __FILE__, __LINE__}, __VA_ARGS__)) return;                   \
    } while (false)
#define RIPARIUM_RELATE(relation, text, a, b)                                                                \
    RIPARIUM_CHECK(relate<::support::checks::Relation::relation>, text, a, b)

#undef QVERIFY
#define QVERIFY(condition) RIPARIUM_CHECK(verify, #condition, condition)
#undef QCOMPARE
#define QCOMPARE(actual, expected) RIPARIUM_CHECK(compare, #actual " == " #expected, actual, expected)
// QCOMPARE_EQ, _NE, _LT, _LE, _GT and _GE, and their QTRY_ forms, expand to this.
#undef QCOMPARE_OP_IMPL
#define QCOMPARE_OP_IMPL(a, b, op, relation) RIPARIUM_RELATE(relation, #a " " #op " " #b, a, b)

#define VERIFY_CONTAINS(whole, part) RIPARIUM_RELATE(Contains, #whole " contains " #part, whole, part)
#define VERIFY_NOT_CONTAINS(whole, part)                                                                     \
    RIPARIUM_RELATE(DoesNotContain, #whole " does not contain " #part, whole, part)
#define VERIFY_STARTS_WITH(text, part) RIPARIUM_RELATE(StartsWith, #text " starts with " #part, text, part)
#define VERIFY_ENDS_WITH(text, part) RIPARIUM_RELATE(EndsWith, #text " ends with " #part, text, part)
#define VERIFY_FAILS_WITH(result, part) RIPARIUM_RELATE(FailsWith, #result " fails with " #part, result, part)
#define VERIFY_EMPTY(range) RIPARIUM_CHECK(verify_empty, #range " is empty", range)
#define VERIFY_HOLDS(response, Type) RIPARIUM_CHECK(verify_holds<Type>, #response " holds " #Type, response)

/// Adds the name of a loop's current case to the message of `check`.
#define FOR_CASE(name, check)                                                                                \
    do {                                                                                                     \
        const ::support::checks::CaseScope riparium_case(name);                                              \
        check;                                                                                               \
    } while (false)

/// The timeout of the checks that wait. Qt's default of five seconds is too short for clusters on two busy
/// cores, and a longer timeout does not slow down passing tests.
#define RIPARIUM_WAIT_MS 20'000
#undef QTRY_VERIFY
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE
#define QTRY_COMPARE(a, b) QTRY_COMPARE_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_EQ
#define QTRY_COMPARE_EQ(a, b) QTRY_COMPARE_EQ_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_NE
#define QTRY_COMPARE_NE(a, b) QTRY_COMPARE_NE_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_LT
#define QTRY_COMPARE_LT(a, b) QTRY_COMPARE_LT_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_LE
#define QTRY_COMPARE_LE(a, b) QTRY_COMPARE_LE_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_GT
#define QTRY_COMPARE_GT(a, b) QTRY_COMPARE_GT_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)
#undef QTRY_COMPARE_GE
#define QTRY_COMPARE_GE(a, b) QTRY_COMPARE_GE_WITH_TIMEOUT(a, b, RIPARIUM_WAIT_MS)

#define TRY_VERIFY_CONTAINS_WITH_TIMEOUT(whole, part, timeout_ms)                                            \
    do {                                                                                                     \
        QTRY_IMPL(::support::checks::has_part(whole, part), timeout_ms)                                      \
        VERIFY_CONTAINS(whole, part);                                                                        \
    } while (false)
#define TRY_VERIFY_CONTAINS(whole, part) TRY_VERIFY_CONTAINS_WITH_TIMEOUT(whole, part, RIPARIUM_WAIT_MS)
