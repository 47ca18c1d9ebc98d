// The files of aws_emulator/, compiled into the program. Private to engine/services/components.
#pragma once

#include <string_view>

namespace components {

extern const std::string_view aws_emulator_requirements, aws_emulator_launcher;

} // namespace components
