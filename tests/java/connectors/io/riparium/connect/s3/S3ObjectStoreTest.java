package io.riparium.connect.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.connect.common.Fixtures;
import io.riparium.connect.format.TempFile;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

class S3ObjectStoreTest {
    /** Has room for one object, whose ETag is the number of writes. */
    private static class WriteOnlyBucket implements S3Client {
        int writes;

        @Override
        public HeadObjectResponse headObject(HeadObjectRequest request) {
            throw S3Exception.builder().statusCode(403).build();
        }

        @Override
        public PutObjectResponse putObject(PutObjectRequest request, RequestBody body) {
            boolean hasChanged =
                    request.ifMatch() != null && !request.ifMatch().equals(Integer.toString(writes));
            if (hasChanged || (writes > 0 && "*".equals(request.ifNoneMatch())))
                throw S3Exception.builder().statusCode(412).build();
            writes++;
            return null;
        }

        @Override
        public String serviceName() {
            return SERVICE_NAME;
        }

        @Override
        public void close() {}
    }

    private static S3ObjectStore store(S3Client client) {
        return new S3ObjectStore(client,
                S3SinkConnector.OPTIONS.parse(Fixtures.config("s3.bucket.name=b flush.size=1")));
    }

    @Test
    void theObjectOfAnotherProgramIsNotReplaced() throws IOException {
        var store = store(new WriteOnlyBucket() {
            @Override
            public HeadObjectResponse headObject(HeadObjectRequest request) {
                return HeadObjectResponse.builder().build();
            }
        });
        try (TempFile content = TempFile.create()) {
            var upload = new ObjectStore.Upload("t+0+0.json", content, Map.of(), 0, 0, 1);
            assertTrue(assertThrows(ConnectException.class, () -> store.put(upload, stored -> false))
                    .getMessage()
                    .contains("another program"));
        }
    }

    @Test
    void anObjectThatIsWrittenAfterTheCheckIsNotReplaced() throws IOException {
        var bucket = new WriteOnlyBucket() {
            @Override
            public HeadObjectResponse headObject(HeadObjectRequest request) {
                if (writes == 0) throw S3Exception.builder().statusCode(404).build();
                return HeadObjectResponse.builder().eTag(Integer.toString(writes))
                        .metadata(Map.of(PartitionWriter.LAST_OFFSET, "0")).build();
            }
        };

        try (TempFile content = TempFile.create()) {
            var upload = new ObjectStore.Upload("t+0+0.json", content, Map.of(), 0, 0, 1);
            for (String change : new String[]{"created", "replaced"}) {
                assertThrows(RetriableException.class, () -> store(bucket).put(upload, stored -> {
                    bucket.writes++;
                    return false;
                }), change);
            }

            store(bucket).put(upload, stored -> false);
            assertEquals(3, bucket.writes);
        }
    }

    @Test
    void anObjectThatCannotBeReadIsNotReplaced() throws IOException {
        var store = store(new WriteOnlyBucket());
        try (TempFile content = TempFile.create()) {
            var upload = new ObjectStore.Upload("t+0+0.json", content, Map.of(), 0, 0, 1);
            store.put(upload, stored -> false);
            assertTrue(assertThrows(ConnectException.class, () -> store.put(upload, stored -> false))
                    .getMessage()
                    .contains("s3:GetObject"));
        }
    }
}
