package org.eeoutbox.testing.junit;

import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What stored and in-flight events rely on: either as the application is now, or as its file has recorded it.
 *
 * @param revision 1 for a file of release 5, which records less
 * @param parking see {@link ParkingChannels}
 * @param groups by channel
 * @param destinations see {@link ContractDestinations}
 */
record Contract(
        int revision,
        List<Published> published,
        List<Consumer> consumers,
        Map<String, Boolean> parking,
        Map<String, Set<String>> groups,
        Map<String, Set<String>> destinations) {

    static final int REVISION = 2;

    /** The type of a consumer that takes every event of its channel. */
    static final String ANY_TYPE = "*";

    /** The format of payloads whose fields are compared. */
    static final String JSON = "json";

    /**
     * One class of events.
     *
     * @param subtype empty unless a supertype declares the event
     * @param version 0 for a consumer that reads every version as it is
     * @param format {@link #JSON}, or else a content type
     * @param samples payloads; none unless they are JSON and the class is the application's
     * @param values by field, what other events of the class may have: an enum's constants, or the most demanding values
     */
    record Event(
            String type,
            String subtype,
            int version,
            String format,
            List<JsonValue> samples,
            Map<String, List<JsonValue>> values) {

        boolean isSameType(Event other) {
            return type.equals(other.type) && subtype.equals(other.subtype);
        }

        Event as(int other) {
            return new Event(type, subtype, other, format, samples, values);
        }

        Event with(Map<String, List<JsonValue>> other) {
            return new Event(type, subtype, version, format, samples, other);
        }

        List<JsonValue> values(String path) {
            return values.getOrDefault(path, List.of());
        }

        String name() {
            return (type.equals(ANY_TYPE) ? "any type" : "'" + type + "'")
                    + (subtype.isEmpty() ? "" : " (" + subtype + ")");
        }
    }

    /**
     * One published event type.
     *
     * @param aggregateId the id's name in the payload, or else that of its member
     * @param idMember the name of the Java member that holds the id, which the file does not record
     */
    record Published(
            String channel,
            String aggregate,
            String aggregateId,
            String idMember,
            Event event,
            Encryption encryption) {}

    /**
     * How the events of a class are encrypted.
     *
     * @param contentType that of the protector
     * @param coverage {@link #ALL}, or the number of encrypted samples if it depends on an event's values
     * @param profiles the coverage in each profile in which it differs, by a name such as {@code %prod}
     * @param headers the properties that are readable in headers
     */
    record Encryption(String contentType, int coverage, Map<String, Integer> profiles, List<String> headers) {

        static final int ALL = Integer.MAX_VALUE;

        /** Also stands for every event of a file of release 9 or earlier, which does not record encryption. */
        static final Encryption NONE = new Encryption("", 0, Map.of(), List.of());

        int coverageIn(String profile) {
            return profiles.getOrDefault(profile, coverage);
        }
    }

    /** The channel is empty for an {@code @Idempotent} method that the outbox does not call. */
    record Consumer(String name, String channel, List<Event> reads) {

        boolean isSame(Consumer other) {
            return name.equals(other.name) && channel.equals(other.channel);
        }

        String description() {
            return "consumer '" + name + "'" + (channel.isEmpty() ? "" : " of the channel '" + channel + "'");
        }
    }
}
