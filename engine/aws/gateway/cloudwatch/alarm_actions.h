// The actions of CloudWatch alarms: messages to the emulator's SNS topics. Thread: gateway. Private to
// engine/aws/gateway. Source: the CloudWatch User Guide, "Notifying users on alarm changes"; decision 0078.
#pragma once

#include "aws/gateway/store/service_stores.h"

#include <deque>

namespace gateway {

class AwsGateway;

/// The members of an alarm that list its actions.
inline constexpr const char* alarm_action_lists[] = {"OKActions", "AlarmActions", "InsufficientDataActions"};

/// The member with the time of the last PutMetricAlarm. It is stored in milliseconds.
inline constexpr const char* alarm_updated_member = "AlarmConfigurationUpdatedTimestamp";

/// Returns why the alarm cannot have this action, or an empty string.
std::string alarm_action_problem(const std::string& alarm_arn, const std::string& action);

/// Publishes one message at a time, so that they arrive in order. A failure adds a note and is not retried.
class AlarmActions {
public:
    explicit AlarmActions(AwsGateway& gateway) : gateway_(gateway) {}

    /// Runs the actions of the new state, unless they are disabled. Does not block.
    void run(const MetricAlarm& alarm, std::string_view old_state, const AlarmTransition& transition);

    struct Notification {
        std::string alarm_arn, topic_arn, subject, message;
    };

private:
    void publish_next();
    void report(const Notification& notification, std::string_view problem);

    AwsGateway& gateway_;
    std::deque<Notification> queue_; ///< The first one is being published.
};

} // namespace gateway
