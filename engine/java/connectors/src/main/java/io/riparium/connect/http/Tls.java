package io.riparium.connect.http;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.connect.errors.ConnectException;

/** The configuration keys of a connector's trust store, and the TLS context that they give. */
public record Tls(String pathKey, String passwordKey) {
    public void define(Options options) {
        options.group("TLS").advanced()
                .text(pathKey, "", "Trust store", "A JKS or PKCS #12 file. If empty, Java's CA certificates apply.")
                .password(passwordKey, null, "Trust store password", "The password of the file.");
    }

    /** Without {@code validate}, any certificate is accepted for any host. */
    public SSLContext context(Settings settings, boolean validate) {
        try {
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            char[] password = settings.has(passwordKey) ? settings.secret(passwordKey).toCharArray() : null;
            trust.init(
                    settings.has(pathKey) ? KeyStore.getInstance(new File(settings.getString(pathKey)), password) : null);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, validate ? trust.getTrustManagers() : new TrustManager[]{new TrustAll()}, null);
            return context;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new ConnectException("Cannot load the trust store: " + e.getMessage() + ". Check " + pathKey + " and "
                    + passwordKey + ".");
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
