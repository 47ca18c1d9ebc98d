package io.riparium.connect.s3;

import io.riparium.connect.common.Aws;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.time.Duration;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/** The configuration that the S3 sink and source share. */
final class S3Options {
    static final Aws AWS = new Aws("s3.region", "store.url");
    static final String JSON = "io.confluent.connect.s3.format.json.JsonFormat";
    static final String AVRO = "io.confluent.connect.s3.format.avro.AvroFormat";
    static final String PARQUET = "io.confluent.connect.s3.format.parquet.ParquetFormat";
    static final String BYTES = "io.confluent.connect.s3.format.bytearray.ByteArrayFormat";
    private static final String PROVIDER = "s3.credentials.provider.class",
            ROLE = "s3.credentials.provider.sts.role.";

    private S3Options() {}

    static void define(Options options) {
        options.group("Bucket")
                .text("s3.bucket.name", Options.REQUIRED, "Bucket", "The name of an existing bucket.")
                .text("topics.dir", "topics", "Top folder",
                        "The folder that contains a folder for each topic.")
                .advanced()
                .text("directory.delim", "/", "Folder delimiter", "Separates the folders in an object's key.")
                .with(AWS::define)
                .flag("s3.path.style.access.enabled", true, "Path-style access",
                        "Put the bucket in the URL's path.")
                .integer("s3.part.retries", 3, 0, "Request retries",
                        "How often the AWS SDK repeats a failed request.")
                .choice(PROVIDER, "Credentials provider",
                        "The default chain, or a role that its credentials assume.",
                        "software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider",
                        "com.amazonaws.auth.DefaultAWSCredentialsProviderChain",
                        "io.confluent.connect.s3.auth.AwsAssumeRoleCredentialsProvider")
                .text(ROLE + "arn", "", "Role ARN", "The role to assume.")
                .text(ROLE + "session.name", "", "Role session name",
                        "Identifies the connector in the role's sessions.")
                .text(ROLE + "external.id", "", "External ID", "If the role's trust policy requires one.")
                .rejectIf(ROLE + "arn",
                        s -> s.is(PROVIDER, "AwsAssumeRoleCredentialsProvider") != s.has(ROLE + "arn")
                                || s.has(ROLE + "arn") != s.has(ROLE + "session.name"),
                        "Set AwsAssumeRoleCredentialsProvider, " + ROLE + "arn and " + ROLE
                                + "session.name, or none of them.");
    }

    static S3Client client(Settings settings) {
        int attempts = settings.getInt("s3.part.retries") + 1;
        var backoff =
                BackoffStrategy.exponentialDelay(Duration.ofMillis(settings.getLong("s3.retry.backoff.ms")),
                        Duration.ofSeconds(20));
        var credentials = !settings.has(ROLE + "arn") ? AWS.credentials(settings)
                : AWS.assume(AssumeRoleRequest.builder().roleArn(settings.getString(ROLE + "arn"))
                        .roleSessionName(settings.getString(ROLE + "session.name"))
                        .externalId(settings.has(ROLE + "external.id")
                                ? settings.getString(ROLE + "external.id") : null)
                        .build(),
                        settings);

        // Many S3-compatible stores reject the trailing checksums that the SDK sends by default.
        return AWS.client(
                S3Client.builder().forcePathStyle(settings.getBoolean("s3.path.style.access.enabled"))
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .overrideConfiguration(client -> client.retryStrategy(
                                retry -> retry.maxAttempts(attempts).backoffStrategy(backoff)
                                        .throttlingBackoffStrategy(backoff))),
                settings, credentials);
    }

    /** Returns the start of every object key. */
    static String prefix(Settings settings) {
        String folder = settings.getString("topics.dir");
        String delimiter = settings.getString("directory.delim");
        return folder.isEmpty() || folder.endsWith(delimiter) ? folder : folder + delimiter;
    }

    static void defineSeparator(Options options) {
        options.text("format.bytearray.separator", "\\n", "Byte array separator",
                "Follows each record of ByteArrayFormat. Escapes such as \\n work.",
                String::translateEscapes);
    }

    static String separator(Settings settings) {
        return settings.raw("format.bytearray.separator", "\n").translateEscapes();
    }
}
