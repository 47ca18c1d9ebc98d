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
    <name>ui::Problems</name>
</context>
<context>
    <name>ui::ProblemsDock</name>
    <message numerus="yes">
        <source>%n found, root causes first</source>
        <translation>
            <numerusform>%n found, root causes first</numerusform>
            <numerusform>%n found, root causes first</numerusform>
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
</TS>
