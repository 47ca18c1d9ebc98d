#pragma once
// The conventions of the ports whose work runs on another thread. UI thread.

#include "base/result.h"

#include <functional>

class QObject;

namespace ui {

/// Receives the result on the UI thread. Every port function also takes an `owner`: destroying the owner
/// cancels the work, and no callback is called afterwards.
template <typename T>
using ResultCallback = std::function<void(const base::Result<T>&)>;

/// Asks the work to stop early. The final callback is still called.
using StopFunction = std::function<void()>;

} // namespace ui
