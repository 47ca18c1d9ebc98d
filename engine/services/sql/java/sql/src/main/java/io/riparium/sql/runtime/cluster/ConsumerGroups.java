package io.riparium.sql.runtime.cluster;

import io.riparium.sql.runtime.common.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    public Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Threads.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()).forEach((partition, offset) -> {
            if (offset != null) {
                offsets.put(partition, offset.offset());
            }
        });
        return offsets;
    }

    /** Commits the start offsets of a group that has never run. */
    public void initialize(String group, Map<TopicPartition, Long> startOffsets) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        startOffsets.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
        if (startOffsets.values().stream().allMatch(offset -> offset == 0) || !committed(group).isEmpty()) {
            return;
        }
        try {
            Threads.await(admin.alterConsumerGroupOffsets(group, offsets).all());
        } catch (UnknownMemberIdException e) {
            LOG.debug("Another server has already started {}", group);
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
