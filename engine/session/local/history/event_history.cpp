#include "session/local/history/event_history.h"

#include "session/local/history/stored_event.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace {

std::size_t history_queue_of(const api::EventBody& event) {
    if (std::holds_alternative<api::AccessRefused>(event)) return 0;
    const bool of_group = std::holds_alternative<api::GroupRebalanced>(event) ||
                          std::holds_alternative<api::GroupCoordinatorLoaded>(event);
    return of_group ? 1 : 2;
}

} // namespace

std::size_t EventHistory::read(std::string_view text) {
    std::size_t unreadable = 0;
    for (std::size_t end = 0; (end = text.find('\n')) != std::string_view::npos;
         text.remove_prefix(end + 1)) {
        const std::string_view line = text.substr(0, end + 1);
        const base::JsonObject stored = base::parse_object(line).value_or(base::JsonObject());

        if (auto event = from_stored_event(stored))
            add_line(std::move(*event), std::string(line));
        else if (!stored.contains("version"))
            ++unreadable;
    }
    return unreadable;
}

std::string EventHistory::add(const api::Event& event) {
    std::string line = base::json_text(to_stored_event(event)) + '\n';
    if (line.size() > max_bytes) return {};

    add_line(event, line);
    return line;
}

void EventHistory::add_line(api::Event event, std::string line) {
    Queue& queue = queues_[history_queue_of(event.body)];
    queue.bytes += line.size();
    queue.entries.push_back({next_sequence_++, std::move(event), std::move(line)});

    while (queue.entries.size() > max_events || queue.bytes > max_bytes) {
        queue.bytes -= queue.entries.front().line.size();
        queue.entries.pop_front();
    }
}

std::vector<const EventHistory::Entry*> EventHistory::sorted_entries() const {
    std::vector<const Entry*> all;
    for (const Queue& queue : queues_)
        for (const Entry& entry : queue.entries) all.push_back(&entry);
    std::ranges::sort(all, {}, &Entry::sequence);
    return all;
}

std::vector<api::Event> EventHistory::events() const {
    std::vector<api::Event> all;
    for (const Entry* entry : sorted_entries()) all.push_back(entry->event);
    return all;
}

std::string EventHistory::serialize() const {
    std::string text = fmt::format("{{\"version\":{}}}\n", event_history_version);
    for (const Entry* entry : sorted_entries()) text += entry->line;
    return text;
}

} // namespace local
