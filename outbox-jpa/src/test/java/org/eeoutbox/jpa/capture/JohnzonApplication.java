package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.eeoutbox.internal.payload.WriteLimit;
import org.jspecify.annotations.NullMarked;

/** Runs in a class loader of {@link JohnzonTest}, so it is called through an interface of the JDK. */
@NullMarked
public final class JohnzonApplication implements BinaryOperator<String> {

    private final JsonbPayloadSerializer serializer = new JsonbPayloadSerializer();

    /** Reads a payload as the named class. Without a payload, it deploys the class in strict mode and fires its event. */
    @Override
    public String apply(String name, String payload) {
        try {
            return payload.isEmpty() ? fire(JohnzonEvents.named(name)) : read(payload, JohnzonEvents.type(name));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(name, e);
        }
    }

    private String read(String payload, Class<?> type) {
        String checked = PayloadCheck.check(payload, type, serializer.shapeOf(type), PayloadOrigin.UNKNOWN);
        return serializer.deserialize(checked.getBytes(UTF_8), type).toString();
    }

    private String fire(Object event) {
        Protection protection = new Protection(serializer, Optional.empty(), true);
        protection.check(event.getClass());
        protection.writtenParts(new SmallRyeConfigBuilder().build()).checkClass(event.getClass());
        byte[] payload = WriteLimit.during(
                100_000,
                () -> protection.serializerOf(event).serialize(event),
                beginning -> new IllegalArgumentException("Too large: " + beginning.length()));
        protection.written(event, protection.classesOf(event));
        return new String(payload, UTF_8);
    }
}
