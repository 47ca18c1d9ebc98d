package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.cluster.ConnectClient;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Runs the connector statements. Only Kafka Connect stores a connector. Source: decision 0128. */
final class Connectors {
    private static final String CONNECTORS = "/connectors";

    private final SqlEngine engine;
    private final ConnectClient connect;

    Connectors(SqlEngine engine) {
        this.engine = engine;
        connect = new ConnectClient(engine.context().config().text(ServerConfig.CONNECT_URL));
    }

    ObjectNode execute(Statement.ConnectorStatement statement) {
        if (statement instanceof Statement.CreateConnector create) {
            return create(create);
        } else if (statement instanceof Statement.DropConnector drop) {
            return drop(drop);
        } else if (statement instanceof Statement.DescribeConnector describe) {
            return describe(describe.name());
        } else if (statement instanceof Statement.ShowConnectors show) {
            return list(show.type());
        }
        return plugins();
    }

    private ObjectNode create(Statement.CreateConnector create) {
        Name name = create.name();
        if (!names().contains(name.value())) {
            ConnectClient.Response response = connect.call("POST", CONNECTORS,
                    Json.object().put("name", name.value()).set("config", Json.tree(create.config())));
            if (!response.alreadyExists()) {
                return Entities.entity("connector_info").set("info", response.require());
            }
        }

        if (!create.ifNotExists()) {
            throw new SqlException(name.position(),
                    "The connector " + name + " already exists. Drop it, or choose another name.");
        }
        return warning("The connector " + name + " already exists.");
    }

    private ObjectNode drop(Statement.DropConnector drop) {
        Name name = drop.name();
        List<String> names = names();
        if (names.contains(name.value())) {
            ConnectClient.Response response = connect.call("DELETE", path(name), null);
            if (!response.isNotFound()) {
                response.require();
                return Entities.entity("drop_connector").put("connectorName", name.value());
            }
        }

        if (!drop.ifExists()) {
            throw unknown(name, names);
        }
        return warning("The connector " + name + " does not exist.");
    }

    private ObjectNode describe(Name name) {
        ConnectClient.Response found = connect.get(path(name));
        if (found.isNotFound()) {
            throw unknown(name, names());
        }

        JsonNode info = found.require();
        ConnectClient.Response status = connect.get(path(name) + "/status");
        // Connect refuses this request if topic.tracking.enable is false.
        List<String> topics =
                connect.get(path(name) + "/topics").body().path(name.value()).path("topics").valueStream()
                        .map(JsonNode::asText).sorted().toList();
        List<Source> sources = engine.catalog().sources().values().stream()
                .filter(source -> topics.contains(source.topic().name()))
                .sorted(Comparator.comparing(Source::name)).toList();

        ObjectNode entity = Entities.entity("connector_description").put("connectorClass", className(info));
        entity.set("status", status.isNotFound() ? unassigned(info) : status.require());
        entity.set("sources", Entities.list(sources, new Descriptions(engine)::source));
        return entity.set("topics", Json.tree(topics));
    }

    /** One request for both would leave out a new connector, which has no status yet. */
    private ObjectNode list(String type) {
        JsonNode statuses = connect.get(CONNECTORS + "?expand=status").require();

        ArrayNode connectors = Json.array();
        connect.get(CONNECTORS + "?expand=info").require().propertyStream().sorted(Map.Entry.comparingByKey())
                .forEach(entry -> {
                    JsonNode info = entry.getValue().path("info");
                    JsonNode status = statuses.path(entry.getKey()).path("status");
                    if (type == null || type.equalsIgnoreCase(info.path("type").asText())) {
                        connectors.addObject().put("name", entry.getKey())
                                .put("type", info.path("type").asText())
                                .put("className", className(info))
                                .put("state", state(status.isObject() ? status : unassigned(info)));
                    }
                });

        return Entities.entity("connector_list").set("connectors", connectors);
    }

    private ObjectNode plugins() {
        ArrayNode plugins = Json.array();
        connect.get("/connector-plugins").require().forEach(plugin -> plugins.addObject()
                .put("className", plugin.path("class").asText()).put("type", plugin.path("type").asText())
                .put("version", plugin.path("version").asText()));
        return Entities.entity("connector_plugins_list").set("connectorsPlugins", plugins);
    }

    private List<String> names() {
        return connect.get(CONNECTORS).require().valueStream().map(JsonNode::asText).toList();
    }

    private static SqlException unknown(Name name, List<String> names) {
        return Spelling.unknown("connector", name, names, "See SHOW CONNECTORS.");
    }

    /** Connect reports a connector as RUNNING even if all its tasks have failed. */
    private static String state(JsonNode status) {
        String state = status.path("connector").path("state").asText();
        JsonNode tasks = status.path("tasks");
        long running =
                tasks.valueStream().filter(task -> task.path("state").asText().equals("RUNNING")).count();
        boolean stalled = state.equals("RUNNING") && running == 0 && !tasks.isEmpty();
        return (stalled ? "WARNING" : state) + " (" + running + "/" + tasks.size() + " tasks RUNNING)";
    }

    private static JsonNode unassigned(JsonNode info) {
        ObjectNode status =
                Json.object().put("name", info.path("name").asText()).put("type", info.path("type").asText());
        status.putObject("connector").put("state", "UNASSIGNED").put("worker_id", "");
        return status.set("tasks", Json.array());
    }

    private static String className(JsonNode info) {
        return info.path("config").path("connector.class").asText();
    }

    private static String path(Name name) {
        return CONNECTORS + "/" + URLEncoder.encode(name.value(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static ObjectNode warning(String message) {
        return Entities.entity("warning_entity").put("message", message);
    }
}
