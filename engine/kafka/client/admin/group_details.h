#pragma once
// Converts the responses that list and describe groups. Private to engine/kafka/client. Any thread.

#include "kafka/client/admin/groups.h"
#include "kafka/wire/messages/groups/consumer_groups.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/groups/share_groups.h"

namespace client {

std::vector<GroupRow> rows_of(const wire::ListGroupsResponse& response);
GroupDetails details_of(const wire::DescribeGroupsResponse::DescribedGroup& from);
GroupDetails details_of(const wire::ConsumerGroupDescribeResponse::DescribedGroup& from);
GroupDetails details_of(const wire::ShareGroupDescribeResponse::DescribedGroup& from);

} // namespace client
