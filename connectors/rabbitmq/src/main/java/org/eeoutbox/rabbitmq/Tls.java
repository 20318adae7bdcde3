package org.eeoutbox.rabbitmq;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Loads a channel's trust store and client certificate. */
final class Tls {

    private static final String TRUST_STORE = "trust-store-path";
    private static final String KEY_STORE = "key-store-path";

    private Tls() {}

    static boolean hasStores(RabbitAttributes attributes) {
        return attributes.text(TRUST_STORE).or(() -> attributes.text(KEY_STORE)).isPresent();
    }

    static SSLContext context(RabbitAttributes attributes) {
        try {
            if (!hasStores(attributes)) {
                return SSLContext.getDefault();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    attributes
                            .text(KEY_STORE)
                            .map(path -> keys(attributes, new File(path)))
                            .orElse(null),
                    attributes
                            .text(TRUST_STORE)
                            .map(path -> trust(attributes, new File(path)))
                            .orElse(null),
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw attributes.invalid("ssl", "supported by the JVM's TLS settings (" + e + ")");
        }
    }

    private static KeyManager[] keys(RabbitAttributes attributes, File file) {
        char[] password = attributes.secret("key-store-password").orElse("").toCharArray();
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(KeyStore.getInstance(file, password), password);
            return factory.getKeyManagers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw attributes.invalid(KEY_STORE, "a PKCS12 or JKS file that 'key-store-password' opens (" + e + ")");
        }
    }

    private static TrustManager[] trust(RabbitAttributes attributes, File file) {
        String rule = "a file of certificates: PEM, or PKCS12 or JKS with 'trust-store-password'";
        try {
            KeyStore store = certificates(file, attributes.secret("trust-store-password"));
            attributes.check(TRUST_STORE, store.size() > 0, rule);
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw attributes.invalid(TRUST_STORE, rule + " (" + e + ")");
        }
    }

    private static KeyStore certificates(File file, Optional<String> password)
            throws IOException, GeneralSecurityException {
        try {
            return KeyStore.getInstance(file, password.map(String::toCharArray).orElse(null));
        } catch (KeyStoreException notAKeyStore) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            try (InputStream pem = Files.newInputStream(file.toPath())) {
                for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                    store.setCertificateEntry("certificate-" + store.size(), each);
                }
            }
            return store;
        }
    }
}
