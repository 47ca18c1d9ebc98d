<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.riparium.Riparium</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Riparium</name>
  <summary>Run and inspect a local multi-AZ Kafka-compatible cluster</summary>
  <developer_name>Riparium maintainers</developer_name>
  <description>
    <p>
      Riparium runs a cluster of Kafka-compatible brokers in one process. You choose the availability zones and
      brokers, start them and create topics. Any Kafka client on the machine can then produce and consume.
    </p>
    <p>
      The window shows each partition's replicas and throughput, and lets you produce and read records. Data is stored in
      Kafka's own format.
    </p>
  </description>
  <launchable type="desktop-id">org.riparium.Riparium.desktop</launchable>
  <provides>
    <binary>riparium</binary>
    <mediatype>application/x-riparium</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="1.0.0" date="2026-12-31" type="development"/>
  </releases>
</component>
