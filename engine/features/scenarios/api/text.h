#pragma once
// Nearly every file of this feature words messages.

#include "api/text.h"

namespace scenarios {

using api::Text;
using api::Translator;

} // namespace scenarios
