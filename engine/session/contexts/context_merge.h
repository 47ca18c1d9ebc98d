#pragma once
// Combines changes that two programs have made to one context at the same time. Pure.

#include "api/contexts/context.h"

namespace contexts {

/// Returns `current` with each setting and property in which `edited` differs from `original`. Those two are
/// from listings, so they name their secrets in `secret_keys`.
api::Context merge_context_edit(api::Context current, const api::Context& original,
                                const api::Context& edited);

} // namespace contexts
