package io.riparium.connect.extension;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.rest.entities.CreateConnectorRequest;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.util.ConnectUtils;

/**
 * Translates the configuration in a create, update, patch or validate request, and returns the notices in a
 * header.
 */
public final class TranslationFilter implements ContainerRequestFilter, ContainerResponseFilter {
    private enum Operation {
        CREATE("POST /?connectors/?"),
        UPDATE("PUT /?connectors/[^/]+/config/?"),
        PATCH("PATCH /?connectors/[^/]+/config/?"),
        VALIDATE("PUT /?connector-plugins/[^/]+/config/validate/?");

        final Pattern requestLine;

        Operation(String requestLine) {
            this.requestLine = Pattern.compile(requestLine);
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TRANSLATION_PROPERTY = Translation.class.getName();
    private static final int MAX_BODY_BYTES = 4 << 20;
    /** Jetty allows 8 KiB for all headers. The stored configuration has every notice. */
    private static final int MAX_HEADER_BYTES = 6_000;

    private final AddressRange addresses;
    private final Translator translator;
    /** The herder would refuse to list connectors during a rebalance. */
    private final ConfigBackingStore store;

    TranslationFilter(Translator translator, ConfigBackingStore store) {
        this.translator = translator;
        this.store = store;
        // A strict worker has no provider that would resolve the references.
        addresses = translator.isStrict() ? AddressRange.NONE : AddressRange.ofCluster();
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        String line = request.getMethod() + " " + request.getUriInfo().getPath(false);
        Operation operation =
                Stream.of(Operation.values()).filter(each -> each.requestLine.matcher(line).matches())
                        .findAny().orElse(null);
        if (operation == null) {
            return;
        }

        byte[] body = request.getEntityStream().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new ConnectRestException(413, "The configuration is larger than 4 MiB.");
        }

        try {
            // Parsing into strings keeps the spelling of numbers, as Connect does.
            if (operation == Operation.CREATE) {
                CreateConnectorRequest create = JSON.readValue(body, CreateConnectorRequest.class);
                if (create != null && create.config() != null) {
                    ObjectNode translated = (ObjectNode) JSON.readTree(body);
                    body = JSON.writeValueAsBytes(
                            translated.putPOJO("config", translate(request, operation, create.config())));
                }
            } else {
                Map<String, String> config = JSON.readValue(body, new TypeReference<>() {});
                body = config == null ? body : JSON.writeValueAsBytes(translate(request, operation, config));
            }
        } catch (JsonProcessingException e) {
            // Connect reports the malformed body.
        }

        request.setEntityStream(new ByteArrayInputStream(body));
    }

    private Map<String, String> translate(ContainerRequestContext request, Operation operation,
            Map<String, String> body) {
        if (body.containsKey(Translation.NOTICES)
                && request.getUriInfo().getQueryParameters().containsKey("forward")) {
            return body; // Another worker has translated the request and forwarded it to the leader.
        }

        boolean isPatch = operation == Operation.PATCH;
        // The stored configuration, or that of the connector which this one was copied from, shows what the
        // user has edited.
        String name =
                Optional.ofNullable(request.getUriInfo().getPathParameters().getFirst("connector"))
                        .orElse(body.get("name"));
        Map<String, String> stored =
                isPatch || body.containsKey(Translation.NOTICES) ? storedConfig(name) : Map.of();

        Map<String, String> edited =
                addresses.resolve(isPatch ? ConnectUtils.patchConfig(stored, body) : body);
        Translation translation = translator.translate(Translation.undo(edited, addresses.resolve(stored)));
        if (operation != Operation.VALIDATE && !translation.errors().isEmpty()) {
            throw new BadRequestException(
                    "Connector configuration is invalid: " + String.join(" ", translation.errors().values()));
        }

        request.setProperty(TRANSLATION_PROPERTY, translation);
        Map<String, String> config = addresses.withReferences(translation.config());
        if (isPatch) {
            stored.keySet().forEach(key -> config.putIfAbsent(key, null));
            config.entrySet().removeIf(entry -> !entry.getKey().equals(Translation.NOTICES)
                    && stored.entrySet().contains(entry));
        }
        return config;
    }

    private Map<String, String> storedConfig(String connector) {
        return Optional.ofNullable(connector).map(store.snapshot()::rawConnectorConfig).orElse(Map.of());
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response)
            throws IOException {
        if (response.hasEntity() && request.getUriInfo().getPath(false).matches("/?connector.*")) {
            String json = JSON.writeValueAsString(response.getEntity());
            if (json.contains(AddressRange.REFERENCE))
                response.setEntity(JSON.readTree(addresses.resolve(json)));
        }

        if (!(request.getProperty(TRANSLATION_PROPERTY) instanceof Translation translation)) {
            return;
        }

        response.getHeaders().putSingle("Riparium-Notices", header(translation.notices()));
        if (translator.isStrict() && response.getEntity() instanceof ErrorMessage error) {
            // The notice goes first, because clients cut off Connect's long list of plugins.
            translation.notices().forEach(
                    notice -> response
                            .setEntity(new ErrorMessage(error.errorCode(), notice + " " + error.message())));
        }

        if (!translation.errors().isEmpty() && response.getStatus() == 200) {
            response.setEntity(withErrors(JSON.valueToTree(response.getEntity()), translation.errors()));
        }
    }

    /** Returns a JSON array in ASCII with as many notices as fit. */
    static String header(List<String> notices) throws JsonProcessingException {
        String header = "[]";
        for (int count = 1; count <= notices.size(); count++) {
            String longer = JSON.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .writeValueAsString(notices.subList(0, count));
            if (longer.length() > MAX_HEADER_BYTES) {
                break;
            }
            header = longer;
        }

        return header;
    }

    /** The error of a key that the plugin does not define is reported for connector.class. */
    static ObjectNode withErrors(ObjectNode validation, Map<String, String> errors) {
        Map<String, JsonNode> values = new HashMap<>();
        validation.path("configs")
                .forEach(key -> values.put(key.at("/value/name").asText(), key.get("value")));
        errors.forEach(
                (key, error) -> Optional.ofNullable(values.getOrDefault(key, values.get("connector.class")))
                        .ifPresent(value -> value.withArrayProperty("errors").add(error)));
        return validation.put("error_count", validation.path("error_count").asInt() + errors.size());
    }
}
