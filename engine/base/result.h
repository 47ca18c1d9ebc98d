#pragma once
// Result<T> holds a value, or an Error. Modules report failures this way; exceptions never leave a module.
// Any thread.

#include "base/error.h"

#include <boost/system/result.hpp>

namespace base {

[[noreturn]] inline void throw_exception_from_error(const Error& error, const boost::source_location&) {
    throw std::runtime_error(error.detail);
}

template <class T = void>
using Result = boost::system::result<T, Error>;

} // namespace base
