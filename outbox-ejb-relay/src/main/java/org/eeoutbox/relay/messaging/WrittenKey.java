package org.eeoutbox.relay.messaging;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.spi.KnownKeys;

/** A key or an environment variable that is meant for Reactive Messaging, as the user has written it. */
record WrittenKey(String text) {

    /** Those that have a value in the active profile, without the dotted names that servers derive from variables. */
    static List<WrittenKey> all(Config config) {
        ConfigReader reader = new ConfigReader(config);
        List<WrittenKey> listed = reader.keys().stream()
                .map(WrittenKey::new)
                .filter(key -> key.afterTypoOf("mp.messaging.").isPresent())
                .toList();
        Set<String> variables = listed.stream()
                .filter(WrittenKey::isVariable)
                .map(key -> key.text.toUpperCase(Locale.ROOT))
                .collect(Collectors.toSet());
        return listed.stream()
                .filter(key -> key.isVariable() || !variables.contains(KnownKeys.variable(key.text)))
                .filter(key -> reader.text(key.text).isPresent())
                .toList();
    }

    boolean isVariable() {
        return text.indexOf('.') < 0;
    }

    /** Another key, or a part of one, in the notation of this one. */
    String spell(String key) {
        return isVariable() ? KnownKeys.variable(key) : key;
    }

    /** Whether a part of this key is the given part of a key. Variables ignore case. */
    boolean denotes(String part, String expected) {
        return isVariable() ? part.equalsIgnoreCase(KnownKeys.variable(expected)) : part.equals(expected);
    }

    /** What follows the prefix; empty if the key does not begin with it. */
    Optional<String> after(String prefix) {
        return text.length() > prefix.length() && denotes(text.substring(0, prefix.length()), prefix)
                ? Optional.of(text.substring(prefix.length()))
                : Optional.empty();
    }

    /** The same, allowing for {@linkplain Typos typos} in the prefix. */
    Optional<String> afterTypoOf(String prefix) {
        for (int end = text.indexOf(separator()); end >= 0; end = text.indexOf(separator(), end + 1)) {
            if (Typos.isTypoOf(text.substring(0, end), prefix)) {
                return Optional.of(text.substring(end + 1));
            }
        }
        return Optional.empty();
    }

    /** All but the last word: for a {@code connector} key, the prefix of its channel. */
    String head() {
        return text.substring(0, text.lastIndexOf(separator()) + 1);
    }

    /** For a {@code connector} key, whether its channel has {@code enabled=false}. */
    boolean isOfDisabledChannel(Config config) {
        String channel = isVariable() ? head().toLowerCase(Locale.ROOT).replace('_', '.') : head();
        return new ConfigReader(config)
                .text(channel + "enabled")
                .map(config.getConverter(Boolean.class).orElseThrow()::convert)
                .filter(enabled -> !enabled)
                .isPresent();
    }

    private char separator() {
        return isVariable() ? '_' : '.';
    }
}
