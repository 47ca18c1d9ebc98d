#pragma once
// A value that holds one of many struct types, like std::variant, without listing them in its own type.
// A std::variant of 70 alternatives adds ten seconds to every source that moves it (decision 0059).
// Any thread; the value has one owner and lives on the heap.

#include <cstddef>
#include <type_traits>
#include <typeinfo>
#include <utility>
#include <variant>

namespace base {

template <class... T>
struct TypeList {
    static constexpr std::size_t size = sizeof...(T);
    template <class U>
    static constexpr bool contains = (std::is_same_v<U, T> || ...);
};

template <class T, class List>
concept ListedIn = List::template contains<T>;

/// Concatenates two lists. Only for use in decltype.
template <class... A, class... B>
TypeList<A..., B...> operator+(TypeList<A...>, TypeList<B...>);

/// `Tag::accepts<T>` is true for the types that OpenVariant<Tag> may hold.
template <class T, class Tag>
concept AlternativeOf = Tag::template accepts<std::remove_cvref_t<T>>;

/// Holds nothing when default-constructed or moved from.
template <class Tag>
class OpenVariant {
public:
    OpenVariant() = default;
    template <AlternativeOf<Tag> T>
    OpenVariant(T&& value) // implicit, like std::variant
        : type_(&type_of<std::remove_cvref_t<T>>),
          value_(new std::remove_cvref_t<T>(std::forward<T>(value))) {}
    OpenVariant(const OpenVariant& other)
        : type_(other.type_), value_(type_ ? type_->copy(other.value_) : nullptr) {}
    OpenVariant(OpenVariant&& other) noexcept
        : type_(std::exchange(other.type_, nullptr)), value_(std::exchange(other.value_, nullptr)) {}
    OpenVariant& operator=(OpenVariant other) noexcept {
        std::swap(type_, other.type_);
        std::swap(value_, other.value_);
        return *this;
    }
    ~OpenVariant() {
        if (type_) type_->destroy(value_);
    }

    /// The type of the value, or typeid(void).
    const std::type_info& type() const { return type_ ? type_->id : typeid(void); }
    /// The sizeof of the value, or 0.
    std::size_t value_size() const { return type_ ? type_->size : 0; }

    template <AlternativeOf<Tag> T>
    bool is() const {
        return type() == typeid(T);
    }
    template <class... T>
    bool is_one_of(TypeList<T...>) const {
        return (is<T>() || ...);
    }

    /// The value, or null if it has another type.
    template <AlternativeOf<Tag> T>
    const T* get_if() const {
        return is<T>() ? static_cast<const T*>(value_) : nullptr;
    }
    template <AlternativeOf<Tag> T>
    T* get_if() {
        return is<T>() ? static_cast<T*>(value_) : nullptr;
    }

    /// The value. Throws std::bad_variant_access if it has another type.
    template <AlternativeOf<Tag> T>
    const T& get() const& {
        return *checked(get_if<T>());
    }
    template <AlternativeOf<Tag> T>
    T& get() & {
        return *checked(get_if<T>());
    }
    template <AlternativeOf<Tag> T>
    T get() && {
        return std::move(get<T>());
    }

    /// Calls `visitor` with the value if its type is in the list. Returns whether it did.
    template <class... T, class Visitor>
    bool visit(TypeList<T...>, Visitor&& visitor) const {
        return ((is<T>() && (visitor(get<T>()), true)) || ...);
    }
    template <class... T, class Visitor>
    bool visit(TypeList<T...>, Visitor&& visitor) {
        return ((is<T>() && (visitor(get<T>()), true)) || ...);
    }

private:
    struct Type {
        const std::type_info& id;
        std::size_t size;
        void* (*copy)(const void*);
        void (*destroy)(void*);
    };
    template <class T>
    static void* copy(const void* value) {
        return new T(*static_cast<const T*>(value));
    }
    template <class T>
    static void destroy(void* value) {
        delete static_cast<T*>(value);
    }
    template <class T>
    static constexpr Type type_of{typeid(T), sizeof(T), &copy<T>, &destroy<T>};

    template <class T>
    static T* checked(T* value) {
        if (!value) throw std::bad_variant_access();
        return value;
    }

    const Type* type_ = nullptr;
    void* value_ = nullptr;
};

} // namespace base
