#pragma once
// The part of a broker that request handlers, coordinators and replica fetchers may use. They cannot reach
// its lifecycle, listeners or metadata updates. Components are only declared here, so each source includes
// the ones that it uses. Thread: the node's loop. References stay valid until the broker stops.

#include "api/events/events.h"
#include "io/net/loop.h"
#include "kafka/metadata/image.h"
#include "kafka/node/access.h"
#include "kafka/node/node.h"
#include "kafka/node/request.h"

namespace broker {

class BackgroundWork;
class ClientAccounting;
class ControllerChannel;
class Coordinators;
class DelayedMetadata;
class DeleteRecordsHandler;
class FetchHandler;
class Logins;
class ProduceHandler;
class ProducerIds;
class RemoteReads;
class RemoteTier;
class ReplicaManager;
class ShareFetchHandler;

class BrokerContext {
public:
    virtual const node::Config& config() const = 0;
    virtual const base::Clock& clock() const = 0;
    virtual net::Loop& loop() = 0;
    virtual base::Rng& rng() = 0;
    /// The origin of this broker's outgoing connections.
    virtual net::ConnectionOrigin connection_origin() const = 0;
    /// The cluster metadata. Pointers into it are valid until the end of the loop turn.
    virtual const metadata::ClusterImage& image() const = 0;
    /// Returns the topic's id, or zero if the topic does not exist.
    base::TopicId topic_id(std::string_view name) const {
        const metadata::TopicInfo* info = image().topic(name);
        return info ? info->id : base::TopicId();
    }

    /// The authorizer.
    virtual node::AccessControl& access() = 0;
    virtual ReplicaManager& replicas() = 0;
    virtual ClientAccounting& accounting() = 0;
    virtual Coordinators& coordinators() = 0;
    virtual ControllerChannel& channel() = 0;
    virtual BackgroundWork& background() = 0;
    virtual Logins& logins() = 0;
    virtual ProducerIds& producer_ids() = 0;
    /// Null if tiered storage is off, or if the broker has stopped.
    virtual RemoteTier* remote_tier() = 0;

    // The handlers that keep requests waiting.
    virtual ProduceHandler& produce() = 0;
    virtual FetchHandler& fetch() = 0;
    virtual ShareFetchHandler& share_fetch() = 0;
    virtual RemoteReads& remote_reads() = 0;
    virtual DeleteRecordsHandler& delete_records() = 0;
    virtual DelayedMetadata& delayed_metadata() = 0;

    /// Forwards the request unchanged to the active controller and relays the response.
    virtual void forward(node::Request request) = 0;
    /// Publishes an event to the observer.
    virtual void publish(api::EventBody event) = 0;
    /// Schedules a report about consumer groups.
    virtual void on_groups_changed() = 0;

protected:
    ~BrokerContext() = default;
};

} // namespace broker
