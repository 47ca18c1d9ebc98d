package io.riparium.connect.http;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The configuration keys of a connector's TLS settings, and the context that they give.
 *
 * @param prefix replaces "ssl." in the keys of Kafka's clients, or is empty if the connector has only a trust
 * store
 */
public record Tls(String prefix, String pathKey, String passwordKey) {
    public Tls(String prefix) {
        this(prefix, prefix + "truststore.location", prefix + "truststore.password");
    }

    public void define(Options options) {
        options.group("TLS").advanced()
                .text(pathKey, "", "Trust store",
                        "A JKS or PKCS #12 file. If empty, Java's CA certificates apply.")
                .password(passwordKey, null, "Trust store password", "The password of the file.");

        if (prefix.isEmpty()) return;
        options.text(prefix + "truststore.type", "JKS", "Trust store type", "JKS, PKCS12 or PEM.")
                .text(prefix + "truststore.certificates", "", "CA certificates",
                        "PEM text, instead of a file.")
                .text(prefix + "keystore.location", "", "Key store",
                        "A file with the client's certificate and key.")
                .password(prefix + "keystore.password", null, "Key store password",
                        "The password of the file.")
                .text(prefix + "keystore.type", "JKS", "Key store type", "JKS, PKCS12 or PEM.")
                .text(prefix + "keystore.certificate.chain", "", "Client certificate",
                        "PEM text, instead of a file.")
                .password(prefix + "keystore.key", null, "Client key",
                        "PKCS #8 in PEM text, instead of a file.")
                .password(prefix + "key.password", null, "Key password", "The password of the client's key.")
                .text(prefix + "protocol", "TLSv1.3", "Protocol", "The highest version of TLS.");
    }

    /** Returns the context that trusts Java's CA certificates. */
    public static SSLContext defaultContext() {
        try {
            return SSLContext.getDefault();
        } catch (GeneralSecurityException e) {
            throw new ConnectException(e);
        }
    }

    /** Without {@code validate}, any certificate is accepted for any host, and the client presents none. */
    public SSLContext context(Settings settings, boolean validate) {
        Map<String, Object> config = new HashMap<>();
        if (!prefix.isEmpty())
            settings.originalsWithPrefix(prefix).forEach((key, value) -> config.put("ssl." + key, value));
        config.put("ssl.truststore.location", settings.getString(pathKey));
        config.put("ssl.truststore.password", settings.has(pathKey) ? settings.secret(passwordKey) : "");
        config.values().removeIf(""::equals);

        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(config));
            if (validate) return factory.sslContext();

            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[]{new TrustAll()}, null);
            return context;
        } catch (GeneralSecurityException | KafkaException e) {
            throw new ConnectException("Cannot load the TLS settings: " + e.getMessage() + ". Check "
                    + (prefix.isEmpty() ? pathKey + " and " + passwordKey : prefix + "*") + ".", e);
        }
    }

    private static final class TrustAll extends X509ExtendedTrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
