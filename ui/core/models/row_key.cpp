#include "ui/core/models/row_key.h"

namespace ui {

RowKey::RowKey(const void* value, const Type& type) : value_(value, type.destroy), type_(&type) {}

RowKey::RowKey(const QString& name) : RowKey(of(name)) {}

RowKey RowKey::ofNumber(qint64 number) {
    return of(number);
}

bool RowKey::holds(const Type& type) const {
    if (!isEmpty() && type_ != &type) qCritical("A row key was read as a type that it does not have.");
    return type_ == &type;
}

QString RowKey::name() const {
    return as<QString>().value_or(QString());
}

std::optional<qint64> RowKey::number() const {
    return as<qint64>();
}

std::strong_ordering RowKey::operator<=>(const RowKey& other) const {
    if (type_ != other.type_) return std::compare_three_way()(type_, other.type_);
    if (value_ == other.value_) return std::strong_ordering::equal;

    if (type_->isLess(value_.get(), other.value_.get())) return std::strong_ordering::less;
    if (type_->isLess(other.value_.get(), value_.get())) return std::strong_ordering::greater;
    return std::strong_ordering::equal;
}

bool RowKey::operator==(const RowKey& other) const {
    return std::is_eq(*this <=> other);
}

} // namespace ui
