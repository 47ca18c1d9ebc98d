#include "aws/gateway/pipelines/stored_losses.h"

#include "aws/gateway/aws_gateway.h"

namespace gateway {

std::shared_ptr<pipelines::LossLog> StoredLosses::reconcile(AwsGateway& gateway,
                                                            pipelines::LossHistory& stored) {
    if (!log_) log_ = std::make_shared<pipelines::LossLog>(stored);

    log_->save([&](const pipelines::LossHistory& history) {
        stored = history;
        gateway.save_progress();
    });
    return log_;
}

void StoredLosses::add_to(pipelines::PipelineStatus& status) const {
    if (log_) log_->add_to(status);
}

} // namespace gateway
