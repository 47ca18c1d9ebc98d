package io.riparium.connect.s3;

import io.riparium.connect.common.Parsers;
import io.riparium.connect.common.Settings;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Lists a bucket repeatedly, and reads each new or replaced object. Every object has its own offset, so a new
 * one is found wherever its key sorts.
 */
final class BucketReader implements SourceReader {
    private static final Logger LOG = LoggerFactory.getLogger(BucketReader.class);
    private static final Pattern KEYS_OR_HEADERS = Pattern.compile("\\d\\.(keys|headers)(\\.[a-z]+){1,2}$");

    record Route(String topic, Pattern keys) {}

    private final S3Client client;
    private final Settings settings;
    private final OffsetStorageReader offsets;
    private final String bucket;
    private final List<Route> routes;
    private final Deque<ObjectReader> queue = new ArrayDeque<>();
    /** The ETags of finished objects, by key, until their offsets are committed. */
    private final Map<String, String> finished = new HashMap<>();
    private String listToken;

    static List<Route> parseRoutes(String text) {
        List<Route> routes = Parsers.pairs(text, ",", ':').stream()
                .map(pair -> new Route(pair.getKey(), Pattern.compile(pair.getValue()))).toList();
        routes.forEach(route -> Topics.check(route.topic));
        return routes;
    }

    BucketReader(S3Client client, Settings settings, OffsetStorageReader offsets) {
        this.client = client;
        this.settings = settings;
        this.offsets = offsets;
        bucket = settings.getString("s3.bucket.name");
        routes = parseRoutes(settings.getString("topic.regex.list"));
    }

    @Override
    public Page read() {
        List<SourceRecord> records = new ArrayList<>();
        if (queue.isEmpty()) {
            listPage();
        } else if (!readObject(queue.element(), records)) {
            ObjectReader object = queue.remove();
            finished.put(object.key(), object.etag());
            IOUtils.closeQuietly(object);
        }

        return new Page(records,
                queue.isEmpty() && listToken == null ? settings.getLong("s3.poll.interval.ms") : 0);
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(queue.peek());
    }

    /** Returns whether the object has more records. */
    private boolean readObject(ObjectReader object, List<SourceRecord> records) {
        try {
            if (!object.isDownloaded()) object.download(client, bucket);
        } catch (NoSuchKeyException deleted) {
            return false;
        }

        try {
            return object.read(settings, records);
        } catch (IOException | RuntimeException e) {
            String message = "Cannot parse s3://" + bucket + "/" + object.key() + ": "
                    + Objects.requireNonNullElse(e.getCause(), e).toString().lines().findFirst().orElse("")
                    + ".";
            if (settings.is("behavior.on.error", "fail")) {
                throw new ConnectException(
                        message + " Check format.class, or set behavior.on.error=log to skip it.");
            }
            if (settings.is("behavior.on.error", "log"))
                LOG.warn("{} The rest of the object is skipped.", message);
            return false;
        }
    }

    private void listPage() {
        var page = client.listObjectsV2(
                request -> request.bucket(bucket).prefix(S3Options.prefix(settings))
                        .continuationToken(listToken));

        long startMs = settings.getLong("file.discovery.starting.timestamp");
        List<S3Object> objects = page.contents().stream().filter(object -> object.size() > 0
                && object.lastModified().toEpochMilli() >= startMs && topic(object.key()) != null).toList();
        var stored = offsets.offsets(objects.stream().map(this::partition).toList());

        for (S3Object object : objects) {
            Map<String, String> partition = partition(object);
            var reader = new ObjectReader(partition, object, topic(object.key()), stored.get(partition));
            if (reader.isCommitted()) {
                finished.remove(object.key());
            } else if (!object.eTag().equals(finished.get(object.key()))) {
                queue.add(reader);
            }
        }

        listToken = page.nextContinuationToken();
    }

    private Map<String, String> partition(S3Object object) {
        return Map.of("object", bucket + "/" + object.key());
    }

    /** Returns null for an object that is not to be read. */
    private String topic(String key) {
        if (settings.is("mode", "GENERIC")) {
            return routes.stream().filter(route -> route.keys.matcher(key).matches()).map(Route::topic)
                    .findFirst()
                    .orElse(null);
        }
        String path = key.substring(S3Options.prefix(settings).length());
        int end = path.indexOf(settings.getString("directory.delim"));
        return end < 1 || KEYS_OR_HEADERS.matcher(key).find() ? null
                : Topics.legalName(path.substring(0, end));
    }
}
