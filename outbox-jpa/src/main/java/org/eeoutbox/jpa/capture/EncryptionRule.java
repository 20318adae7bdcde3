package org.eeoutbox.jpa.capture;

import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.NullMarked;

/** Tells the contract test which events capture would encrypt under given settings. It needs no key. Thread-safe. */
@NullMarked
public final class EncryptionRule {

    private final Protection protection;

    /**
     * Creates the rule for the events that one serializer or format writes.
     *
     * @param sensitiveClasses the names of the classes that the configuration marks
     * @param siblings the value of {@code outbox.payload.encrypt-siblings}
     */
    public EncryptionRule(PayloadSerializer serializer, Set<String> sensitiveClasses, boolean siblings) {
        protection = new Protection(
                serializer,
                Optional.empty(),
                /* strict= */ false,
                MarkedContent.sensitive(serializer, sensitiveClasses, siblings));
    }

    /** Whether every event of a class is encrypted, whatever its values. */
    public boolean encryptsAll(Class<?> eventClass) {
        return protection.sensitiveContent(eventClass).isPresent();
    }

    /** Whether one event is encrypted, perhaps only for a value behind an interface. False if {@code fire} would reject it. */
    public boolean encrypts(Object event) {
        try {
            return protection.sensitiveValue(event).isPresent();
        } catch (OutboxPayloadException unwritable) {
            return false;
        }
    }
}
