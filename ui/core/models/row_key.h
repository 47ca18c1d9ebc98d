#pragma once
// Identifies a row of a table: by a name, by a number, or by a struct if the identity has several parts. All
// rows of a table use the same type. The type is erased, so that models and views need not be templates. UI
// thread.

#include <QString>
#include <compare>
#include <concepts>
#include <memory>
#include <optional>

namespace ui {

class RowKey {
public:
    /// Identifies no row.
    RowKey() = default;
    RowKey(const QString& name);
    template <std::integral Number>
    RowKey(Number number) : RowKey(ofNumber(static_cast<qint64>(number))) {}
    /// `Key` needs operator<.
    template <typename Key>
    static RowKey of(const Key& key) {
        return RowKey(new Key(key), typeOf<Key>());
    }

    bool isEmpty() const { return type_ == nullptr; }

    // The accessors return an empty value for an empty key. REQUIRES: any other key has the requested type.
    QString name() const;
    std::optional<qint64> number() const;
    template <typename Key>
    std::optional<Key> as() const {
        if (!holds(typeOf<Key>())) return std::nullopt;
        return *static_cast<const Key*>(value_.get());
    }

    /// Keys of one type are ordered by their values. Keys of different types are never equal.
    std::strong_ordering operator<=>(const RowKey& other) const;
    bool operator==(const RowKey& other) const;

private:
    struct Type {
        bool (*isLess)(const void* left, const void* right);
        void (*destroy)(const void* value);
    };

    template <typename Key>
    static const Type& typeOf() {
        static constexpr Type type{
            [](const void* left, const void* right) {
                return *static_cast<const Key*>(left) < *static_cast<const Key*>(right);
            },
            [](const void* value) { delete static_cast<const Key*>(value); },
        };
        return type;
    }

    /// Takes ownership of `value`.
    RowKey(const void* value, const Type& type);
    static RowKey ofNumber(qint64 number);
    bool holds(const Type& type) const;

    std::shared_ptr<const void> value_;
    const Type* type_ = nullptr;
};

} // namespace ui
