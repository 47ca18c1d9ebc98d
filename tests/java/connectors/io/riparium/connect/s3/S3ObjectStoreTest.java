package io.riparium.connect.s3;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.connect.common.Fixtures;
import io.riparium.connect.format.TempFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

class S3ObjectStoreTest {
    private static class WriteOnlyBucket implements S3Client {
        private final Set<String> keys = new HashSet<>();

        @Override
        public HeadObjectResponse headObject(HeadObjectRequest request) {
            throw S3Exception.builder().statusCode(403).build();
        }

        @Override
        public PutObjectResponse putObject(PutObjectRequest request, RequestBody body) {
            if (!keys.add(request.key()) && "*".equals(request.ifNoneMatch())) throw S3Exception.builder().statusCode(412).build();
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
        return new S3ObjectStore(client, S3SinkConnector.OPTIONS.parse(Fixtures.config("s3.bucket.name=b flush.size=1")));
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
            assertTrue(assertThrows(ConnectException.class, () -> store.put(upload)).getMessage().contains("another program"));
        }
    }

    @Test
    void anObjectThatCannotBeReadIsNotReplaced() throws IOException {
        var store = store(new WriteOnlyBucket());
        try (TempFile content = TempFile.create()) {
            var upload = new ObjectStore.Upload("t+0+0.json", content, Map.of(), 0, 0, 1);
            store.put(upload);
            assertTrue(assertThrows(ConnectException.class, () -> store.put(upload)).getMessage().contains("s3:GetObject"));
        }
    }
}
