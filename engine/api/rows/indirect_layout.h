#pragma once
// Holds a ClusterLayout by value without its definition, like C++26's std::indirect. Only code that reads the
// layout includes layout.h. Values only; any thread. Source: decision 0121.

#include <memory>

namespace api {

struct ClusterLayout;

/// Never empty. Copies are deep, and a reference to the layout stays valid across assignments.
class IndirectLayout {
public:
    IndirectLayout();
    IndirectLayout(const ClusterLayout& layout);
    IndirectLayout(const IndirectLayout& other);
    IndirectLayout& operator=(const IndirectLayout& other);
    ~IndirectLayout();

    ClusterLayout& operator*() { return *layout_; }
    const ClusterLayout& operator*() const { return *layout_; }
    ClusterLayout* operator->() { return layout_.get(); }
    const ClusterLayout* operator->() const { return layout_.get(); }

private:
    std::unique_ptr<ClusterLayout> layout_;
};

} // namespace api
