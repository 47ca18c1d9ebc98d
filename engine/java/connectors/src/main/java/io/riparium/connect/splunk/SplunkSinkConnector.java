package io.riparium.connect.splunk;

import io.riparium.connect.common.BaseSinkConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.common.Settings;
import io.riparium.connect.http.Tls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends records to Splunk's HTTP Event Collector (HEC). */
public final class SplunkSinkConnector extends BaseSinkConnector {
    static final Tls TLS =
            new Tls("", "splunk.hec.ssl.trust.store.path", "splunk.hec.ssl.trust.store.password");
    /** The keys for the metadata of events, by HEC's names. */
    static final Map<String, String> METADATA_KEYS = new TreeMap<>(
            Map.of("index", "splunk.indexes", "source", "splunk.sources", "sourcetype",
                    "splunk.sourcetypes"));
    private static final String PER_TOPIC =
            "One for all topics, or one for each. If empty, the token decides.";
    static final Options OPTIONS = new Options()
            .group("Connection")
            .text("splunk.hec.uri", Options.REQUIRED, "URLs",
                    "Such as https://localhost:8088. Several are used in turn.",
                    Parsers::urls)
            .password("splunk.hec.token", Options.REQUIRED, "Token", "The HEC token.")
            .advanced()
            .integer("splunk.hec.max.batch.size", 500, 1, "Batch size",
                    "The maximum number of events in a request.")
            .integer("splunk.hec.socket.timeout", 60, 1, "Request timeout (s)",
                    "Limits the time of a request.")
            .integer("splunk.hec.max.retries", -1, -1, "Retries",
                    "The task fails after this many. -1 means no limit.")
            .flag("splunk.hec.ack.enabled", false, "Indexer acknowledgment",
                    "Wait until each batch is indexed.")
            .integer("splunk.hec.ack.poll.interval", 10, 1, "Acknowledgment interval (s)",
                    "The longest delay of a poll.")
            .integer("splunk.hec.event.timeout", 120, 1, "Acknowledgment timeout (s)",
                    "The batch is then sent again.")
            .group("Events")
            .list("splunk.indexes", "", "Indexes", PER_TOPIC)
            .list("splunk.sourcetypes", "", "Source types", PER_TOPIC)
            .advanced()
            .list("splunk.sources", "", "Sources", PER_TOPIC)
            .flag("splunk.hec.raw", false, "Raw endpoint",
                    "Send plain text, which Splunk divides into events.")
            .text("splunk.hec.raw.line.breaker", "", "Line breaker",
                    "Follows each raw record. If empty, a newline does.")
            .flag("splunk.hec.json.event.formatted", false, "Formatted events",
                    "The records already are HEC events.")
            .text("splunk.hec.json.event.enrichment", "", "Indexed fields", "Such as team=data,stage=test.",
                    text -> Parsers.pairs(text, ",", '='))
            .flag("splunk.hec.track.data", false, "Track records",
                    "Add the topic, partition and offset as fields.")
            .flag("splunk.hec.use.record.timestamp", true, "Use record timestamps",
                    "Otherwise, Splunk sets the time.")
            .with(TLS::define)
            .flag("splunk.hec.ssl.validate.certs", true, "Validate certificates",
                    "Disable it only for a test server.")
            .flag("splunk.hec.ssl.enforced", false, "Require TLS", "Refuse URLs that start with http://.")
            .rejectIf("splunk.hec.uri",
                    s -> s.getBoolean("splunk.hec.ssl.enforced")
                            && s.getString("splunk.hec.uri").contains("http://"),
                    "Use https:// in splunk.hec.uri, or set splunk.hec.ssl.enforced=false.")
            .with(options -> METADATA_KEYS.values().forEach(key -> options.rejectIf(key,
                    s -> values(s, key).size() > 1 && values(s, key).size() != values(s, "topics").size(),
                    "Give " + key + " one value, or one for each entry of topics.")));

    public SplunkSinkConnector() {
        super(OPTIONS, SplunkSinkTask.class);
    }

    /** Returns a list with its repeated entries, which ConfigDef can remove. */
    static List<String> values(Settings settings, String key) {
        return List.of(settings.raw(key, "").trim().split("\\s*,\\s*", -1));
    }
}
