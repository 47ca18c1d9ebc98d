// Obsolete: include page_parts.h.
#pragma once

#include "ui/core/panes/page_parts.h"
