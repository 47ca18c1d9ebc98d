package io.riparium.connect.common;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/**
 * Configures the clients of an AWS service and explains their errors. Each connector has its own names for
 * keys.
 */
public record Aws(String regionKey, String endpointKey, String secretKey) {
    private static final String ACCESS_KEY = "aws.access.key.id";

    public Aws(String regionKey, String endpointKey) {
        this(regionKey, endpointKey, "aws.secret.access.key");
    }

    public void define(Options options) {
        options.group("AWS")
                .text(regionKey, "", "Region",
                        "If empty, the worker's AWS_REGION applies, or else us-east-1.")
                .advanced()
                .text(endpointKey, "", "Endpoint URL",
                        "If empty, the worker's AWS_ENDPOINT_URL applies, or else AWS.",
                        Parsers::url)
                .text(ACCESS_KEY, "", "Access key ID",
                        "If empty, the worker's credentials or execution role apply.")
                .password(secretKey, null, "Secret access key", "The secret of the access key.")
                .rejectIf(secretKey, settings -> settings.has(ACCESS_KEY) != settings.has(secretKey),
                        "Set both " + ACCESS_KEY + " and " + secretKey + ", or neither.");
    }

    public <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder,
            Settings settings) {
        return client(builder, settings, credentials(settings));
    }

    public <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder,
            Settings settings,
            AwsCredentialsProvider credentials) {
        builder.region(Region.of(region(settings))).credentialsProvider(credentials);
        if (settings.has(endpointKey)) builder.endpointOverride(Parsers.url(settings.getString(endpointKey)));
        return builder.httpClientBuilder(UrlConnectionHttpClient.builder()).build();
    }

    /**
     * Returns the credentials of a role, which the configured ones assume. The connector's endpoint does not
     * apply to STS.
     */
    public AwsCredentialsProvider assume(AssumeRoleRequest role, Settings settings) {
        StsClient sts = StsClient.builder().region(Region.of(region(settings)))
                .credentialsProvider(credentials(settings))
                .httpClientBuilder(UrlConnectionHttpClient.builder()).build();
        return StsAssumeRoleCredentialsProvider.builder().stsClient(sts).refreshRequest(role).build();
    }

    public AwsCredentialsProvider credentials(Settings settings) {
        return settings.has(ACCESS_KEY)
                ? StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(settings.getString(ACCESS_KEY),
                                settings.secret(secretKey)))
                : DefaultCredentialsProvider.builder().build();
    }

    /** Returns an error with the fix. It is a RetriableException if waiting can help. */
    public ConnectException explain(String action, SdkException error) {
        String failed = "Cannot " + action + ": ";
        if (error instanceof AwsServiceException response) return explainResponse(failed, response);

        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException || cause instanceof RetryableException) {
                return new RetriableException(failed + cause + ". Check that the endpoint is running, and "
                        + endpointKey + " or AWS_ENDPOINT_URL.");
            }
        }

        if (String.valueOf(error.getMessage()).contains("Unable to load credentials")) {
            return new ConnectException(
                    failed + "the worker has no AWS credentials. Enable the AWS endpoint, or set "
                            + ACCESS_KEY + " and " + secretKey + ".");
        }
        return new ConnectException(failed + error.getMessage() + ". Check " + endpointKey + ".", error);
    }

    private String region(Settings settings) {
        if (settings.has(regionKey))
            return settings.getString(regionKey).toLowerCase(Locale.ROOT).replace('_', '-');
        Matcher inUrl =
                Pattern.compile("\\.([a-z-]+-\\d)\\.amazonaws\\.com").matcher(settings.raw(endpointKey, ""));
        return inUrl.find() ? inUrl.group(1) : System.getenv().getOrDefault("AWS_REGION", "us-east-1");
    }

    private ConnectException explainResponse(String failed, AwsServiceException error) {
        int status = error.statusCode();
        String code = Objects.toString(error.awsErrorDetails().errorCode(), "HTTP " + status);
        String message =
                failed + code + " (" + Objects.toString(error.awsErrorDetails().errorMessage(), "no details")
                        + "). ";

        if ((status >= 500 && status != 501) || error.isThrottlingException() || code.startsWith("Expired")) {
            return new RetriableException(message + "If this continues, check the service and its quotas.");
        }
        if (status == 403 || code.startsWith("AccessDenied") || code.startsWith("UnrecognizedClient")) {
            return new ConnectException(
                    message + "Check the access key, and allow the action in its IAM policy.");
        }
        if (status == 404 || code.contains("NotFound")) {
            return new ConnectException(message + "Create it and restart the task, or correct its name or "
                    + regionKey + ".");
        }
        return new ConnectException(message + "Check the configuration, including " + regionKey + " and "
                + endpointKey + ".");
    }
}
