#include "api/rows/indirect_layout.h"

#include "api/rows/layout.h"

namespace api {

IndirectLayout::IndirectLayout() : layout_(std::make_unique<ClusterLayout>()) {}

IndirectLayout::IndirectLayout(const ClusterLayout& layout)
    : layout_(std::make_unique<ClusterLayout>(layout)) {}

IndirectLayout::IndirectLayout(const IndirectLayout& other) : IndirectLayout(*other) {}

IndirectLayout& IndirectLayout::operator=(const IndirectLayout& other) {
    *layout_ = *other;
    return *this;
}

IndirectLayout::~IndirectLayout() = default;

} // namespace api
