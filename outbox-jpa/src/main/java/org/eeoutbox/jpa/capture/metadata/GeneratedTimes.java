package org.eeoutbox.jpa.capture.metadata;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.reflect.Reflection.is;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The due times of classes that Avro and Protobuf generate. By name, since neither is a dependency. */
final class GeneratedTimes {

    private static final String TIMESTAMP = "com.google.protobuf.Timestamp";
    private static final String DURATION = "com.google.protobuf.Duration";
    private static final String PROTOBUF = "com.google.protobuf.Message";
    private static final String AVRO = "org.apache.avro.specific.SpecificRecord";

    private GeneratedTimes() {}

    static boolean isProtobufTime(Type type) {
        return type.getTypeName().equals(TIMESTAMP) || type.getTypeName().equals(DURATION);
    }

    /** Whether the schema's optional field is not set. A generated class has no other way to say "at once". */
    static boolean isUnset(Member member, Object event, @Nullable Object value) {
        if (value == null) {
            return is(event.getClass(), AVRO);
        }
        // For an unset field, Protobuf's getter returns the year 1970 or no delay.
        return isProtobufTime(value.getClass())
                && member.getName().startsWith("get")
                && is(event.getClass(), PROTOBUF)
                && Boolean.FALSE.equals(tryCall(event, "has" + member.getName().substring(3)));
    }

    /**
     * Turns Protobuf's types into the JDK's, and returns any other value as it is.
     *
     * @throws DateTimeException or {@link ArithmeticException} if the value is out of range
     */
    static Object toJdk(Object time) {
        if (!isProtobufTime(time.getClass())) {
            return time;
        }
        long seconds = (Long) requireNonNull(tryCall(time, "getSeconds"));
        int nanos = (Integer) requireNonNull(tryCall(time, "getNanos"));
        return time.getClass().getName().equals(TIMESTAMP)
                ? Instant.ofEpochSecond(seconds, nanos)
                : Duration.ofSeconds(seconds, nanos);
    }

    /** The fix for a field of another type, which has to be made in the schema. */
    static Optional<String> advice(Class<?> eventClass) {
        if (is(eventClass, PROTOBUF)) {
            return Optional.of("Use a field of type google.protobuf.Timestamp or google.protobuf.Duration.");
        }
        return is(eventClass, AVRO)
                ? Optional.of(
                        "Use a field with the logical type timestamp-millis, timestamp-micros or timestamp-nanos.")
                : Optional.empty();
    }
}
