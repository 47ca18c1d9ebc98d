import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;
import software.amazon.awssdk.services.ssm.SsmClient;

/**
 * Resolves ${NAME:secret:ID} and ${NAME:ssm:PARAMETER} with the plugin's own AWS SDK and its default HTTP
 * client.
 */
public class AwsProvider implements ConfigProvider {
    @Override
    public ConfigData get(String service, Set<String> keys) {
        try (var secrets = SecretsManagerClient.create(); var ssm = SsmClient.create()) {
            return new ConfigData(keys.stream().collect(Collectors.toMap(key -> key,
                    key -> service.equals("ssm")
                            ? ssm.getParameter(request -> request.name(key)).parameter().value()
                            : secrets.getSecretValue(request -> request.secretId(key)).secretString())));
        }
    }

    @Override
    public ConfigData get(String service) {
        return get(service, Set.of());
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
