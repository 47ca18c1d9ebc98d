#include "kafka/broker/coordinators/producer_ids.h"

#include <utility>

namespace broker {

void ProducerIds::next(OnId done) {
    if (next_id_ < block_end_) return done(next_id_++);
    waiting_.push_back(std::move(done));
    if (waiting_.size() > 1) return; // A block has already been requested.
    allocate_([this](base::Result<ProducerIdBlock> block) { on_block_allocated(std::move(block)); });
}

void ProducerIds::on_block_allocated(base::Result<ProducerIdBlock> block) {
    const auto waiting = std::exchange(waiting_, {});
    if (block) {
        next_id_ = block->start;
        block_end_ = block->start + block->length;
    }

    for (const OnId& done : waiting) {
        if (block)
            next(done); // This may request another block.
        else
            done(block.error());
    }
}

} // namespace broker
