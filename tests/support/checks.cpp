#include "support/checks.h"

#include <algorithm>
#include <vector>

namespace support::checks {
namespace {

constexpr std::size_t max_value_bytes = 4000;

thread_local std::vector<std::string> current_cases;

std::string excerpt_around(const std::string& text, std::size_t position) {
    if (text.size() <= max_value_bytes) return text;

    const std::size_t start = position - std::min(position, max_value_bytes / 2);
    const bool has_more = start + max_value_bytes < text.size();
    return (start > 0 ? "..." : "") + text.substr(start, max_value_bytes) + (has_more ? "..." : "");
}

} // namespace

CaseScope::CaseScope(std::string_view name) {
    current_cases.emplace_back(name);
}

CaseScope::~CaseScope() {
    current_cases.pop_back();
}

std::string failure_message(const char* check, std::initializer_list<Operand> operands) {
    std::vector<std::string> values;
    for (const Operand& operand : operands) values.push_back(operand.print(operand.value));

    std::size_t first_difference = 0;
    if (values.size() == 2) {
        const auto mismatch = std::ranges::mismatch(values[0], values[1]);
        first_difference = static_cast<std::size_t>(mismatch.in1 - values[0].begin());
    }

    std::string message = std::string("Check failed: ") + check;
    for (const std::string& name : current_cases) message += "\n   Case: " + excerpt_around(name, 0);

    auto value = values.begin();
    for (const Operand& operand : operands) {
        message += std::string("\n   ") + operand.label + ": " + excerpt_around(*value++, first_difference);
    }
    return message;
}

bool report(bool passed, const Site& site, std::initializer_list<Operand> operands) {
    if (passed) return QTest::qVerify(true, site.check, "", site.file, site.line);

    QTest::qFail(failure_message(site.check, operands).c_str(), site.file, site.line);
    return false;
}

} // namespace support::checks
