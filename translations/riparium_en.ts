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
        <source>%1 at %2
%n connection(s)</source>
        <translation>
            <numerusform>%1 at %2
%n connection</numerusform>
            <numerusform>%1 at %2
%n connections</numerusform>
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
    <name>ui::ClientList</name>
    <message numerus="yes">
        <source>%n connection(s)</source>
        <translation>
            <numerusform>%n connection</numerusform>
            <numerusform>%n connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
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
</context>
<context>
    <name>ui::ConfirmDeletion</name>
    <message numerus="yes">
        <source>This creates %Ln internal topic(s). Kafka or a service may then keep its state there, with these settings.</source>
        <translation>
            <numerusform>This creates %Ln internal topic. Kafka or a service may then keep its state there, with these settings.</numerusform>
            <numerusform>This creates %Ln internal topics. Kafka or a service may then keep its state there, with these settings.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %Ln topic(s) with all records.</source>
        <translation>
            <numerusform>This deletes %Ln topic with all records.</numerusform>
            <numerusform>This deletes %Ln topics with all records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes records of %Ln partition(s).</source>
        <translation>
            <numerusform>This deletes records of %Ln partition.</numerusform>
            <numerusform>This deletes records of %Ln partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This grows the topic to %Ln partition(s). Keys move to other partitions, and it cannot be undone.</source>
        <translation>
            <numerusform>This grows the topic to %Ln partition. Keys move to other partitions, and it cannot be undone.</numerusform>
            <numerusform>This grows the topic to %Ln partitions. Keys move to other partitions, and it cannot be undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This reassigns %Ln partition(s). Replicas that are not in the new assignment are deleted.</source>
        <translation>
            <numerusform>This reassigns %Ln partition. Replicas that are not in the new assignment are deleted.</numerusform>
            <numerusform>This reassigns %Ln partitions. Replicas that are not in the new assignment are deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This runs an unclean election in %Ln partition(s), which can lose records.</source>
        <translation>
            <numerusform>This runs an unclean election in %Ln partition, which can lose records.</numerusform>
            <numerusform>This runs an unclean election in %Ln partitions, which can lose records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %Ln config(s), which can delete records or make clients fail.</source>
        <translation>
            <numerusform>This changes %Ln config, which can delete records or make clients fail.</numerusform>
            <numerusform>This changes %Ln configs, which can delete records or make clients fail.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %Ln group(s) with all committed offsets.</source>
        <translation>
            <numerusform>This deletes %Ln group with all committed offsets.</numerusform>
            <numerusform>This deletes %Ln groups with all committed offsets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This replaces %Ln committed offset(s), so the group can skip or repeat records.</source>
        <translation>
            <numerusform>This replaces %Ln committed offset, so the group can skip or repeat records.</numerusform>
            <numerusform>This replaces %Ln committed offsets, so the group can skip or repeat records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This joins %Ln group(s) and commits offsets, so the other members miss those records.</source>
        <translation>
            <numerusform>This joins %Ln group and commits offsets, so the other members miss those records.</numerusform>
            <numerusform>This joins %Ln groups and commits offsets, so the other members miss those records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This writes %Ln record(s), which can replace or delete the values of existing keys.</source>
        <translation>
            <numerusform>This writes %Ln record, which can replace or delete the values of existing keys.</numerusform>
            <numerusform>This writes %Ln records, which can replace or delete the values of existing keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This starts %Ln load generator(s). Consumers of the topic receive the generated records.</source>
        <translation>
            <numerusform>This starts %Ln load generator. Consumers of the topic receive the generated records.</numerusform>
            <numerusform>This starts %Ln load generators. Consumers of the topic receive the generated records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This aborts %Ln transaction(s), whose records are discarded.</source>
        <translation>
            <numerusform>This aborts %Ln transaction, whose records are discarded.</numerusform>
            <numerusform>This aborts %Ln transactions, whose records are discarded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This adds %Ln ACL(s). A DENY, or the first ACL of a resource, can lock clients out.</source>
        <translation>
            <numerusform>This adds %Ln ACL. A DENY, or the first ACL of a resource, can lock clients out.</numerusform>
            <numerusform>This adds %Ln ACLs. A DENY, or the first ACL of a resource, can lock clients out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This removes %Ln ACL(s), which can lock clients out or admit others.</source>
        <translation>
            <numerusform>This removes %Ln ACL, which can lock clients out or admit others.</numerusform>
            <numerusform>This removes %Ln ACLs, which can lock clients out or admit others.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %Ln quota(s), which can stall clients or overload the brokers.</source>
        <translation>
            <numerusform>This changes %Ln quota, which can stall clients or overload the brokers.</numerusform>
            <numerusform>This changes %Ln quotas, which can stall clients or overload the brokers.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes the credentials of %Ln user(s). Any earlier password stops working.</source>
        <translation>
            <numerusform>This changes the credentials of %Ln user. Any earlier password stops working.</numerusform>
            <numerusform>This changes the credentials of %Ln users. Any earlier password stops working.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes %Ln user(s), whose clients can no longer log in.</source>
        <translation>
            <numerusform>This deletes %Ln user, whose clients can no longer log in.</numerusform>
            <numerusform>This deletes %Ln users, whose clients can no longer log in.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This deletes schemas of %Ln subject(s). Records that use them can become unreadable.</source>
        <translation>
            <numerusform>This deletes schemas of %Ln subject. Records that use them can become unreadable.</numerusform>
            <numerusform>This deletes schemas of %Ln subjects. Records that use them can become unreadable.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %Ln registry setting(s), which can block producers or admit incompatible schemas.</source>
        <translation>
            <numerusform>This changes %Ln registry setting, which can block producers or admit incompatible schemas.</numerusform>
            <numerusform>This changes %Ln registry settings, which can block producers or admit incompatible schemas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes or deletes %Ln connector(s), so records can be skipped or repeated.</source>
        <translation>
            <numerusform>This changes or deletes %Ln connector, so records can be skipped or repeated.</numerusform>
            <numerusform>This changes or deletes %Ln connectors, so records can be skipped or repeated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This runs %Ln SQL statement(s) that cannot be undone.</source>
        <translation>
            <numerusform>This runs %Ln SQL statement that cannot be undone.</numerusform>
            <numerusform>This runs %Ln SQL statements that cannot be undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This applies %Ln change(s) that can delete data or lock clients out.</source>
        <translation>
            <numerusform>This applies %Ln change that can delete data or lock clients out.</numerusform>
            <numerusform>This applies %Ln changes that can delete data or lock clients out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This copies %Ln subject(s) into the schema registry.</source>
        <translation>
            <numerusform>This copies %Ln subject into the schema registry.</numerusform>
            <numerusform>This copies %Ln subjects into the schema registry.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This copies %Ln topic(s) into the cluster, with any selected offsets, ACLs and schemas.</source>
        <translation>
            <numerusform>This copies %Ln topic into the cluster, with any selected offsets, ACLs and schemas.</numerusform>
            <numerusform>This copies %Ln topics into the cluster, with any selected offsets, ACLs and schemas.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ConnectorsPage</name>
    <message numerus="yes">
        <source>%n failing connector(s)</source>
        <translation>
            <numerusform>%n failing connector</numerusform>
            <numerusform>%n failing connectors</numerusform>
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
    <name>ui::DataFlow</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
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
    <name>ui::HomePage</name>
    <message numerus="yes">
        <source>%n more failing</source>
        <translation>
            <numerusform>%n more failing</numerusform>
            <numerusform>%n more failing</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::LoadGeneratorChips</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::NewClusterDialog</name>
    <message numerus="yes">
        <source>%n availability zone(s)</source>
        <translation>
            <numerusform>%n availability zone</numerusform>
            <numerusform>%n availability zones</numerusform>
        </translation>
    </message>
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
    <name>ui::ProblemsDock</name>
    <message numerus="yes">
        <source>%n found, most urgent first</source>
        <translation>
            <numerusform>%n found, most urgent first</numerusform>
            <numerusform>%n found, most urgent first</numerusform>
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
    <name>ui::StatusLine</name>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n controller(s)</source>
        <translation>
            <numerusform>%n controller</numerusform>
            <numerusform>%n controllers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problem</numerusform>
            <numerusform>%n problems</numerusform>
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
