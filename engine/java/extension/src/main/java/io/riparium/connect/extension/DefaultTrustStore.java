package io.riparium.connect.extension;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Makes the JVM trust the local CAs, as it trusts Amazon's on MSK Connect. A Kafka client that a plugin
 * creates then needs no ssl.truststore settings. Source: decision 0127.
 */
final class DefaultTrustStore {
    /** Java's own default. The store holds no secret. */
    private static final String PASSWORD = "changeit";

    private DefaultTrustStore() {}

    /** Adds the certificates of these PEM files, which may be empty. Call it before the first use of TLS. */
    static void add(List<Path> pemFiles) throws IOException, GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        for (Path file : pemFiles) {
            try (InputStream pem = Files.newInputStream(file)) {
                certificates.addAll(CertificateFactory.getInstance("X.509").generateCertificates(pem));
            }
        }
        if (certificates.isEmpty()) return;
        TrustManagerFactory defaults =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        defaults.init((KeyStore) null);
        certificates
                .addAll(List.of(((X509TrustManager) defaults.getTrustManagers()[0]).getAcceptedIssuers()));

        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "cacerts.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        System.setProperty("javax.net.ssl.trustStore", file.toString());
        System.setProperty("javax.net.ssl.trustStoreType", store.getType());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
    }
}
