#include "app/ctl/progress.h"

#include "app/ctl/output.h"
#include "platform/descriptor.h"
#include "platform/terminal.h"

#include <iostream>

namespace ctl {

namespace {
constexpr std::string_view erase_line = "\r\33[K";
}

ProgressLine::ProgressLine() : on_terminal_(platform::is_terminal(platform::standard_error)) {}

ProgressLine::~ProgressLine() {
    if (on_terminal_ && !last_text_.empty()) std::cerr << erase_line;
}

void ProgressLine::update(const std::string& text) {
    const auto now = std::chrono::steady_clock::now();
    if (text.empty() || text == last_text_ || now < next_update_) return;
    next_update_ = now + pause_;
    if (!on_terminal_) pause_ *= 2;
    last_text_ = text;
    const std::string line = printable(text) + "...";
    std::cerr << (on_terminal_ ? std::string(erase_line) + line : line + '\n');
}

} // namespace ctl
