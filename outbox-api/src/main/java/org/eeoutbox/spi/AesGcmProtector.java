package org.eeoutbox.spi;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;

/**
 * Encrypts payloads with AES in GCM (NIST SP 800-38D), and decrypts them for consumers. The name of the key goes with each
 * payload, so keys can be changed: put a new one before the old ones, first at all consumers. Safe for use by several
 * threads.
 *
 * <p>A protected payload is one byte with the length of the key's name, the name in UTF-8, a random nonce of 12 bytes, and
 * the cipher text with its tag of 16 bytes; name and nonce are authenticated.
 */
public final class AesGcmProtector implements PayloadProtector {

    /** The configuration key of the keys: {@code name:base64}, separated by commas. The first one encrypts. */
    public static final String KEYS_KEY = "outbox.payload.keys";

    /** The media type of protected payloads. */
    public static final String CONTENT_TYPE = "application/vnd.eeoutbox.aes-gcm";

    private static final String RULE =
            "'" + KEYS_KEY + "' must be one or several name:key, separated by commas; the name"
                    + " has up to 100 letters or digits, the key is Base64 of 16, 24 or 32 random bytes.";

    private static final String KEY_NAME = "[A-Za-z0-9]{1,100}";
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    private final Map<String, SecretKey> keys = new LinkedHashMap<>();
    private final String current;
    private final SecureRandom random = new SecureRandom();

    private AesGcmProtector(String[] entries) {
        for (String entry : entries) {
            String[] parts = entry.strip().split(":", -1);
            if (parts.length != 2 || !parts[0].matches(KEY_NAME)) {
                throw new OutboxConfigurationException(RULE);
            }
            if (keys.put(parts[0], key(parts[1])) != null) {
                throw new OutboxConfigurationException(
                        "'" + KEYS_KEY + "' has several keys with the name '" + parts[0] + "'.");
            }
        }
        if (keys.isEmpty()) {
            throw new OutboxConfigurationException(RULE);
        }
        current = keys.keySet().iterator().next();
    }

    /** No message shows a key, and so not the cause either. */
    private static SecretKey key(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new OutboxConfigurationException(RULE);
        }
        if (bytes.length != 16 && bytes.length != 24 && bytes.length != 32) {
            throw new OutboxConfigurationException(RULE);
        }
        return new SecretKeySpec(bytes, "AES");
    }

    /**
     * The protector with the configured keys.
     *
     * @param config the application's configuration
     * @return empty if {@value #KEYS_KEY} is not set
     * @throws OutboxConfigurationException if the keys cannot be used; shows none of them
     */
    public static Optional<AesGcmProtector> of(Config config) {
        return config.getOptionalValue(KEYS_KEY, String.class).map(AesGcmProtector::withKeys);
    }

    /**
     * A protector for a program without MicroProfile Config.
     *
     * @param keys in the format of {@value #KEYS_KEY}
     * @return a protector that encrypts with the first key
     * @throws OutboxConfigurationException if the keys cannot be used; shows none of them
     */
    public static AesGcmProtector withKeys(String keys) {
        return new AesGcmProtector(keys.split(","));
    }

    /**
     * Whether bytes have the format of a protected payload. This needs no key and proves no authenticity.
     *
     * @param payload any bytes
     * @return {@code false} for all UTF-8 text, and for bytes that do not begin with a key's name
     */
    public static boolean isEnvelope(byte[] payload) {
        int length = payload.length == 0 ? 0 : payload[0];
        return length > 0
                && payload.length >= 1 + length + NONCE + TAG_BITS / 8
                && new String(payload, 1, length, StandardCharsets.UTF_8).matches(KEY_NAME)
                && !Arrays.equals(
                        payload, new String(payload, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String contentType() {
        return CONTENT_TYPE;
    }

    @Override
    public byte[] protect(byte[] payload) {
        byte[] name = current.getBytes(StandardCharsets.UTF_8);
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        byte[] head = ByteBuffer.allocate(1 + name.length + NONCE)
                .put((byte) name.length)
                .put(name)
                .put(nonce)
                .array();
        try {
            byte[] secret = cipher(Cipher.ENCRYPT_MODE, keys.get(current), head).doFinal(payload);
            return ByteBuffer.allocate(head.length + secret.length)
                    .put(head)
                    .put(secret)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM does not support AES-GCM.", e);
        }
    }

    /**
     * Gives a consumer the payload back.
     *
     * @param payload what was published with the media type {@value #CONTENT_TYPE}
     * @return what {@link #protect} was given
     * @throws OutboxPayloadException if the key is not known here, or the payload was changed or is none of ours
     */
    @Override
    public byte[] reveal(byte[] payload) {
        int length = payload.length == 0 ? 0 : payload[0];
        int head = 1 + length + NONCE;
        if (length < 1 || payload.length < head + TAG_BITS / 8) {
            throw new OutboxPayloadException(
                    "The payload is not in the outbox's encrypted format. Check its content type.");
        }
        String name = new String(payload, 1, length, StandardCharsets.UTF_8);
        SecretKey key = keys.get(name);
        if (key == null) {
            throw new OutboxPayloadException("The payload needs a key that '" + KEYS_KEY + "' does not have; it has "
                    + keys.keySet() + ". Add the sender's key here.");
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(payload, head))
                    .doFinal(payload, head, payload.length - head);
        } catch (GeneralSecurityException e) {
            throw new OutboxPayloadException(
                    "Decryption failed: the payload was modified, or encrypted with a different key named '" + name
                            + "'.",
                    e);
        }
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] head) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, head, head.length - NONCE, NONCE));
        cipher.updateAAD(head);
        return cipher;
    }
}
