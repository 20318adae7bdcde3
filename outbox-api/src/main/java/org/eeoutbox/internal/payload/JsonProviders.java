package org.eeoutbox.internal.payload;

import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonValue;
import jakarta.json.bind.spi.JsonbProvider;
import jakarta.json.spi.JsonProvider;
import java.io.Reader;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.host.ApplicationLoader;

/**
 * Finds Yasson and Parsson where Apache Johnzon is the default provider, as it is on WildFly once its jars are in the WAR.
 * Thread-safe.
 */
public final class JsonProviders {

    private static final JsonProvider JSONP = chooseJsonp();
    private static final JsonReaderFactory READERS = JSONP.createReaderFactory(Map.of());

    private JsonProviders() {}

    /**
     * Recognizes Johnzon without loading it.
     *
     * @param type any class
     * @return whether it is one of Johnzon's
     */
    public static boolean isJohnzon(Class<?> type) {
        return type.getName().startsWith("org.apache.johnzon.");
    }

    /** {@return the JSON-P provider for payloads} */
    public static JsonProvider jsonp() {
        return JSONP;
    }

    /**
     * Opens a payload.
     *
     * @param json its text
     * @return a reader of the provider for payloads
     */
    public static JsonReader reader(Reader json) {
        return READERS.createReader(json);
    }

    /**
     * Parses received JSON into a tree.
     *
     * @param json its text
     * @return its first value
     * @throws jakarta.json.JsonException if it is malformed
     * @throws FormatMismatchException if it is nested too deeply, or has too long a number
     */
    public static JsonValue read(String json) {
        try (JsonTokens tokens = new JsonTokens(json)) {
            tokens.skip(tokens.next());
        }
        try (JsonReader reader = reader(new StringReader(json))) {
            return reader.readValue();
        }
    }

    /**
     * Looks for Yasson as a replacement of Johnzon.
     *
     * @param standard the provider that JSON-B has chosen
     * @return empty unless that is Johnzon, and the application or its server has Yasson
     */
    public static Optional<JsonbProvider> yassonInsteadOf(JsonbProvider standard) {
        return isJohnzon(standard.getClass())
                ? load("org.eclipse.yasson.JsonBindingProvider", JsonbProvider.class)
                : Optional.empty();
    }

    /** Johnzon 2.0.1's reader fails on an integer that exceeds a long. */
    private static JsonProvider chooseJsonp() {
        JsonProvider standard = JsonProvider.provider();
        if (!isJohnzon(standard.getClass())) {
            return standard;
        }
        return load("org.eclipse.parsson.JsonProviderImpl", JsonProvider.class).orElse(standard);
    }

    /** WildFly shows its providers only to the modules of their APIs. */
    private static <T> Optional<T> load(String className, Class<T> service) {
        return load(className, service, ApplicationLoader.of(JsonProviders.class))
                .or(() -> load(className, service, service.getClassLoader()));
    }

    private static <T> Optional<T> load(String className, Class<T> service, ClassLoader loader) {
        try {
            Class<?> found = Class.forName(className, true, loader);
            // A server's copy may implement another copy of the API than the application's.
            return service.isAssignableFrom(found)
                    ? Optional.of(service.cast(found.getConstructor().newInstance()))
                    : Optional.empty();
        } catch (ReflectiveOperationException | LinkageError unreachable) {
            return Optional.empty();
        }
    }
}
