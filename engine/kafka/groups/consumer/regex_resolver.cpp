#include "kafka/groups/consumer/regex_resolver.h"

#include <algorithm>
#include <utility>

namespace groups {
namespace {

/// A step takes up to 70 ns on a slow machine when RE2 cannot use its DFA. The budget is enough for a regex
/// such as `orders-.*` and 2,000 topics with names of 40 bytes.
constexpr std::int64_t steps_per_turn = 2'000'000;
/// The estimated cost per topic that does not depend on the regex, such as authorizing a match.
constexpr std::int64_t steps_per_topic = 50;
/// The estimated cost of compiling a small regex. For a large one, it grows with the square of the size.
constexpr std::int64_t steps_per_compilation = 5'000;

} // namespace

void RegexResolver::request(const std::string& regex) {
    if (std::ranges::find(queue_, regex) == queue_.end()) queue_.push_back(regex);
}

void RegexResolver::retain(const std::set<std::string>& regexes) {
    std::erase_if(queue_, [&](const std::string& regex) { return !regexes.contains(regex); });
    if (current_ && !regexes.contains(current_->regex)) current_.reset();
}

void RegexResolver::begin_turn() {
    budget_ = steps_per_turn;
}

RegexResolver::Results RegexResolver::advance(const Topics& topics) {
    Results results;
    while (budget_ > 0 && pending()) {
        if (!current_) {
            start_next();
        } else if (continue_scan(topics)) {
            results[current_->regex] = std::move(current_->matching);
            current_.reset();
        }
    }

    return results;
}

void RegexResolver::start_next() {
    std::string regex = std::move(queue_.front());
    queue_.pop_front();
    budget_ -= steps_per_compilation + std::ssize(regex) * steps_per_topic;
    auto pattern = TopicPattern::parse(regex);
    if (!pattern) return; // The log may come from Apache Kafka, which accepts larger regexes.
    const auto size = static_cast<std::int64_t>(pattern->program_size());
    budget_ -= size * size / 4;
    current_ = Scan{std::move(regex), std::move(*pattern), {}, {}};
}

bool RegexResolver::continue_scan(const Topics& topics) {
    Scan& scan = *current_;
    const auto size = static_cast<std::int64_t>(scan.pattern.program_size());
    bool finished = true;

    topics.each([&](const Topics::Topic& topic) {
        if (!finished || topic.name <= scan.last_topic) return;

        const bool first_in_turn = budget_ == steps_per_turn;
        budget_ -= steps_per_topic + size * std::ssize(topic.name);
        finished = budget_ >= 0 || first_in_turn;
        if (!finished) return;

        if (scan.pattern.matches(topic.name)) scan.matching.emplace(topic.name);
        scan.last_topic = topic.name;
    });

    return finished;
}

} // namespace groups
