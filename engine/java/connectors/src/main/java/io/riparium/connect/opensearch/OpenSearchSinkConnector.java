package io.riparium.connect.opensearch;

import io.riparium.connect.common.BaseSinkConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.http.Tls;

/** Indexes records in OpenSearch or Elasticsearch, through the bulk API that they share. */
public final class OpenSearchSinkConnector extends BaseSinkConnector {
    static final Tls TLS = new Tls("elastic.https.ssl.");
    static final Options OPTIONS = new Options()
            .group("Connection")
            .text("connection.url", Options.REQUIRED, "URLs",
                    "Such as http://localhost:9200. Several are used in turn.",
                    Parsers::urls)
            .text("connection.username", "", "User", "For basic authentication.")
            .password("connection.password", null, "Password", "The user's password.")
            .advanced()
            .millis("connection.timeout.ms", 5000, 1, "Connect timeout", "Limits the time to connect.")
            .millis("read.timeout.ms", 60_000, 1, "Request timeout", "Limits the time of a request.")
            .integer("batch.size", 2000, 1, "Batch size", "The maximum number of records in a request.")
            .integer("max.retries", 10, 0, "Retries", "The task fails after this many retries of a request.")
            .millis("retry.backoff.ms", 100, 1, "Retry backoff",
                    "The first delay. It doubles up to 30 seconds.")
            .group("Documents")
            .flag("key.ignore", false, "Ignore keys",
                    "Make the ID from the topic, partition, offset and timestamp.")
            .choice("write.method", "Write method", "insert replaces a document. upsert merges fields.",
                    "insert", "upsert")
            .choice("behavior.on.null.values", "Tombstones", "What to do with a null value.", "fail",
                    "ignore", "delete")
            .advanced()
            .list("topic.key.ignore", "", "Topics with ignored keys", "Applies key.ignore to these topics.")
            .choice("key.ignore.id.strategy", "ID without a key",
                    "Offsets repeat in a re-created topic, so unique adds more.",
                    "unique", "topic.partition.offset", "record.key")
            .flag("schema.ignore", true, "Ignore schemas",
                    "Otherwise, an index without a mapping gets one from the schema.")
            .list("topic.schema.ignore", "", "Topics with ignored schemas",
                    "Applies schema.ignore to these topics.")
            .text("topic.index.map", "", "Indexes",
                    "Such as orders:sales. Other topics go to the index of their name.",
                    text -> Parsers.pairs(text, ",", ':'))
            .choice("behavior.on.malformed.documents", "Rejected documents",
                    "fail uses the dead letter queue if there is one.", "fail", "warn", "ignore")
            .flag("drop.invalid.message", false, "Drop invalid records",
                    "Skip records that give no ID or no document.")
            .with(TLS::define)
            .choice("elastic.security.protocol", "Use these TLS settings",
                    "With PLAINTEXT, Java's defaults apply to https URLs.",
                    "SSL", "PLAINTEXT")
            .flag("connection.trust.all.certificates", false, "Trust any certificate",
                    "Enable it only for a test server.");

    public OpenSearchSinkConnector() {
        super(OPTIONS, OpenSearchSinkTask.class);
    }
}
