package io.riparium.connect.converters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.connect.storage.Converter;

/**
 * A schema registry on loopback that stores texts unchecked. A schema's ID is also its version. The SQL tests
 * link to this file.
 */
public final class FakeRegistry implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    public final List<ObjectNode> schemas = new CopyOnWriteArrayList<>();
    public final AtomicInteger requests = new AtomicInteger(), outages = new AtomicInteger();
    public volatile int outageStatus = 503;
    volatile String authorization;
    private final HttpServer server;

    public FakeRegistry() {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            authorization = exchange.getRequestHeaders().getFirst("Authorization");

            Optional<?> body = respond(exchange.getRequestURI().getPath().split("/"),
                    JSON.readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(
                    outages.getAndUpdate(left -> Math.max(0, left - 1)) > 0 ? outageStatus
                            : body.isPresent() ? 200 : 404,
                    0);
            JSON.writeValue(exchange.getResponseBody(),
                    body.isPresent() ? body.get()
                            : Map.of("error_code", 40403, "message", "Schema not found"));
        });

        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Configures a value converter for this registry, with more settings as KEY=VALUE. */
    Converter configure(Converter converter, String... settings) {
        Map<String, String> config =
                new HashMap<>(Map.of("schema.registry.url", url(), "retries.wait.ms", "0"));
        Stream.of(settings).map(setting -> setting.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        converter.configure(config, false);
        return converter;
    }

    /** Single quotes stand for double quotes. A reference has the name of its subject. */
    public int add(String subject, String type, String text, String... references) {
        int id = schemas.size() + 1;
        ObjectNode schema =
                JSON.createObjectNode().put("id", id).put("version", id).put("subject", subject)
                        .put("schemaType", type);
        Stream.of(references)
                .forEach(name -> schema.withArrayProperty("references").addObject().put("name", name)
                        .put("subject", name));
        schemas.add(schema.put("schema", text.replace('\'', '"')));
        return id;
    }

    public static byte[] frame(int id, byte[] payload) {
        return ByteBuffer.allocate(5 + payload.length).put((byte) 0).putInt(id).put(payload).array();
    }

    private Optional<?> respond(String[] path, JsonNode body) {
        if (path[1].equals("schemas")) {
            return schemas.stream().filter(schema -> schema.get("id").asText().equals(path[3])).findAny()
                    .map(schema -> path.length == 5 ? List.of(schema) : schema);
        }

        if (path.length == 4) {
            add(path[2], body.get("schemaType").asText(), body.get("schema").asText());
        }
        return schemas.stream().filter(schema -> schema.get("subject").asText().equals(path[2]))
                .filter(schema -> body.isMissingNode() || body.get("schema").equals(schema.get("schema")))
                .reduce((older, newer) -> newer);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
