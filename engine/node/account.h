// What the account that a cluster belongs to says about it: who may log in by IAM, and what its kind of
// broker can do. One for all nodes, replaced while they run. Any thread. Source: reference
// msk.md 4.5, 4.6, 5.
#pragma once

#include "base/result.h"

#include <atomic>
#include <memory>
#include <mutex>

namespace iam {
struct ClusterAccess;
}

namespace node {

class Account {
public:
    /// Any credentials will do, and nothing is limited.
    Account();

    /// `document`: of view::UseAccount. `strangers`: whether "any credentials" can hold at all. Error:
    /// nothing has changed.
    base::Result<> set(std::string_view document, bool strangers);

    /// Never null.
    std::shared_ptr<const iam::ClusterAccess> access() const;
    /// Bytes a second that clients may write to one broker, and read from it; 0: as many as they can.
    std::int64_t most_in() const { return most_in_; }
    std::int64_t most_out() const { return most_out_; }

private:
    mutable std::mutex mutex_;
    std::shared_ptr<const iam::ClusterAccess> access_;
    std::atomic<std::int64_t> most_in_{0}, most_out_{0};
};

} // namespace node
