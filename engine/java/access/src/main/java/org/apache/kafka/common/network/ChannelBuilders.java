package org.apache.kafka.common.network;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;

/**
 * Adds {@link ClusterIdCheck} to the Kafka clients in this JVM. Like {@link PlaintextChannelBuilder}, it
 * replaces the class in kafka-clients 4.3. It has only the methods that clients call. Check it when upgrading
 * Kafka.
 */
public final class ChannelBuilders {
    private ChannelBuilders() {}

    public static ChannelBuilder clientChannelBuilder(SecurityProtocol protocol, JaasContext.Type contextType,
            AbstractConfig config, ListenerName listener, String mechanism, Time time, LogContext log) {
        Map<String, Object> settings = new HashMap<>(config.originals());
        settings.putAll(config.values());

        ChannelBuilder builder = switch (protocol) {
            case PLAINTEXT -> new PlaintextChannelBuilder(listener);
            case SSL -> new SslChannelBuilder(ConnectionMode.CLIENT, listener, false);
            case SASL_PLAINTEXT, SASL_SSL -> new SaslChannelBuilder(ConnectionMode.CLIENT,
                    Map.of(mechanism, JaasContext.loadClientContext(settings)), protocol, listener, false,
                    mechanism,
                    null, null, null, time, log, null);
        };
        builder.configure(settings);
        return ClusterIdCheck.addTo(builder, settings, System.getenv());
    }

    /** Only brokers configure another builder. */
    public static KafkaPrincipalBuilder createPrincipalBuilder(Map<String, ?> settings,
            KerberosShortNamer namer,
            SslPrincipalMapper mapper) {
        return new DefaultKafkaPrincipalBuilder(namer, mapper);
    }
}
