#include "kafka/groups/consumer/subscriber_access.h"

#include <algorithm>

namespace groups {

bool SubscriberAccess::update(const std::string& member, const TopicAccess& access) {
    if (is_current(member, access)) return false;
    members_[member] = access;
    return true;
}

bool SubscriberAccess::is_current(const std::string& member, const TopicAccess& access) const {
    const auto found = members_.find(member);
    return found != members_.end() && found->second.principal == access.principal;
}

SubscriberAccess::Subscribers SubscriberAccess::subscribers_of(const ConsumerGroup& group,
                                                               const std::string& regex) const {
    Subscribers subscribers;
    for (const auto& [id, member] : group.members()) {
        if (member.pattern != regex) continue;
        if (const auto found = members_.find(id); found != members_.end())
            subscribers.emplace(found->second.principal, &found->second);
        else
            subscribers.emplace(std::nullopt, nullptr);
    }

    return subscribers;
}

bool SubscriberAccess::is_stale(const ConsumerGroup& group, const std::string& regex) const {
    const auto resolved = resolved_for_.find(regex);
    if (resolved == resolved_for_.end()) return true;
    const Subscribers subscribers = subscribers_of(group, regex);
    return !std::ranges::equal(subscribers, resolved->second, {}, &Subscribers::value_type::first);
}

void SubscriberAccess::restrict(const ConsumerGroup& group, const std::string& regex,
                                std::set<std::string>& topics) {
    auto& principals = resolved_for_[regex];
    principals.clear();

    const auto current = group.patterns().find(regex);
    for (const auto& subscriber : subscribers_of(group, regex)) {
        principals.push_back(subscriber.first);
        const TopicAccess* access = subscriber.second;
        std::erase_if(topics, [&](const std::string& topic) {
            if (!access) return current == group.patterns().end() || !current->second.contains(topic);
            return access->may_describe && !access->may_describe(topic);
        });
    }
}

} // namespace groups
