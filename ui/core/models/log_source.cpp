#include "ui/core/models/log_source.h"

#include <QString>
#include <algorithm>

namespace ui {

LogSource::~LogSource() {
    if (sinkInstalled_) base::log::set_sink(base::log::Level::off, {});
}

LogSource& LogSource::instance() {
    static LogSource source;
    return source;
}

void LogSource::start(base::log::Level level) {
    sinkInstalled_ = true;
    base::log::set_sink(level, [this](const base::log::Line& line) { put(line); });
}

void LogSource::put(const base::log::Line& line) {
    const std::lock_guard lock(mutex_);
    lines_.push_back({++lastId_, line});
    if (lines_.size() > backlog) lines_.pop_front();
}

api::LogsResponse LogSource::read(const api::ReadLogs& request) const {
    const QString text = QString::fromStdString(request.text);
    const auto matches = [&](const base::log::Line& line) {
        return line.level >= request.level &&
               (request.category.empty() || line.category == request.category) &&
               (text.isEmpty() ||
                QString::fromStdString(line.node + ' ' + line.text).contains(text, Qt::CaseInsensitive));
    };

    const std::lock_guard lock(mutex_);
    api::LogsResponse response{{}, lastId_};
    for (auto it = lines_.rbegin(); it != lines_.rend(); ++it) {
        const auto& [id, line] = *it;
        if (id <= request.after || std::ssize(response.events) == request.limit) break;
        if (matches(line)) response.events.push_back(*it);
    }

    std::ranges::reverse(response.events);
    return response;
}

} // namespace ui
