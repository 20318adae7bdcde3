package org.eeoutbox.testing.junit;

import jakarta.enterprise.inject.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.jpa.capture.EncryptionRule;
import org.eeoutbox.jpa.capture.metadata.EventHeaders;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.eeoutbox.testing.junit.Contract.Encryption;
import org.eeoutbox.testing.junit.Contract.Published;

/**
 * Finds out how the application encrypts its events, and which of them have lost that. Keys of the profile {@code test} do
 * not count, since they protect nothing in production.
 */
final class ContractEncryption {

    private static final String SIBLINGS = Setting.PAYLOAD_ENCRYPT_SIBLINGS.key();
    private static final Pattern SENSITIVE =
            Pattern.compile(Pattern.quote(MappedEvent.PREFIX) + "\"([^\"]+)\"\\.sensitive");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:}]+):?([^}]*)}");

    private final EventCodec codec;
    private final ConfigKeys keys;
    private final Set<String> profiles = new TreeSet<>();
    private final Map<String, String> keysByClass = new HashMap<>();

    ContractEncryption(EventCodec codec) {
        this.codec = codec;
        this.keys = new ConfigKeys(codec.config());
        for (ConfigKeys.Definition each : keys.definitions()) {
            Matcher key = SENSITIVE.matcher(each.key().text());
            if (key.matches()) {
                keysByClass.put(key.group(1), key.group());
            }
            profiles.add(each.profile());
        }
        profiles.remove("%test.");
    }

    /** Describes the encryption of a published class, given its samples. */
    Encryption of(String channel, Class<?> type, List<Object> samples) {
        PayloadSerializer serializer = codec.serializer(channel, type);
        int usual = coverage(rule(serializer, ""), type, samples);
        Map<String, Integer> others = new TreeMap<>();
        for (String profile : profiles) {
            int inProfile = coverage(rule(serializer, profile), type, samples);
            if (inProfile != usual) {
                others.put(profile.substring(0, profile.length() - 1), inProfile);
            }
        }
        if (usual == 0 && others.isEmpty()) {
            return Encryption.NONE;
        }
        Instance<PayloadProtector> own = codec.beans().select(PayloadProtector.class);
        String contentType =
                own.isResolvable() ? String.valueOf(own.get().contentType()) : AesGcmProtector.CONTENT_TYPE;
        return new Encryption(contentType, usual, others, EventHeaders.propertiesOf(type));
    }

    private static int coverage(EncryptionRule rule, Class<?> type, List<Object> samples) {
        return rule.encryptsAll(type)
                ? Encryption.ALL
                : (int) samples.stream().filter(rule::encrypts).count();
    }

    private EncryptionRule rule(PayloadSerializer serializer, String profile) {
        Set<String> marked = new HashSet<>();
        keysByClass.forEach((name, key) -> {
            if (flag(profile, key).orElse(false)) {
                marked.add(name);
            }
        });
        return new EncryptionRule(serializer, marked, flag(profile, SIBLINGS).orElse(true));
    }

    /** The configuration expands references only for the active profile, so a simple one is expanded here. */
    private Optional<Boolean> flag(String profile, String key) {
        String value = raw(profile, key).orElse("");
        Matcher reference = REFERENCE.matcher(value);
        if (reference.matches()) {
            value = raw(profile, reference.group(1)).orElse(reference.group(2));
        }
        return value.isEmpty() ? Optional.empty() : Optional.of(Quantities.isTrue(value));
    }

    private Optional<String> raw(String profile, String key) {
        return keys.raw(profile + key).or(() -> keys.raw(key)).map(String::strip);
    }

    /** Compares each class with the same version of its type. A new version is compared with every recorded one. */
    static List<String> problems(List<Published> recorded, List<Published> current) {
        List<String> problems = new ArrayList<>();
        for (Published now : current) {
            List<Published> sameType = recorded.stream()
                    .filter(each -> each.event().isSameType(now.event()))
                    .toList();
            List<Published> sameVersion =
                    sameType.stream().filter(each -> isSameVersion(each, now)).toList();
            for (Published before : sameVersion.isEmpty() ? sameType : sameVersion) {
                // Two classes may share a version, although only one of them is encrypted.
                if (sameVersion.size() < 2 || !isIn(current, before)) {
                    loss(before.encryption(), now.encryption())
                            .ifPresent(loss ->
                                    problems.add("The event type " + now.event().name() + " " + loss));
                }
            }
        }
        return problems;
    }

    /** Whether a contract has this version of an event with the same encryption. */
    static boolean isIn(List<Published> contract, Published event) {
        return contract.stream()
                .anyMatch(
                        each -> isSameVersion(each, event) && each.encryption().equals(event.encryption()));
    }

    private static boolean isSameVersion(Published one, Published other) {
        return one.event().isSameType(other.event())
                && one.event().version() == other.event().version();
    }

    private static Optional<String> loss(Encryption before, Encryption now) {
        if (before.equals(Encryption.NONE)) {
            return Optional.empty();
        }
        Set<String> profiles = new TreeSet<>(Set.of(""));
        profiles.addAll(before.profiles().keySet());
        profiles.addAll(now.profiles().keySet());
        for (String profile : profiles) {
            if (now.coverageIn(profile) < before.coverageIn(profile)) {
                return Optional.of(lessCoverage(now.coverageIn(profile), profile));
            }
        }
        if (!before.contentType().equals(now.contentType())) {
            return Optional.of("has another PayloadProtector: its content type was " + before.contentType()
                    + " and is now " + now.contentType()
                    + ". Restore the protector, or check that the new one encrypts, and that consumers can read both.");
        }
        Set<String> exposed = new TreeSet<>(now.headers());
        exposed.removeAll(before.headers());
        if (exposed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "is encrypted, but now has " + ContractChanges.quoted(exposed)
                        + " in a header, which is stored and published in clear text. Remove @EventHeader, unless the value is no secret.");
    }

    private static String lessCoverage(int samples, String profile) {
        return (samples == 0 ? "is no longer encrypted" : "is now encrypted for only " + samples + " of its samples")
                + (profile.isEmpty() ? "" : " in the profile '" + profile + "'")
                + ". New events would be stored and published in clear text. Restore @Sensitive, the class's 'sensitive' key or '"
                + SIBLINGS + "'.";
    }
}
