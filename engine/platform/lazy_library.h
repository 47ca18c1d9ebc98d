#pragma once
// C libraries that are loaded when their feature is first used (decision 0001). Any thread.

#include "base/assert.h"
#include "base/result.h"

#include <atomic>
#include <boost/preprocessor/seq/for_each.hpp>
#include <boost/preprocessor/stringize.hpp>
#include <boost/preprocessor/variadic/to_seq.hpp>
#include <fmt/format.h>

namespace platform {

/// A library is never unloaded. Threads may race to load it, because dlopen() gives all the same handle.
class LazyLibrary {
public:
    constexpr LazyLibrary(const char* soname, const char* package) : soname_(soname), package_(package) {}

    /// A failure is not remembered, so installing the package needs no restart.
    base::Result<> load();

    /// REQUIRES: load() has succeeded.
    void* address_of(const char* symbol) const;

private:
    const char* const soname_;
    const char* const package_;
    std::atomic<void*> handle_ = nullptr;
};

/// Acts as a pointer to a function or variable of a library. REQUIRES: the library is loaded before any use.
template <class Pointer>
class LazySymbol {
public:
    constexpr LazySymbol(const LazyLibrary& library, const char* name) : library_(library), name_(name) {}

    operator Pointer() const {
        if (!address_) address_ = library_.address_of(name_);
        return reinterpret_cast<Pointer>(address_.load());
    }

private:
    const LazyLibrary& library_;
    const char* const name_;
    mutable std::atomic<void*> address_ = nullptr;
};

} // namespace platform

/// Declares a LazySymbol for each of up to 64 names. In the current namespace it hides the declaration of the
/// library's header, so calls look and are type-checked as usual. A name that is not listed fails to link.
#define RIPARIUM_LAZY_SYMBOLS(library, ...)                                                                  \
    BOOST_PP_SEQ_FOR_EACH(RIPARIUM_LAZY_SYMBOL, library, BOOST_PP_VARIADIC_TO_SEQ(__VA_ARGS__))
#define RIPARIUM_LAZY_SYMBOL(unused, library, name)                                                          \
    inline constinit ::platform::LazySymbol<decltype(&::name)> name{library, BOOST_PP_STRINGIZE(name)};
