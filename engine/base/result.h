#pragma once
// Result<T> holds a value, or an Error. Modules report failures this way; exceptions never leave a module.
// It is a small part of C++23's std::expected, in which an error converts implicitly. Any thread.
// Source: decision 0150.

#include "base/assert.h"
#include "base/error.h"

#include <concepts>
#include <new>
#include <type_traits>
#include <utility>

namespace base {

/// `From` converts to `Wanted`, and cannot be mistaken for `Other`.
template <class From, class Wanted, class Other>
concept ConvertsOnlyTo = std::is_convertible_v<From, Wanted> && !std::is_convertible_v<From, Other>;

/// Moving a T or an E must not throw.
template <class T = void, class E = Error>
class Result {
public:
    using value_type = T;

    /// Holds a value-initialised T.
    Result()
        requires std::is_default_constructible_v<T>
        : value_(), has_value_(true) {}

    template <class From = T>
        requires(!std::same_as<std::remove_cvref_t<From>, Result> && ConvertsOnlyTo<From, T, E>)
    Result(From&& value) : value_(std::forward<From>(value)), has_value_(true) {}

    template <class From = E>
        requires(!std::same_as<std::remove_cvref_t<From>, Result> && ConvertsOnlyTo<From, E, T>)
    Result(From&& error) : error_(std::forward<From>(error)), has_value_(false) {}

    /// Converts the value, or keeps the error.
    template <class From>
        requires(!std::same_as<From, T> && std::is_convertible_v<From, T>)
    Result(Result<From, E> other) : Result(other ? Result(*std::move(other)) : Result(other.error())) {}

    Result(const Result& other)
        requires std::is_copy_constructible_v<T>
        : has_value_(other.has_value_) {
        if (has_value_)
            new (&value_) T(other.value_);
        else
            new (&error_) E(other.error_);
    }

    Result(Result&& other) noexcept : has_value_(other.has_value_) {
        if (has_value_)
            new (&value_) T(std::move(other.value_));
        else
            new (&error_) E(std::move(other.error_));
    }

    /// `other` is a copy, so it may have been made from a part of this result.
    Result& operator=(Result other) noexcept {
        this->~Result();
        return *new (this) Result(std::move(other));
    }

    ~Result() {
        if (has_value_)
            value_.~T();
        else
            error_.~E();
    }

    bool has_value() const { return has_value_; }
    bool has_error() const { return !has_value_; }
    explicit operator bool() const { return has_value_; }

    /// The value. The program ends if there is none.
    T& operator*() & {
        RIPARIUM_ASSERT(has_value_, "the result holds an error");
        return value_;
    }
    const T& operator*() const& {
        RIPARIUM_ASSERT(has_value_, "the result holds an error");
        return value_;
    }
    T operator*() && { return std::move(**this); }
    T* operator->() { return &**this; }
    const T* operator->() const { return &**this; }

    /// The value. Throws std::runtime_error if there is none.
    T& value() & {
        if (!has_value_) throw_error(error_);
        return value_;
    }
    const T& value() const& {
        if (!has_value_) throw_error(error_);
        return value_;
    }
    T value() && { return std::move(value()); }

    /// The error, or a value-initialised E if there is none.
    E error() const { return has_value_ ? E() : error_; }

private:
    union {
        T value_;
        E error_;
    };
    bool has_value_;
};

/// The result of an operation that returns nothing. The default is success.
template <class E>
class Result<void, E> {
public:
    using value_type = void;

    Result() = default;
    Result(const E& error) : state_(error) {}
    Result(E&& error) : state_(std::move(error)) {}

    bool has_value() const { return state_.has_value(); }
    bool has_error() const { return state_.has_error(); }
    explicit operator bool() const { return has_value(); }

    /// Throws std::runtime_error if the operation failed.
    void value() const { state_.value(); }

    /// The error, or a value-initialised E if there is none.
    E error() const { return state_.error(); }

private:
    struct Success {};
    Result<Success, E> state_;
};

} // namespace base
