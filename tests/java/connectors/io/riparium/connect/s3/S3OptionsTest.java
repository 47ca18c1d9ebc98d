package io.riparium.connect.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.riparium.connect.common.Fixtures;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3OptionsTest {
    @ParameterizedTest
    @CsvSource({"true,http://store.invalid/lake/k", "false,http://lake.store.invalid/k"})
    void theBucketIsInThePathOrInTheHost(boolean isPathStyle, String expected) {
        var config =
                Fixtures.config(
                        "s3.bucket.name=lake store.url=http://store.invalid s3.path.style.access.enabled="
                                + isPathStyle);
        try (var client = S3Options.client(S3SinkConnector.OPTIONS.parse(config))) {
            assertEquals(expected,
                    client.utilities().getUrl(request -> request.bucket("lake").key("k")).toString());
        }
    }
}
