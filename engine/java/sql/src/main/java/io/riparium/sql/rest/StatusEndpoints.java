package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.query.Peers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.state.HostInfo;

/** The endpoints that report on the server, its peers and its commands. */
record StatusEndpoints(SqlEngine engine) {
    /** The release of ksqlDB whose API this is. Clients choose features by it. */
    private static final String API_VERSION = "8.0.0";
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(5);

    JsonNode info() {
        return Json.object().set("KsqlServerInfo",
                Json.object().put("version", API_VERSION).put("product", "Riparium")
                        .put("kafkaClusterId", engine.clusterId())
                        .put("ksqlServiceId", engine.context().config().serviceId())
                        .put("serverStatus", engine.commands().problem().isEmpty() ? "RUNNING" : "DEGRADED"));
    }

    void health(Exchange exchange) {
        boolean kafka = isKafkaReachable();
        boolean commands = engine.commands().problem().isEmpty();
        ObjectNode json = Json.object().put("isHealthy", kafka && commands);
        ObjectNode details = json.putObject("details");
        details.putObject("kafka").put("isHealthy", kafka);
        details.putObject("metastore").put("isHealthy", commands);
        details.putObject("commandRunner").put("isHealthy", commands);
        exchange.response().send(kafka && commands ? 200 : 503, json);
    }

    JsonNode commandStatuses() {
        ObjectNode statuses = Json.object();
        engine.commands().log().outcomesById()
                .forEach((id, outcome) -> statuses.put(id, outcome.status().name()));
        return Json.object().set("commandStatuses", statuses);
    }

    /** The back-ticks in the ID are optional. */
    JsonNode commandStatus(String id) {
        return engine.commands().log().outcomesById().values().stream()
                .filter(outcome -> outcome.commandId().replace("`", "").equals(id.replace("`", "")))
                .findFirst().map(Entities::commandStatus)
                .orElseThrow(() -> new ServerException(ServerException.NOT_FOUND,
                        "Unknown command " + id + ". See /status."));
    }

    /** Servers know each other through the consumer groups of their persistent queries. */
    JsonNode clusterStatus() {
        HostInfo self = engine.context().streams().address();
        Set<HostInfo> hosts = new HashSet<>(Set.of(self));
        engine.persistentQueries().all().forEach(query -> hosts.addAll(query.application().peers()));

        ObjectNode statuses = Json.object();
        for (HostInfo host : hosts) {
            statuses.putObject(Utils.formatAddress(host.host(), host.port()))
                    .put("hostAlive", host.equals(self) || Peers.call(host, "/info", null).isPresent())
                    .put("lastStatusUpdateMs", System.currentTimeMillis());
        }
        return Json.object().set("clusterStatus", statuses);
    }

    private boolean isKafkaReachable() {
        try {
            engine.context().cluster().id(HEALTH_TIMEOUT);
            return true;
        } catch (KafkaException e) {
            return false;
        }
    }
}
