<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>EventText</name>
    <message numerus="yes">
        <source>The folder of broker %1 is missing. Its %n replica(s) will be copied from other brokers where possible.</source>
        <translation>
            <numerusform>The folder of broker %1 is missing. Its %n replica will be copied from other brokers where possible.</numerusform>
            <numerusform>The folder of broker %1 is missing. Its %n replicas will be copied from other brokers where possible.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 is no longer in the cluster file but holds %n replica(s), so it was kept. Remove it here to reassign them first.</source>
        <translation>
            <numerusform>Broker %1 is no longer in the cluster file but holds %n replica, so it was kept. Remove it here to reassign them first.</numerusform>
            <numerusform>Broker %1 is no longer in the cluster file but holds %n replicas, so it was kept. Remove it here to reassign them first.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 is not in the cluster file, but its folder exists and holds %n replica(s), so it was restored.</source>
        <translation>
            <numerusform>Broker %1 is not in the cluster file, but its folder exists and holds %n replica, so it was restored.</numerusform>
            <numerusform>Broker %1 is not in the cluster file, but its folder exists and holds %n replicas, so it was restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) are assigned to broker %1, which is not in the cluster file and has no folder. Restore its folder, or reassign them.</source>
        <translation>
            <numerusform>%n replica is assigned to broker %1, which is not in the cluster file and has no folder. Restore its folder, or reassign it.</numerusform>
            <numerusform>%n replicas are assigned to broker %1, which is not in the cluster file and has no folder. Restore its folder, or reassign them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 lost %2 acknowledged record(s): the new leader, broker %3, does not have them</source>
        <translation>
            <numerusform>%1 lost %2 acknowledged record: the new leader, broker %3, does not have them</numerusform>
            <numerusform>%1 lost %2 acknowledged records: the new leader, broker %3, does not have them</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GroupText</name>
    <message numerus="yes">
        <source>%1 more change(s)</source>
        <translation>
            <numerusform>%1 more change</numerusform>
            <numerusform>%1 more changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 partition(s) cannot be read</source>
        <translation>
            <numerusform>%1 of %2 partition cannot be read</numerusform>
            <numerusform>%1 of %2 partitions cannot be read</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partition(s) change leader</source>
        <translation>
            <numerusform>%1 partition changes leader</numerusform>
            <numerusform>%1 partitions change leader</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicRules</name>
    <message numerus="yes">
        <source>Not a multiple of %1 broker(s): some lead more than others.</source>
        <translation>
            <numerusform>Not a multiple of %1 broker: some lead more than others.</numerusform>
            <numerusform>Not a multiple of %1 brokers: some lead more than others.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At most %1 consumer(s) of one group share the work.</source>
        <translation>
            <numerusform>At most %1 consumer of one group does the work.</numerusform>
            <numerusform>At most %1 consumers of one group share the work.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>engine</name>
    <message numerus="yes">
        <source>%n inputs were not compared, because records were deleted or compacted.</source>
        <translation>
            <numerusform>%n input was not compared, because records were deleted or compacted.</numerusform>
            <numerusform>%n inputs were not compared, because records were deleted or compacted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n inputs lack the field %1, and were not compared.</source>
        <translation>
            <numerusform>%n input lacks the field %1, and was not compared.</numerusform>
            <numerusform>%n inputs lack the field %1, and were not compared.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The application needed %n restarts.</source>
        <translation>
            <numerusform>The application needed %n restart.</numerusform>
            <numerusform>The application needed %n restarts.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %1 s, the lag is %n records.</source>
        <translation>
            <numerusform>After %1 s, the lag is %n record.</numerusform>
            <numerusform>After %1 s, the lag is %n records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster lost %n acknowledged records of %1.</source>
        <translation>
            <numerusform>The cluster lost %n acknowledged record of %1.</numerusform>
            <numerusform>The cluster lost %n acknowledged records of %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records of aborted transactions have an output.</source>
        <translation>
            <numerusform>%n record of an aborted transaction has an output.</numerusform>
            <numerusform>%n records of aborted transactions have an output.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It has %n good records. Retry temporary errors instead.</source>
        <translation>
            <numerusform>It has %n good record. Retry temporary errors instead.</numerusform>
            <numerusform>It has %n good records. Retry temporary errors instead.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It lacks %n bad records.</source>
        <translation>
            <numerusform>It lacks %n bad record.</numerusform>
            <numerusform>It lacks %n bad records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys are spread over several partitions, so no reader gets them in order.</source>
        <translation>
            <numerusform>%n key is spread over several partitions, so no reader gets it in order.</numerusform>
            <numerusform>%n keys are spread over several partitions, so no reader gets them in order.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records came after a later one.</source>
        <translation>
            <numerusform>%n record came after a later one.</numerusform>
            <numerusform>%n records came after a later one.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The group %1 had %n rebalances within a minute.</source>
        <translation>
            <numerusform>The group %1 had %n rebalance within a minute.</numerusform>
            <numerusform>The group %1 had %n rebalances within a minute.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A running consumer lost its partitions %n times.</source>
        <translation>
            <numerusform>A running consumer lost its partitions %n time.</numerusform>
            <numerusform>A running consumer lost its partitions %n times.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A replica of %1-%2 drops %n records that the new leader lacks.</source>
        <translation>
            <numerusform>A replica of %1-%2 drops %n record that the new leader lacks.</numerusform>
            <numerusform>A replica of %1-%2 drops %n records that the new leader lacks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records: %1 duplicated.</source>
        <translation>
            <numerusform>%n record: %1 duplicated.</numerusform>
            <numerusform>%n records: %1 duplicated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This adds %n ACLs. A DENY, or the first ACL of a resource, can lock clients out.</source>
        <translation>
            <numerusform>This adds %n ACL. A DENY, or the first ACL of a resource, can lock clients out.</numerusform>
            <numerusform>This adds %n ACLs. A DENY, or the first ACL of a resource, can lock clients out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This removes %n ACLs, which can lock clients out or admit others.</source>
        <translation>
            <numerusform>This removes %n ACL, which can lock clients out or admit others.</numerusform>
            <numerusform>This removes %n ACLs, which can lock clients out or admit others.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %n quotas, which can stall clients or overload the brokers.</source>
        <translation>
            <numerusform>This changes %n quota, which can stall clients or overload the brokers.</numerusform>
            <numerusform>This changes %n quotas, which can stall clients or overload the brokers.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes the credentials of %n users. Any earlier password stops working.</source>
        <translation>
            <numerusform>This changes the credentials of %n user. Any earlier password stops working.</numerusform>
            <numerusform>This changes the credentials of %n users. Any earlier password stops working.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %n users, whose clients can no longer log in.</source>
        <translation>
            <numerusform>This deletes %n user, whose clients can no longer log in.</numerusform>
            <numerusform>This deletes %n users, whose clients can no longer log in.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes schemas of %n subjects. Records that use them can become unreadable.</source>
        <translation>
            <numerusform>This deletes schemas of %n subject. Records that use them can become unreadable.</numerusform>
            <numerusform>This deletes schemas of %n subjects. Records that use them can become unreadable.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %n registry settings, which can block producers or admit incompatible schemas.</source>
        <translation>
            <numerusform>This changes %n registry setting, which can block producers or admit incompatible schemas.</numerusform>
            <numerusform>This changes %n registry settings, which can block producers or admit incompatible schemas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes or deletes %n connectors, so records can be skipped or repeated.</source>
        <translation>
            <numerusform>This changes or deletes %n connector, so records can be skipped or repeated.</numerusform>
            <numerusform>This changes or deletes %n connectors, so records can be skipped or repeated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This runs %n SQL statements that cannot be undone.</source>
        <translation>
            <numerusform>This runs %n SQL statement that cannot be undone.</numerusform>
            <numerusform>This runs %n SQL statements that cannot be undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This applies %n changes that can delete data or lock clients out.</source>
        <translation>
            <numerusform>This applies %n change that can delete data or lock clients out.</numerusform>
            <numerusform>This applies %n changes that can delete data or lock clients out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This copies %n subjects into the schema registry.</source>
        <translation>
            <numerusform>This copies %n subject into the schema registry.</numerusform>
            <numerusform>This copies %n subjects into the schema registry.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This copies %n topics into the cluster, with any selected offsets, ACLs and schemas.</source>
        <translation>
            <numerusform>This copies %n topic into the cluster, with any selected offsets, ACLs and schemas.</numerusform>
            <numerusform>This copies %n topics into the cluster, with any selected offsets, ACLs and schemas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This creates %n internal topics. Kafka or a service may then keep its state there, with these settings.</source>
        <translation>
            <numerusform>This creates %n internal topic. Kafka or a service may then keep its state there, with these settings.</numerusform>
            <numerusform>This creates %n internal topics. Kafka or a service may then keep its state there, with these settings.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %n topics with all records.</source>
        <translation>
            <numerusform>This deletes %n topic with all records.</numerusform>
            <numerusform>This deletes %n topics with all records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes records of %n partitions.</source>
        <translation>
            <numerusform>This deletes records of %n partition.</numerusform>
            <numerusform>This deletes records of %n partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This grows the topic to %n partitions. Keys move to other partitions, and it cannot be undone.</source>
        <translation>
            <numerusform>This grows the topic to %n partition. Keys move to other partitions, and it cannot be undone.</numerusform>
            <numerusform>This grows the topic to %n partitions. Keys move to other partitions, and it cannot be undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This reassigns %n partitions. Replicas that are not in the new assignment are deleted.</source>
        <translation>
            <numerusform>This reassigns %n partition. Replicas that are not in the new assignment are deleted.</numerusform>
            <numerusform>This reassigns %n partitions. Replicas that are not in the new assignment are deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This runs an unclean election in %n partitions, which can lose records.</source>
        <translation>
            <numerusform>This runs an unclean election in %n partition, which can lose records.</numerusform>
            <numerusform>This runs an unclean election in %n partitions, which can lose records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %n configs, which can delete records or make clients fail.</source>
        <translation>
            <numerusform>This changes %n config, which can delete records or make clients fail.</numerusform>
            <numerusform>This changes %n configs, which can delete records or make clients fail.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %n groups with all committed offsets.</source>
        <translation>
            <numerusform>This deletes %n group with all committed offsets.</numerusform>
            <numerusform>This deletes %n groups with all committed offsets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes the committed offsets in %n topics, so the group can skip or repeat records.</source>
        <translation>
            <numerusform>This deletes the committed offsets in %n topic, so the group can skip or repeat records.</numerusform>
            <numerusform>This deletes the committed offsets in %n topics, so the group can skip or repeat records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This replaces %n committed offsets, so the group can skip or repeat records.</source>
        <translation>
            <numerusform>This replaces %n committed offset, so the group can skip or repeat records.</numerusform>
            <numerusform>This replaces %n committed offsets, so the group can skip or repeat records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This joins %n groups and commits offsets, so the other members miss those records.</source>
        <translation>
            <numerusform>This joins %n group and commits offsets, so the other members miss those records.</numerusform>
            <numerusform>This joins %n groups and commits offsets, so the other members miss those records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This writes %n records, which can replace or delete the values of existing keys.</source>
        <translation>
            <numerusform>This writes %n record, which can replace or delete the values of existing keys.</numerusform>
            <numerusform>This writes %n records, which can replace or delete the values of existing keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This starts %n load generators. Consumers of the topic receive the generated records.</source>
        <translation>
            <numerusform>This starts %n load generator. Consumers of the topic receive the generated records.</numerusform>
            <numerusform>This starts %n load generators. Consumers of the topic receive the generated records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This aborts %n transactions, whose records are discarded.</source>
        <translation>
            <numerusform>This aborts %n transaction, whose records are discarded.</numerusform>
            <numerusform>This aborts %n transactions, whose records are discarded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the lag of group %1 is %2 records and growing</source>
        <translation>
            <numerusform>the lag of group %1 is %2 record and growing</numerusform>
            <numerusform>the lag of group %1 is %2 records and growing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 internal partitions</source>
        <translation>
            <numerusform>%1 internal partition</numerusform>
            <numerusform>%1 internal partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partitions</source>
        <translation>
            <numerusform>%1 partition</numerusform>
            <numerusform>%1 partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 controllers are online and electing a leader</source>
        <translation>
            <numerusform>%1 of %2 controller is online and electing a leader</numerusform>
            <numerusform>%1 of %2 controllers are online and electing a leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 controllers are online. Leader elections and topic creation need a majority</source>
        <translation>
            <numerusform>%1 of %2 controller is online. Leader elections and topic creation need a majority</numerusform>
            <numerusform>%1 of %2 controllers are online. Leader elections and topic creation need a majority</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 controllers are online</source>
        <translation>
            <numerusform>%1 of %2 controller is online</numerusform>
            <numerusform>%1 of %2 controllers are online</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %2 of %3 replicas in sync</source>
        <translation>
            <numerusform>%1 has %2 of %3 replica in sync</numerusform>
            <numerusform>%1 has %2 of %3 replicas in sync</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 have %2 of %3 replicas in sync</source>
        <translation>
            <numerusform>%1 have %2 of %3 replica in sync</numerusform>
            <numerusform>%1 have %2 of %3 replicas in sync</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 records</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The replication factor is %1 in %n topics</source>
        <translation>
            <numerusform>The replication factor is %1 in %n topic</numerusform>
            <numerusform>The replication factor is %1 in %n topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Min ISR is not below the replication factor in %n topics</source>
        <translation>
            <numerusform>Min ISR is not below the replication factor in %n topic</numerusform>
            <numerusform>Min ISR is not below the replication factor in %n topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All replicas of a partition are in one AZ in %n topics</source>
        <translation>
            <numerusform>All replicas of a partition are in one AZ in %n topic</numerusform>
            <numerusform>All replicas of a partition are in one AZ in %n topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Too many replicas of a partition share an AZ in %n topics</source>
        <translation>
            <numerusform>Too many replicas of a partition share an AZ in %n topic</numerusform>
            <numerusform>Too many replicas of a partition share an AZ in %n topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The brokers are in only %n AZs</source>
        <translation>
            <numerusform>The brokers are in only %n AZ</numerusform>
            <numerusform>The brokers are in only %n AZs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Without %1, writes with acks=all fail in %n partitions.</source>
        <translation>
            <numerusform>Without %1, writes with acks=all fail in %n partition.</numerusform>
            <numerusform>Without %1, writes with acks=all fail in %n partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 would have %2 of its %n replicas in AZ %3, which worsens its spread over AZs.</source>
        <translation>
            <numerusform>%1 would have %2 of its %n replica in AZ %3, which worsens its spread over AZs.</numerusform>
            <numerusform>%1 would have %2 of its %n replicas in AZ %3, which worsens its spread over AZs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failing connectors</source>
        <translation>
            <numerusform>%n failing connector</numerusform>
            <numerusform>%n failing connectors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replicas are not visible</source>
        <translation>
            <numerusform>%n replica is not visible</numerusform>
            <numerusform>%n replicas are not visible</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 moves done</source>
        <translation>
            <numerusform>%1 of %2 move done</numerusform>
            <numerusform>%1 of %2 moves done</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Per broker: %1, %n moves at a time</source>
        <translation>
            <numerusform>Per broker: %1, %n move at a time</numerusform>
            <numerusform>Per broker: %1, %n moves at a time</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 keeps %n replicas that ACLs hide. A plan for every topic needs Describe on all topics.</source>
        <translation>
            <numerusform>Broker %1 keeps %n replica that ACLs hide. A plan for every topic needs Describe on all topics.</numerusform>
            <numerusform>Broker %1 keeps %n replicas that ACLs hide. A plan for every topic needs Describe on all topics.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The counts of %n keys are too low.</source>
        <translation>
            <numerusform>The count of %n key is too low.</numerusform>
            <numerusform>The counts of %n keys are too low.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The counts of %n keys are too high.</source>
        <translation>
            <numerusform>The count of %n key is too high.</numerusform>
            <numerusform>The counts of %n keys are too high.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>About %1 records behind.</source>
        <translation>
            <numerusform>About %1 record behind.</numerusform>
            <numerusform>About %1 records behind.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 records behind.</source>
        <translation>
            <numerusform>%1 record behind.</numerusform>
            <numerusform>%1 records behind.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The group skips %1 records.</source>
        <translation>
            <numerusform>The group skips %1 record.</numerusform>
            <numerusform>The group skips %1 records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The group reads %1 records again.</source>
        <translation>
            <numerusform>The group reads %1 record again.</numerusform>
            <numerusform>The group reads %1 records again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partitions get their first commit, which cannot be undone.</source>
        <translation>
            <numerusform>%n partition gets its first commit, which cannot be undone.</numerusform>
            <numerusform>%n partitions get their first commit, which cannot be undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Retention then deletes up to %1 records, which no undo brings back.</source>
        <translation>
            <numerusform>Retention then deletes up to %1 record, which no undo brings back.</numerusform>
            <numerusform>Retention then deletes up to %1 records, which no undo brings back.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partitions had no commit, and keep their new ones.</source>
        <translation>
            <numerusform>%n partition had no commit, and keeps its new one.</numerusform>
            <numerusform>%n partitions had no commit, and keep their new ones.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::AclsPage</name>
    <message numerus="yes">
        <source>Imported %1 ACL(s).</source>
        <translation>
            <numerusform>Imported %1 ACL.</numerusform>
            <numerusform>Imported %1 ACLs.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::AddBrokersDialog</name>
    <message numerus="yes">
        <source>The cluster will have %n broker(s).</source>
        <translation>
            <numerusform>The cluster will have %n broker.</numerusform>
            <numerusform>The cluster will have %n brokers.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::AlarmsPage</name>
    <message numerus="yes">
        <source>There is not enough data for %n alarm(s).</source>
        <translation>
            <numerusform>There is not enough data for %n alarm.</numerusform>
            <numerusform>There is not enough data for %n alarms.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n firing</source>
        <translation>
            <numerusform>%n firing</numerusform>
            <numerusform>%n firing</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ApplicationList</name>
    <message numerus="yes">
        <source>%n other application(s) have a problem.</source>
        <translation>
            <numerusform>%n other application has a problem.</numerusform>
            <numerusform>%n other applications have a problem.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ApplyDialog</name>
    <message numerus="yes">
        <source>Apply with %n deletion(s)…</source>
        <translation>
            <numerusform>Apply with %n deletion…</numerusform>
            <numerusform>Apply with %n deletions…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Apply %n deletion(s) to %1?</source>
        <translation>
            <numerusform>Apply %n deletion to %1?</numerusform>
            <numerusform>Apply %n deletions to %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %n change(s).</source>
        <translation>
            <numerusform>Applied %n change.</numerusform>
            <numerusform>Applied %n changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) can delete data or lock clients out.</source>
        <translation>
            <numerusform>%n change can delete data or lock clients out.</numerusform>
            <numerusform>%n changes can delete data or lock clients out.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::BrokerCard</name>
    <message numerus="yes">
        <source>List the %n replica(s) of the topic on this broker</source>
        <translation>
            <numerusform>List the %n replica of the topic on this broker</numerusform>
            <numerusform>List the %n replicas of the topic on this broker</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::BrokerCardText</name>
    <message numerus="yes">
        <source>%1 leader(s)</source>
        <translation>
            <numerusform>%1 leader</numerusform>
            <numerusform>%1 leaders</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CanvasClientsBuilder</name>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n member</numerusform>
            <numerusform>%n members</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CanvasMemberText</name>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Partition(s) %1</source>
        <translation>
            <numerusform>Partition %1</numerusform>
            <numerusform>Partitions %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CanvasText</name>
    <message numerus="yes">
        <source>%n stuck move(s)</source>
        <translation>
            <numerusform>%n stuck move</numerusform>
            <numerusform>%n stuck moves</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>copying %n replica(s)</source>
        <translation>
            <numerusform>copying %n replica</numerusform>
            <numerusform>copying %n replicas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) leaving</source>
        <translation>
            <numerusform>%n replica leaving</numerusform>
            <numerusform>%n replicas leaving</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CauseTab</name>
    <message numerus="yes">
        <source>Show the whole stack trace (%n line(s))</source>
        <translation>
            <numerusform>Show the whole stack trace (%n line)</numerusform>
            <numerusform>Show the whole stack trace (%n lines)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CertificatesPage</name>
    <message numerus="yes">
        <source>expired %1 day(s) ago</source>
        <translation>
            <numerusform>expired %1 day ago</numerusform>
            <numerusform>expired %1 days ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>for %1 more day(s)</source>
        <translation>
            <numerusform>for %1 more day</numerusform>
            <numerusform>for %1 more days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ChartContent</name>
    <message numerus="yes">
        <source>Incomplete: samples of %n broker(s) are missing</source>
        <translation>
            <numerusform>Incomplete: samples of %n broker are missing</numerusform>
            <numerusform>Incomplete: samples of %n brokers are missing</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ChartFaults</name>
    <message numerus="yes">
        <source>%1, and %n other fault(s)</source>
        <translation>
            <numerusform>%1, and %n other fault</numerusform>
            <numerusform>%1, and %n other faults</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ClientCard</name>
    <message numerus="yes">
        <source>Uses broker(s) %1</source>
        <translation>
            <numerusform>Uses broker %1</numerusform>
            <numerusform>Uses brokers %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ClientRow</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CloneDialog</name>
    <message numerus="yes">
        <source>%n AZ(s)</source>
        <translation>
            <numerusform>%n AZ</numerusform>
            <numerusform>%n AZs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Closing</name>
    <message numerus="yes">
        <source>Stopping %1: %n broker(s) remaining…</source>
        <translation>
            <numerusform>Stopping %1: %n broker remaining…</numerusform>
            <numerusform>Stopping %1: %n brokers remaining…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ClusterSwitcher</name>
    <message numerus="yes">
        <source>%n AZ(s)</source>
        <translation>
            <numerusform>%n AZ</numerusform>
            <numerusform>%n AZs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 broker(s) online</source>
        <translation>
            <numerusform>%1 of %2 broker online</numerusform>
            <numerusform>%1 of %2 brokers online</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 controller(s)</source>
        <translation>
            <numerusform>%1 of %2 controller</numerusform>
            <numerusform>%1 of %2 controllers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n controller(s)</source>
        <translation>
            <numerusform>%n controller</numerusform>
            <numerusform>%n controllers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ComparisonDialog</name>
    <message numerus="yes">
        <source>%1 value(s) in both.</source>
        <translation>
            <numerusform>%1 value in both.</numerusform>
            <numerusform>%1 values in both.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 record(s)</source>
        <translation>
            <numerusform>%1: %2 record</numerusform>
            <numerusform>%1: %2 records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ConfigEditor</name>
    <message numerus="yes">
        <source>The topic has %1 replica(s), so writes with acks=all would be rejected.</source>
        <translation>
            <numerusform>The topic has %1 replica, so writes with acks=all would be rejected.</numerusform>
            <numerusform>The topic has %1 replicas, so writes with acks=all would be rejected.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Save %1 change(s)?</source>
        <translation>
            <numerusform>Save %1 change?</numerusform>
            <numerusform>Save %1 changes?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 change(s) are not saved</source>
        <translation>
            <numerusform>%1 change is not saved</numerusform>
            <numerusform>%1 changes are not saved</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ConfigureTopicsDialog</name>
    <message numerus="yes">
        <source>Configure %n topic(s)</source>
        <translation>
            <numerusform>Configure %n topic</numerusform>
            <numerusform>Configure %n topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CopyText</name>
    <message numerus="yes">
        <source>%n schema(s)</source>
        <translation>
            <numerusform>%n schema</numerusform>
            <numerusform>%n schemas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Verification failed for %n topic(s).</source>
        <translation>
            <numerusform>Verification failed for %n topic.</numerusform>
            <numerusform>Verification failed for %n topics.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Finished. Record counts and checksums match for %n topic(s).</source>
        <translation>
            <numerusform>Finished. Record counts and checksums match for %n topic.</numerusform>
            <numerusform>Finished. Record counts and checksums match for %n topics.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n consumer group(s)</source>
        <translation>
            <numerusform>%n consumer group</numerusform>
            <numerusform>%n consumer groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ACL(s)</source>
        <translation>
            <numerusform>%n ACL</numerusform>
            <numerusform>%n ACLs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 offset(s)</source>
        <translation>
            <numerusform>%1 of %2 offset</numerusform>
            <numerusform>%1 of %2 offsets</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CopyTopicsStep</name>
    <message numerus="yes">
        <source>%n topic(s), %1 records, %2</source>
        <translation>
            <numerusform>%n topic, %1 records, %2</numerusform>
            <numerusform>%n topics, %1 records, %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CountText</name>
    <message numerus="yes">
        <source>%1 leader(s)</source>
        <translation>
            <numerusform>%1 leader</numerusform>
            <numerusform>%1 leaders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 replica(s)</source>
        <translation>
            <numerusform>%1 replica</numerusform>
            <numerusform>%1 replicas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 member(s)</source>
        <translation>
            <numerusform>%1 member</numerusform>
            <numerusform>%1 members</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CreateTopicDialog</name>
    <message numerus="yes">
        <source>Replicas on %1 broker(s), spread across AZs where possible.</source>
        <translation>
            <numerusform>Replicas on %1 broker, spread across AZs where possible.</numerusform>
            <numerusform>Replicas on %1 brokers, spread across AZs where possible.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DashboardsPage</name>
    <message numerus="yes">
        <source>Top %n broker(s)</source>
        <translation>
            <numerusform>Top %n broker</numerusform>
            <numerusform>Top %n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DataFlow</name>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n member</numerusform>
            <numerusform>%n members</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n task(s)</source>
        <translation>
            <numerusform>%n task</numerusform>
            <numerusform>%n tasks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s) without producers or consumers are hidden. The filter finds them.</source>
        <translation>
            <numerusform>%1 topic without producers or consumers is hidden. The filter finds it.</numerusform>
            <numerusform>%1 topics without producers or consumers are hidden. The filter finds them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DeadLetterView</name>
    <message numerus="yes">
        <source>failed %n time(s), first at %1, last at %2</source>
        <translation>
            <numerusform>failed %n time, first at %1, last at %2</numerusform>
            <numerusform>failed %n times, first at %1, last at %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n library frame(s)</source>
        <translation>
            <numerusform>%n library frame</numerusform>
            <numerusform>%n library frames</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DeleteOffsetsDialog</name>
    <message numerus="yes">
        <source>%1 (%n partition(s))</source>
        <translation>
            <numerusform>%1 (%n partition)</numerusform>
            <numerusform>%1 (%n partitions)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DeleteTopicDialog</name>
    <message numerus="yes">
        <source>%1 of %2 record(s) of this partition are deleted.</source>
        <translation>
            <numerusform>%1 of %2 record of this partition is deleted.</numerusform>
            <numerusform>%1 of %2 records of this partition are deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n topic(s)?</source>
        <translation>
            <numerusform>Delete %n topic?</numerusform>
            <numerusform>Delete %n topics?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete all records of %n topic(s)?</source>
        <translation>
            <numerusform>Delete all records of %n topic?</numerusform>
            <numerusform>Delete all records of %n topics?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DraftCard</name>
    <message numerus="yes">
        <source>%n replica(s)</source>
        <translation>
            <numerusform>%n replica</numerusform>
            <numerusform>%n replicas</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DraftControls</name>
    <message numerus="yes">
        <source>%n availability zone(s)</source>
        <translation>
            <numerusform>%n availability zone</numerusform>
            <numerusform>%n availability zones</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::DraftSender</name>
    <message numerus="yes">
        <source>%1 record(s) sent</source>
        <translation>
            <numerusform>%1 record sent</numerusform>
            <numerusform>%1 records sent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) were sent before</source>
        <translation>
            <numerusform>%1 record was sent before</numerusform>
            <numerusform>%1 records were sent before</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FieldsModel</name>
    <message numerus="yes">
        <source>%1 time(s)</source>
        <translation>
            <numerusform>%1 time</numerusform>
            <numerusform>%1 times</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::GroupPageText</name>
    <message numerus="yes">
        <source>%1 record(s) behind</source>
        <translation>
            <numerusform>%1 record behind</numerusform>
            <numerusform>%1 records behind</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::GroupPanel</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::GuideWindow</name>
    <message numerus="yes">
        <source>%n section(s) found</source>
        <translation>
            <numerusform>%n section found</numerusform>
            <numerusform>%n sections found</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::HeaderChips</name>
    <message numerus="yes">
        <source>%1 header(s)</source>
        <translation>
            <numerusform>%1 header</numerusform>
            <numerusform>%1 headers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::HealthWords</name>
    <message numerus="yes">
        <source>%n broker(s) online</source>
        <translation>
            <numerusform>%n broker online</numerusform>
            <numerusform>%n brokers online</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, and %2 partition(s) in sync.</source>
        <translation>
            <numerusform>%1, and %2 partition in sync.</numerusform>
            <numerusform>%1, and %2 partitions in sync.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n similar problem(s))</source>
        <translation>
            <numerusform>%1 (and %n similar problem)</numerusform>
            <numerusform>%1 (and %n similar problems)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::InferDialog</name>
    <message numerus="yes">
        <source>Inferred from %1 of %2 record(s). Review the types and the optional fields.</source>
        <translation>
            <numerusform>Inferred from %1 of %2 record. Review the types and the optional fields.</numerusform>
            <numerusform>Inferred from %1 of %2 records. Review the types and the optional fields.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::LayoutDraft</name>
    <message numerus="yes">
        <source>%n AZ(s)</source>
        <translation>
            <numerusform>%n AZ</numerusform>
            <numerusform>%n AZs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ListenerChanges</name>
    <message numerus="yes">
        <source>This cuts off %n connected client(s): %1.</source>
        <translation>
            <numerusform>This cuts off %n connected client: %1.</numerusform>
            <numerusform>This cuts off %n connected clients: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ListenerSwitches</name>
    <message numerus="yes">
        <source>%n client(s)</source>
        <translation>
            <numerusform>%n client</numerusform>
            <numerusform>%n clients</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::LogSegmentsPage</name>
    <message numerus="yes">
        <source>Compaction at %1 left %2 of %3 record(s), %4 of %5.</source>
        <translation>
            <numerusform>Compaction at %1 left %2 of %3 record, %4 of %5.</numerusform>
            <numerusform>Compaction at %1 left %2 of %3 records, %4 of %5.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::LogsPage</name>
    <message numerus="yes">
        <source>Showing the newest %1 line(s). Filters search the whole log.</source>
        <translation>
            <numerusform>Showing the newest %1 line. Filters search the whole log.</numerusform>
            <numerusform>Showing the newest %1 lines. Filters search the whole log.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::MskClusterOptions</name>
    <message numerus="yes">
        <source>%1 · %2 vCPU, %3 GiB, %4 partition(s)</source>
        <translation>
            <numerusform>%1 · %2 vCPU, %3 GiB, %4 partition</numerusform>
            <numerusform>%1 · %2 vCPU, %3 GiB, %4 partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::NewClusterDialog</name>
    <message numerus="yes">
        <source>%n AZ(s)</source>
        <translation>
            <numerusform>%n AZ</numerusform>
            <numerusform>%n AZs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::OngoingMovesLink</name>
    <message numerus="yes">
        <source>%Ln partition(s) moving</source>
        <translation>
            <numerusform>%Ln partition moving</numerusform>
            <numerusform>%Ln partitions moving</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Operations</name>
    <message numerus="yes">
        <source>for %1 minute(s)</source>
        <translation>
            <numerusform>for %1 minute</numerusform>
            <numerusform>for %1 minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PartitionInspector</name>
    <message numerus="yes">
        <source>Broker %1 has at least %2 record(s) that the leader lacks. When it returns, it truncates them, and any writes that reach it before it learns of the new leader.</source>
        <translation>
            <numerusform>Broker %1 has at least %2 record that the leader lacks. When it returns, it truncates them, and any writes that reach it before it learns of the new leader.</numerusform>
            <numerusform>Broker %1 has at least %2 records that the leader lacks. When it returns, it truncates them, and any writes that reach it before it learns of the new leader.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PartitionsModel</name>
    <message numerus="yes">
        <source>%1 byte(s) on the leader, %2 in the remote store</source>
        <translation>
            <numerusform>%1 byte on the leader, %2 in the remote store</numerusform>
            <numerusform>%1 bytes on the leader, %2 in the remote store</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 byte(s) on the leader</source>
        <translation>
            <numerusform>%1 byte on the leader</numerusform>
            <numerusform>%1 bytes on the leader</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PartitionsPage</name>
    <message numerus="yes">
        <source>%1 partition(s) are filtered out.</source>
        <translation>
            <numerusform>%1 partition is filtered out.</numerusform>
            <numerusform>%1 partitions are filtered out.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PartitionsTab</name>
    <message numerus="yes">
        <source>%1 has %2 partition(s). Keys may map to other partitions afterwards, and the count cannot be reduced.</source>
        <translation>
            <numerusform>%1 has %2 partition. Keys may map to other partitions afterwards, and the count cannot be reduced.</numerusform>
            <numerusform>%1 has %2 partitions. Keys may map to other partitions afterwards, and the count cannot be reduced.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanApply</name>
    <message numerus="yes">
        <source>Closing %1 discards %n planned change(s) that you have not applied.</source>
        <translation>
            <numerusform>Closing %1 discards %n planned change that you have not applied.</numerusform>
            <numerusform>Closing %1 discards %n planned changes that you have not applied.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanPanel</name>
    <message numerus="yes">
        <source>No replica of your topics is on broker(s) %1. Kafka does not move existing partitions to a new broker.</source>
        <translation>
            <numerusform>No replica of your topics is on broker %1. Kafka does not move existing partitions to a new broker.</numerusform>
            <numerusform>No replica of your topics is on brokers %1. Kafka does not move existing partitions to a new broker.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanStatusButton</name>
    <message numerus="yes">
        <source>%n planned change(s)</source>
        <translation>
            <numerusform>%n planned change</numerusform>
            <numerusform>%n planned changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unused broker(s)</source>
        <translation>
            <numerusform>%n unused broker</numerusform>
            <numerusform>%n unused brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanText</name>
    <message numerus="yes">
        <source>%Ln topic(s)</source>
        <translation>
            <numerusform>%Ln topic</numerusform>
            <numerusform>%Ln topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Drain and remove broker(s) %1</source>
        <translation>
            <numerusform>Drain and remove broker %1</numerusform>
            <numerusform>Drain and remove brokers %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Drain broker(s) %1</source>
        <translation>
            <numerusform>Drain broker %1</numerusform>
            <numerusform>Drain brokers %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Add %n broker(s)</source>
        <translation>
            <numerusform>Add %n broker</numerusform>
            <numerusform>Add %n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>broker(s) %1 in AZ %2</source>
        <translation>
            <numerusform>broker %1 in AZ %2</numerusform>
            <numerusform>brokers %1 in AZ %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln replica(s) to copy</source>
        <translation>
            <numerusform>%Ln replica to copy</numerusform>
            <numerusform>%Ln replicas to copy</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln replica(s) to delete</source>
        <translation>
            <numerusform>%Ln replica to delete</numerusform>
            <numerusform>%Ln replicas to delete</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new leader(s)</source>
        <translation>
            <numerusform>%Ln new leader</numerusform>
            <numerusform>%Ln new leaders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Removes broker(s) %1.</source>
        <translation>
            <numerusform>Removes broker %1.</numerusform>
            <numerusform>Removes brokers %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanningActions</name>
    <message numerus="yes">
        <source>Drain %n broker(s)</source>
        <translation>
            <numerusform>Drain %n broker</numerusform>
            <numerusform>Drain %n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Drain and remove %n broker(s)</source>
        <translation>
            <numerusform>Drain and remove %n broker</numerusform>
            <numerusform>Drain and remove %n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Practices</name>
    <message numerus="yes">
        <source>Plan %n more broker(s)</source>
        <translation>
            <numerusform>Plan %n more broker</numerusform>
            <numerusform>Plan %n more brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Problems</name>
    <message numerus="yes">
        <source>%1 controller(s) left, %2 needed</source>
        <translation>
            <numerusform>%1 controller left, %2 needed</numerusform>
            <numerusform>%1 controllers left, %2 needed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ProblemsButton</name>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problem</numerusform>
            <numerusform>%n problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ProblemsPane</name>
    <message numerus="yes">
        <source>%1 of %2 broker(s) done</source>
        <translation>
            <numerusform>%1 of %2 broker done</numerusform>
            <numerusform>%1 of %2 brokers done</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problem</numerusform>
            <numerusform>%n problems</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n notice(s)</source>
        <translation>
            <numerusform>%n notice</numerusform>
            <numerusform>%n notices</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ProfileText</name>
    <message numerus="yes">
        <source>%1 value(s)</source>
        <translation>
            <numerusform>%1 value</numerusform>
            <numerusform>%1 values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 value(s) in several records</source>
        <translation>
            <numerusform>%1 value in several records</numerusform>
            <numerusform>%1 values in several records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>of %1 record(s) match</source>
        <translation>
            <numerusform>of %1 record matches</numerusform>
            <numerusform>of %1 records match</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>record(s)</source>
        <translation>
            <numerusform>record</numerusform>
            <numerusform>records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>about %1 record(s) (%2)</source>
        <translation>
            <numerusform>about %1 record (%2)</numerusform>
            <numerusform>about %1 records (%2)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Purpose</name>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::QuantityEdit</name>
    <message numerus="yes">
        <source>= %1 byte(s)</source>
        <translation>
            <numerusform>= %1 byte</numerusform>
            <numerusform>= %1 bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::QuotasPage</name>
    <message numerus="yes">
        <source>%n client(s) throttled</source>
        <translation>
            <numerusform>%n client throttled</numerusform>
            <numerusform>%n clients throttled</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ReadingText</name>
    <message numerus="yes">
        <source>%1 new record(s)</source>
        <translation>
            <numerusform>%1 new record</numerusform>
            <numerusform>%1 new records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>waiting for %n offline partition(s)</source>
        <translation>
            <numerusform>waiting for %n offline partition</numerusform>
            <numerusform>waiting for %n offline partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>0 matches in %1 scanned record(s).</source>
        <translation>
            <numerusform>0 matches in %1 scanned record.</numerusform>
            <numerusform>0 matches in %1 scanned records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>an open transaction hides up to %1 record(s)</source>
        <translation>
            <numerusform>an open transaction hides up to %1 record</numerusform>
            <numerusform>an open transaction hides up to %1 records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::RebalanceInspector</name>
    <message numerus="yes">
        <source>%n partition(s), %1</source>
        <translation>
            <numerusform>%n partition, %1</numerusform>
            <numerusform>%n partitions, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s), up to %1</source>
        <translation>
            <numerusform>%n partition, up to %1</numerusform>
            <numerusform>%n partitions, up to %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>at most %1 record(s)</source>
        <translation>
            <numerusform>at most %1 record</numerusform>
            <numerusform>at most %1 records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) paused without moving. A cooperative assignor or group.protocol=consumer pauses only those that move.</source>
        <translation>
            <numerusform>%n partition paused without moving. A cooperative assignor or group.protocol=consumer pauses only those that move.</numerusform>
            <numerusform>%n partitions paused without moving. A cooperative assignor or group.protocol=consumer pauses only those that move.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::RecordExportDialog</name>
    <message numerus="yes">
        <source>Exported %1 record(s) to %2.</source>
        <translation>
            <numerusform>Exported %1 record to %2.</numerusform>
            <numerusform>Exported %1 records to %2.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::RecordsModel</name>
    <message numerus="yes">
        <source>%1 byte(s) before compression</source>
        <translation>
            <numerusform>%1 byte before compression</numerusform>
            <numerusform>%1 bytes before compression</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ReplayText</name>
    <message numerus="yes">
        <source>%1 caught up and joined the ISR of %n partition(s)</source>
        <translation>
            <numerusform>%1 caught up and joined the ISR of %n partition</numerusform>
            <numerusform>%1 caught up and joined the ISR of %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n election(s)</source>
        <translation>
            <numerusform>%n election</numerusform>
            <numerusform>%n elections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) lost power</source>
        <translation>
            <numerusform>%n node lost power</numerusform>
            <numerusform>%n nodes lost power</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) were killed</source>
        <translation>
            <numerusform>%n node was killed</numerusform>
            <numerusform>%n nodes were killed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more fault(s))</source>
        <translation>
            <numerusform>%1 (and %n more fault)</numerusform>
            <numerusform>%1 (and %n more faults)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) went offline</source>
        <translation>
            <numerusform>%n partition went offline</numerusform>
            <numerusform>%n partitions went offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) got a new leader</source>
        <translation>
            <numerusform>%n partition got a new leader</numerusform>
            <numerusform>%n partitions got a new leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ISR(s) shrank</source>
        <translation>
            <numerusform>%n ISR shrank</numerusform>
            <numerusform>%n ISRs shrank</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, so the controller fenced %n broker(s)</source>
        <translation>
            <numerusform>%1, so the controller fenced %n broker</numerusform>
            <numerusform>%1, so the controller fenced %n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 left the ISR of %n partition(s)</source>
        <translation>
            <numerusform>%1 left the ISR of %n partition</numerusform>
            <numerusform>%1 left the ISR of %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n reassignment(s) started</source>
        <translation>
            <numerusform>%n reassignment started</numerusform>
            <numerusform>%n reassignments started</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n reassignment(s) completed</source>
        <translation>
            <numerusform>%n reassignment completed</numerusform>
            <numerusform>%n reassignments completed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n reassignment(s) were cancelled</source>
        <translation>
            <numerusform>%n reassignment was cancelled</numerusform>
            <numerusform>%n reassignments were cancelled</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n fault(s) were undone</source>
        <translation>
            <numerusform>%n fault was undone</numerusform>
            <numerusform>%n faults were undone</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) were removed</source>
        <translation>
            <numerusform>%n broker was removed</numerusform>
            <numerusform>%n brokers were removed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) lost acknowledged records, which the new leader did not have</source>
        <translation>
            <numerusform>%n partition lost acknowledged records, which the new leader did not have</numerusform>
            <numerusform>%n partitions lost acknowledged records, which the new leader did not have</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s) were created</source>
        <translation>
            <numerusform>%n topic was created</numerusform>
            <numerusform>%n topics were created</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s) were deleted</source>
        <translation>
            <numerusform>%n topic was deleted</numerusform>
            <numerusform>%n topics were deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rebalance(s)</source>
        <translation>
            <numerusform>%n rebalance</numerusform>
            <numerusform>%n rebalances</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more rebalance(s))</source>
        <translation>
            <numerusform>%1 (and %n more rebalance)</numerusform>
            <numerusform>%1 (and %n more rebalances)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ReplicaChip</name>
    <message numerus="yes">
        <source>%1 record(s) behind</source>
        <translation>
            <numerusform>%1 record behind</numerusform>
            <numerusform>%1 records behind</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ResourceText</name>
    <message numerus="yes">
        <source>%n connector(s)</source>
        <translation>
            <numerusform>%n connector</numerusform>
            <numerusform>%n connectors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n schema(s)</source>
        <translation>
            <numerusform>%n schema</numerusform>
            <numerusform>%n schemas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)</source>
        <translation>
            <numerusform>%n topic</numerusform>
            <numerusform>%n topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n user(s)</source>
        <translation>
            <numerusform>%n user</numerusform>
            <numerusform>%n users</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ACL(s)</source>
        <translation>
            <numerusform>%n ACL</numerusform>
            <numerusform>%n ACLs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n quota(s)</source>
        <translation>
            <numerusform>%n quota</numerusform>
            <numerusform>%n quotas</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SchemaTopicsTab</name>
    <message numerus="yes">
        <source>Read the newest records of %1 of %2 topic(s).</source>
        <translation>
            <numerusform>Read the newest records of %1 of %2 topic.</numerusform>
            <numerusform>Read the newest records of %1 of %2 topics.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SearchPage</name>
    <message numerus="yes">
        <source>The search ended at %1 match(es). Narrow the filter or select fewer topics.</source>
        <translation>
            <numerusform>The search ended at %1 match. Narrow the filter or select fewer topics.</numerusform>
            <numerusform>The search ended at %1 matches. Narrow the filter or select fewer topics.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The search was cut short, so matches in %n topic(s) may be missing.</source>
        <translation>
            <numerusform>The search was cut short, so matches in %n topic may be missing.</numerusform>
            <numerusform>The search was cut short, so matches in %n topics may be missing.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)…</source>
        <translation>
            <numerusform>%n topic…</numerusform>
            <numerusform>%n topics…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SendBackDialog</name>
    <message numerus="yes">
        <source>This sends %n tombstone(s).</source>
        <translation>
            <numerusform>This sends %n tombstone.</numerusform>
            <numerusform>This sends %n tombstones.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n record</numerusform>
            <numerusform>%n records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sent %n record(s) back.</source>
        <translation>
            <numerusform>Sent %n record back.</numerusform>
            <numerusform>Sent %n records back.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You have already sent %n record(s) back.</source>
        <translation>
            <numerusform>You have already sent %n record back.</numerusform>
            <numerusform>You have already sent %n records back.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SendManyDialog</name>
    <message numerus="yes">
        <source>Send %1 record(s) again</source>
        <translation>
            <numerusform>Send %1 record again</numerusform>
            <numerusform>Send %1 records again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) were written.</source>
        <translation>
            <numerusform>%1 record was written.</numerusform>
            <numerusform>%1 records were written.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) of aborted or open transactions were left out.</source>
        <translation>
            <numerusform>%1 record of an aborted or open transaction was left out.</numerusform>
            <numerusform>%1 records of aborted or open transactions were left out.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SqlCatalogTree</name>
    <message numerus="yes">
        <source>Others depend on %1, so these %2 statement(s) will run:</source>
        <translation>
            <numerusform>Others depend on %1, so this %2 statement will run:</numerusform>
            <numerusform>Others depend on %1, so these %2 statements will run:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SqlOutput</name>
    <message numerus="yes">
        <source>The last %1 of %2 row(s)</source>
        <translation>
            <numerusform>The last %1 of %2 row</numerusform>
            <numerusform>The last %1 of %2 rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SqlScriptPanel</name>
    <message numerus="yes">
        <source>Run %n statement(s) that cannot be undone?</source>
        <translation>
            <numerusform>Run %n statement that cannot be undone?</numerusform>
            <numerusform>Run %n statements that cannot be undone?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::StartDialog</name>
    <message numerus="yes">
        <source>The minimum record size is %1 byte(s).</source>
        <translation>
            <numerusform>The minimum record size is %1 byte.</numerusform>
            <numerusform>The minimum record size is %1 bytes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SummaryView</name>
    <message numerus="yes">
        <source>%1 leaves out %2 value(s) without a number.</source>
        <translation>
            <numerusform>%1 leaves out %2 value without a number.</numerusform>
            <numerusform>%1 leaves out %2 values without a number.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>These are the first %1 of %2 row(s). ripariumctl topic summarize prints all.</source>
        <translation>
            <numerusform>These are the first %1 of %2 row. ripariumctl topic summarize prints all.</numerusform>
            <numerusform>These are the first %1 of %2 rows. ripariumctl topic summarize prints all.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Timeline</name>
    <message numerus="yes">
        <source>%1 partition(s) lost their leader</source>
        <translation>
            <numerusform>%1 partition lost its leader</numerusform>
            <numerusform>%1 partitions lost their leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partition(s) are led by broker %2</source>
        <translation>
            <numerusform>%1 partition is led by broker %2</numerusform>
            <numerusform>%1 partitions are led by broker %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 leader(s) moved %2 → %3</source>
        <translation>
            <numerusform>%1 leader moved %2 → %3</numerusform>
            <numerusform>%1 leaders moved %2 → %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ISR of %1 partition(s) grew</source>
        <translation>
            <numerusform>ISR of %1 partition grew</numerusform>
            <numerusform>ISR of %1 partitions grew</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ISR of %1 partition(s) shrank</source>
        <translation>
            <numerusform>ISR of %1 partition shrank</numerusform>
            <numerusform>ISR of %1 partitions shrank</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 truncated %2 replica(s) to match their leaders</source>
        <translation>
            <numerusform>Broker %1 truncated %2 replica to match its leader</numerusform>
            <numerusform>Broker %1 truncated %2 replicas to match their leaders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partition(s) lost %2 acknowledged records: broker %3 became leader without them</source>
        <translation>
            <numerusform>%1 partition lost %2 acknowledged records: broker %3 became leader without them</numerusform>
            <numerusform>%1 partitions lost %2 acknowledged records: broker %3 became leader without them</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reassignment of %1 partition(s) started</source>
        <translation>
            <numerusform>Reassignment of %1 partition started</numerusform>
            <numerusform>Reassignment of %1 partitions started</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reassignment of %1 partition(s) completed</source>
        <translation>
            <numerusform>Reassignment of %1 partition completed</numerusform>
            <numerusform>Reassignment of %1 partitions completed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reassignment of %1 partition(s) was cancelled</source>
        <translation>
            <numerusform>Reassignment of %1 partition was cancelled</numerusform>
            <numerusform>Reassignment of %1 partitions was cancelled</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 broker(s): %2 is now %3</source>
        <translation>
            <numerusform>%1 broker: %2 is now %3</numerusform>
            <numerusform>%1 brokers: %2 is now %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 broker(s): %2 is back to its default</source>
        <translation>
            <numerusform>%1 broker: %2 is back to its default</numerusform>
            <numerusform>%1 brokers: %2 is back to its default</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 became the coordinator of %2 group(s)</source>
        <translation>
            <numerusform>Broker %1 became the coordinator of %2 group</numerusform>
            <numerusform>Broker %1 became the coordinator of %2 groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s) were created</source>
        <translation>
            <numerusform>%1 topic was created</numerusform>
            <numerusform>%1 topics were created</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s) were deleted</source>
        <translation>
            <numerusform>%1 topic was deleted</numerusform>
            <numerusform>%1 topics were deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partition(s)</source>
        <translation>
            <numerusform>%1 partition</numerusform>
            <numerusform>%1 partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 broker(s)</source>
        <translation>
            <numerusform>%1 broker</numerusform>
            <numerusform>%1 brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 group(s)</source>
        <translation>
            <numerusform>%1 group</numerusform>
            <numerusform>%1 groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 topic</numerusform>
            <numerusform>%1 topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicBatchDialog</name>
    <message numerus="yes">
        <source>Not completed for %n topic(s). %1: %2</source>
        <translation>
            <numerusform>Not completed for %n topic. %1: %2</numerusform>
            <numerusform>Not completed for %n topics. %1: %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicViews</name>
    <message numerus="yes">
        <source>%1 partition(s)</source>
        <translation>
            <numerusform>%1 partition</numerusform>
            <numerusform>%1 partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unhealthy partition(s)</source>
        <translation>
            <numerusform>%n unhealthy partition</numerusform>
            <numerusform>%n unhealthy partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved setting(s)</source>
        <translation>
            <numerusform>%n unsaved setting</numerusform>
            <numerusform>%n unsaved settings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 offset(s)</source>
        <translation>
            <numerusform>%1 offset</numerusform>
            <numerusform>%1 offsets</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicsModel</name>
    <message numerus="yes">
        <source>%n group(s)</source>
        <translation>
            <numerusform>%n group</numerusform>
            <numerusform>%n groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicsPane</name>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 topic</numerusform>
            <numerusform>%1 topics</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 partition(s)</source>
        <translation>
            <numerusform>%1 partition</numerusform>
            <numerusform>%1 partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Select at most %n topic(s).</source>
        <translation>
            <numerusform>Select at most %n topic.</numerusform>
            <numerusform>Select at most %n topics.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TraceText</name>
    <message numerus="yes">
        <source>The search was cut short after %1 record(s).</source>
        <translation>
            <numerusform>The search was cut short after %1 record.</numerusform>
            <numerusform>The search was cut short after %1 records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)</source>
        <translation>
            <numerusform>%n topic</numerusform>
            <numerusform>%n topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TraceView</name>
    <message numerus="yes">
        <source>%n topic(s)…</source>
        <translation>
            <numerusform>%n topic…</numerusform>
            <numerusform>%n topics…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n match(es)</source>
        <translation>
            <numerusform>%n match</numerusform>
            <numerusform>%n matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) searched</source>
        <translation>
            <numerusform>%1 record searched</numerusform>
            <numerusform>%1 records searched</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s) not fully searched</source>
        <translation>
            <numerusform>%n topic not fully searched</numerusform>
            <numerusform>%n topics not fully searched</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s) searched</source>
        <translation>
            <numerusform>%n topic searched</numerusform>
            <numerusform>%n topics searched</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TransactionsPage</name>
    <message numerus="yes">
        <source>%1 record(s) blocked</source>
        <translation>
            <numerusform>%1 record blocked</numerusform>
            <numerusform>%1 records blocked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n blocked partition(s) could not be checked</source>
        <translation>
            <numerusform>%n blocked partition could not be checked</numerusform>
            <numerusform>%n blocked partitions could not be checked</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::UncleanElection</name>
    <message numerus="yes">
        <source>It lacked %1 record(s) at the leader&apos;s last report. They would be lost, even if they were acknowledged, and so would any later ones.</source>
        <translation>
            <numerusform>It lacked %1 record at the leader&apos;s last report. They would be lost, even if they were acknowledged, and so would any later ones.</numerusform>
            <numerusform>It lacked %1 records at the leader&apos;s last report. They would be lost, even if they were acknowledged, and so would any later ones.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::WelcomePage</name>
    <message numerus="yes">
        <source>%n AZ(s)</source>
        <translation>
            <numerusform>%n AZ</numerusform>
            <numerusform>%n AZs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
</context>
</TS>
