package org.eeoutbox.operations;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.Nullable;

/** What to put in the place of an event's content. What is not named stays. Immutable. */
public final class Repair {

    private static final Repair NOTHING = new Repair(false, null, null, null, Map.of(), null);

    private final boolean payloadChanges;
    private final byte[] payload;
    private final String contentType;
    private final Map<String, String> headers;
    private final Map<String, String> headerChanges;
    private final @Nullable String fingerprint;

    private Repair(
            boolean payloadChanges,
            byte[] payload,
            String contentType,
            Map<String, String> headers,
            Map<String, String> headerChanges,
            @Nullable String fingerprint) {
        this.payloadChanges = payloadChanges;
        this.payload = payload;
        this.contentType = contentType;
        this.headers = headers;
        this.headerChanges = headerChanges;
        this.fingerprint = fingerprint;
    }

    /**
     * Another payload.
     *
     * @param payload the exact bytes to publish; copied
     * @return to be completed
     */
    public static Repair payload(byte[] payload) {
        return new Repair(true, payload.clone(), null, null, Map.of(), null);
    }

    /**
     * No payload.
     *
     * @return to be completed
     */
    public static Repair tombstone() {
        return new Repair(true, null, null, null, Map.of(), null);
    }

    /**
     * Other headers alone, such as for a row whose headers cannot be read.
     *
     * @param headers all headers that the event shall have; may be empty
     * @return to be completed
     * @throws org.eeoutbox.OutboxMessageException if a header is not acceptable, or all together are too long
     */
    public static Repair headers(Map<String, String> headers) {
        return NOTHING.withHeaders(headers);
    }

    /**
     * Adds, changes or removes some headers, and keeps the others.
     *
     * @param changes values by name; an empty value removes the header
     * @return to be completed
     * @throws org.eeoutbox.OutboxMessageException if a header is not acceptable, or all together are too long
     */
    public static Repair headerChanges(Map<String, String> changes) {
        return NOTHING.withHeaderChanges(changes);
    }

    /**
     * Another media type too.
     *
     * @param contentType such as {@code application/json}
     * @return a repair that does this as well
     * @throws org.eeoutbox.OutboxMessageException if it is not acceptable
     */
    public Repair withContentType(String contentType) {
        OutboxMessage checked = OutboxMessage.about("repaired", "repaired")
                .type("repaired")
                .contentType(contentType)
                .build();
        return new Repair(payloadChanges, payload, checked.contentType(), headers, headerChanges, fingerprint);
    }

    /**
     * Other headers too.
     *
     * @param headers all headers that the event shall have; may be empty
     * @return a repair that does this as well
     * @throws org.eeoutbox.OutboxMessageException if a header is not acceptable, or all together are too long
     */
    public Repair withHeaders(Map<String, String> headers) {
        return new Repair(payloadChanges, payload, contentType, checked(headers), headerChanges, fingerprint);
    }

    /**
     * Changes some headers too. The changes apply to the headers that the event has when it is repaired, or to those
     * given to {@link #withHeaders}. The repair is rejected if they would apply to headers that cannot be read.
     *
     * @param changes values by name; an empty value removes the header
     * @return a repair that does this as well
     * @throws org.eeoutbox.OutboxMessageException if a header is not acceptable, or all together are too long
     */
    public Repair withHeaderChanges(Map<String, String> changes) {
        return new Repair(payloadChanges, payload, contentType, headers, checked(changes), fingerprint);
    }

    /**
     * Makes the repair conditional, so that it cannot undo another operator's. If the event's content has changed since it was
     * read, the repair is not done. One that would change nothing still counts as done.
     *
     * @param fingerprint the {@linkplain EventContent#fingerprint() fingerprint} of the content that was edited
     * @return a repair with this condition
     */
    public Repair ifUnchanged(String fingerprint) {
        requireNonNull(fingerprint, "fingerprint");
        return new Repair(payloadChanges, payload, contentType, headers, headerChanges, fingerprint);
    }

    /**
     * The condition of {@link #ifUnchanged}.
     *
     * @return empty if the repair replaces whatever is stored
     */
    public Optional<String> expectedFingerprint() {
        return Optional.ofNullable(fingerprint);
    }

    private static Map<String, String> checked(Map<String, String> headers) {
        OutboxMessage.Builder checked =
                OutboxMessage.about("repaired", "repaired").type("repaired");
        requireNonNull(headers, "headers").forEach(checked::header);
        checked.build();
        return Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    /**
     * Whether there is another payload, or none from now on.
     *
     * @return {@code false} if the payload stays
     */
    public boolean payloadChanges() {
        return payloadChanges;
    }

    /**
     * The new payload.
     *
     * @return a copy; empty for a tombstone, or if the payload stays
     */
    public Optional<byte[]> payload() {
        return Optional.ofNullable(payload).map(byte[]::clone);
    }

    /**
     * The new media type.
     *
     * @return empty if it stays
     */
    public Optional<String> contentType() {
        return Optional.ofNullable(contentType);
    }

    /**
     * The new headers.
     *
     * @return unmodifiable; empty if they stay, apart from {@link #headerChanges()}
     */
    public Optional<Map<String, String>> headers() {
        return Optional.ofNullable(headers);
    }

    /**
     * The headers to add or change, and with an empty value those to remove.
     *
     * @return unmodifiable; may be empty
     */
    public Map<String, String> headerChanges() {
        return headerChanges;
    }
}
