#include "ui/features/produce/topic_sampler.h"

#include "ui/core/models/translated.h"

namespace ui {

QString TopicSampler::mismatch(const std::string& topic, const api::ProduceRecord& record) {
    const auto row = bridge_.topics().find({topic});
    if (row == bridge_.topics().end()) return {};
    if (row->second.records == 0)
        return translated(api::TopicSample().mismatch(record, row->second.partitions));

    const std::pair wanted(topic, row->second.id);
    if (std::exchange(topic_, wanted) == wanted)
        return translated(sample_.mismatch(record, row->second.partitions));

    sample_ = {};
    bridge_.submit(api::TopicSample::scan(topic), this, [this, wanted](const api::ResponseBody& response) {
        if (response.is<api::Failed>() && topic_ == wanted) topic_ = {}; // The next edit tries again.

        const auto* page = response.get_if<api::RecordsResponse>();
        if (!page || topic_ != wanted) return;

        sample_.add(*page);
        emit changed();
    });
    return {};
}

} // namespace ui
