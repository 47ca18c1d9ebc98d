package io.riparium.connect.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.common.Settings;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Uploads objects to the configured bucket. */
record S3ObjectStore(S3Client client, Settings settings) implements ObjectStore {
    private static final Logger LOG = LoggerFactory.getLogger(S3ObjectStore.class);
    private static final String EXTRA_TAGS = "s3.object.tagging.key.value.pairs";

    /**
     * The result of HeadObject. The ETag is null if the object is missing or access is denied. Without
     * s3:ListBucket, access to a missing object is denied too.
     */
    private record Stored(Map<String, String> metadata, String eTag, boolean isDenied) {
        /** An object that was not read may hold the records of another topic, so it must not be replaced. */
        String ifNoneMatch() {
            return eTag == null ? "*" : null;
        }
    }

    static void define(Options options) {
        options.group("Upload").advanced()
                .integer("s3.part.size", 25 << 20, 5 << 20, "Part size (bytes)",
                        "Larger objects are uploaded in parts.")
                .choice("s3.ssea.name", "Server-side encryption", "If empty, the bucket decides.", "",
                        "AES256", "aws:kms")
                .text("s3.sse.kms.key.id", "", "KMS key ID", "The key for aws:kms.")
                .text("s3.acl.canned", "", "Canned ACL", "An ACL such as bucket-owner-full-control.")
                .flag("s3.object.tagging", false, "Tag objects",
                        "Add the tags startOffset, endOffset and recordCount.")
                .text(EXTRA_TAGS, "", "More tags", "Such as team:data,stage:test.",
                        text -> Parsers.pairs(text, ",", ':'));
    }

    /** Reports a missing bucket at the start, and not only when the first batch is full. */
    static S3ObjectStore open(Settings settings) {
        S3ObjectStore store = new S3ObjectStore(S3Options.client(settings), settings);
        try {
            store.client.headBucket(request -> request.bucket(store.bucket()));
        } catch (SdkException e) {
            ConnectException error = S3Options.AWS.explain("find the bucket " + store.bucket(), e);
            // Uploads need no s3:ListBucket.
            if (hasStatus(e, 403) || error instanceof RetriableException) return store;

            store.close();
            throw error;
        }

        return store;
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public Map<String, String> metadata(String key) {
        return head(key).metadata();
    }

    private Stored head(String key) {
        try {
            HeadObjectResponse object = client.headObject(request -> request.bucket(bucket()).key(key));
            if (object.metadata().containsKey(PartitionWriter.LAST_OFFSET))
                return new Stored(object.metadata(), object.eTag(), false);
            throw new ConnectException("The object " + key
                    + " was written by another program, and would be overwritten. "
                    + "Move the topic's whole folder or set another topics.dir, and restart the task.");
        } catch (SdkException e) {
            if (hasStatus(e, 403) || hasStatus(e, 404)) return new Stored(Map.of(), null, hasStatus(e, 403));
            throw S3Options.AWS.explain("read the bucket " + bucket(), e);
        }
    }

    private static boolean hasStatus(SdkException error, int status) {
        return error instanceof S3Exception response && response.statusCode() == status;
    }

    @Override
    public void put(Upload upload, Predicate<Map<String, String>> keepsStored) throws IOException {
        long size = upload.content().channel().size();
        Stored stored = head(upload.key());
        if (keepsStored.test(stored.metadata())) return;

        try {
            if (size > settings.getInt("s3.part.size")) {
                putInParts(upload, size, stored);
            } else {
                client.putObject(
                        request -> request.bucket(bucket()).key(upload.key()).metadata(upload.metadata())
                                .acl(optional("s3.acl.canned")).serverSideEncryption(optional("s3.ssea.name"))
                                .ssekmsKeyId(optional("s3.sse.kms.key.id")).tagging(tags(upload))
                                .ifMatch(stored.eTag()).ifNoneMatch(stored.ifNoneMatch()),
                        body(upload, 0, size));
            }
        } catch (SdkException e) {
            if (hasStatus(e, 412) && stored.isDenied()) {
                throw new RetriableException(
                        "The object " + upload.key() + " exists, and could have other records. Allow "
                                + "s3:GetObject, so that the connector can check that, or move the object.");
            }

            // Source: "Conditional write behavior" in the Amazon S3 User Guide.
            if (hasStatus(e, 412) || hasStatus(e, 409) || (hasStatus(e, 404) && stored.eTag() != null)) {
                throw new RetriableException(
                        "The object " + upload.key() + " changed during its upload. If this continues, "
                                + "check that no other connector writes to the same topics.dir.");
            }
            throw S3Options.AWS.explain("write to the bucket " + bucket(), e);
        }

        LOG.info("Uploaded {} records to s3://{}/{}", upload.records(), bucket(), upload.key());
    }

    private void putInParts(Upload upload, long size, Stored stored) {
        String key = upload.key();
        String id = client.createMultipartUpload(request -> request.bucket(bucket()).key(key)
                .metadata(upload.metadata()).acl(optional("s3.acl.canned"))
                .serverSideEncryption(optional("s3.ssea.name"))
                .ssekmsKeyId(optional("s3.sse.kms.key.id")).tagging(tags(upload))).uploadId();

        try {
            List<CompletedPart> parts = new ArrayList<>();
            long partSize = settings.getInt("s3.part.size");
            for (long start = 0; start < size; start += partSize) {
                int number = parts.size() + 1;
                String tag = client
                        .uploadPart(part -> part.bucket(bucket()).key(key).uploadId(id).partNumber(number),
                                body(upload, start, Math.min(partSize, size - start)))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }

            client.completeMultipartUpload(request -> request.bucket(bucket()).key(key).uploadId(id)
                    .ifMatch(stored.eTag()).ifNoneMatch(stored.ifNoneMatch())
                    .multipartUpload(all -> all.parts(parts)));
        } catch (SdkException e) {
            try {
                client.abortMultipartUpload(request -> request.bucket(bucket()).key(key).uploadId(id));
            } catch (SdkException abortError) {
                e.addSuppressed(abortError);
            }
            throw e;
        }
    }

    private static RequestBody body(Upload upload, long start, long length) {
        return RequestBody.fromContentProvider(() -> upload.content().input(start, length), length,
                "application/octet-stream");
    }

    private String tags(Upload upload) {
        if (!settings.getBoolean("s3.object.tagging")) return null;
        String extra = Parsers.pairs(settings.getString(EXTRA_TAGS), ",", ':').stream()
                .map(tag -> "&" + URLEncoder.encode(tag.getKey(), UTF_8) + "="
                        + URLEncoder.encode(tag.getValue(), UTF_8))
                .collect(Collectors.joining());
        return "startOffset=" + upload.firstOffset() + "&endOffset=" + upload.lastOffset() + "&recordCount="
                + upload.records() + extra;
    }

    private String bucket() {
        return settings.getString("s3.bucket.name");
    }

    private String optional(String key) {
        return settings.has(key) ? settings.getString(key) : null;
    }
}
