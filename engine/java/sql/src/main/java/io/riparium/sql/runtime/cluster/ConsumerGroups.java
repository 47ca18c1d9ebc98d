package io.riparium.sql.runtime.cluster;

import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consumer groups of queries. */
public final class ConsumerGroups {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroups.class);

    private final Admin admin;

    ConsumerGroups(Admin admin) {
        this.admin = admin;
    }

    /** Maps each group to whether it has members. */
    public Map<String, Boolean> list() {
        Map<String, Boolean> groups = new HashMap<>();
        for (GroupListing group : Threads.await(admin.listGroups().all())) {
            groups.put(group.groupId(), group.groupState().orElse(GroupState.UNKNOWN) != GroupState.EMPTY);
        }
        return groups;
    }

    public Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(
                Threads.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    /** Commits offsets for a group that has none, unless it has members. */
    public void initialize(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (offsets.values().stream().allMatch(offset -> offset.offset() == 0)) {
            return;
        }
        try {
            Threads.await(admin.alterConsumerGroupOffsets(group, offsets).all());
        } catch (UnknownMemberIdException e) {
            LOG.debug("Another server has already started {}", group);
        }
    }

    /** Throws ServerException while the group has members. */
    public void reset(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            Threads.await(admin.alterConsumerGroupOffsets(group, offsets).all());
        } catch (UnknownMemberIdException e) {
            throw ServerException
                    .unavailable("A source topic was deleted and created again. The query reads it from its "
                            + "beginning as soon as all servers have left its consumer group.");
        }
    }

    public void delete(String group) {
        try {
            Threads.await(admin.deleteConsumerGroups(List.of(group)).all());
        } catch (GroupIdNotFoundException e) {
            LOG.debug("Another server has already deleted {}", group);
        }
    }
}
