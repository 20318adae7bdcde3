package org.eeoutbox.jpa.capture;

import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes one event, and derives its {@link FieldsHeader} from the payload before that is encrypted. */
@NullMarked
final class DescribedPayload implements PayloadSerializer {
    private final InspectedSerializer serializer;
    private final Set<Class<?>> classes;
    private final @Nullable PayloadProtector protector;
    private Optional<String> header = Optional.empty();

    /** The classes are those of the event's values. Without a protector, the payload is in clear text. */
    DescribedPayload(InspectedSerializer serializer, Set<Class<?>> classes, @Nullable PayloadProtector protector) {
        this.serializer = serializer;
        this.classes = classes;
        this.protector = protector;
    }

    PayloadSerializer serializer() {
        return serializer;
    }

    @Override
    public String contentType() {
        return protector == null ? serializer.contentType() : protector.contentType();
    }

    @Override
    public byte @Nullable [] serialize(Object event) {
        byte[] clear = serializer.serialize(event);
        if (clear == null) {
            return null;
        }
        Optional<UnaryOperator<byte[]>> cipher =
                Optional.ofNullable(protector).map(found -> bytes -> Protection.protect(found, bytes));
        Class<?> type = event.getClass();
        header = JsonText.ifUtf8(clear)
                .flatMap(json -> FieldsHeader.of(json, type, serializer.shapeOf(type), classes))
                .flatMap(fields -> fields.text(cipher));
        return cipher.map(each -> each.apply(clear)).orElse(clear);
    }

    void addHeaderTo(OutboxMessage.Builder message) {
        header.ifPresent(value -> message.header(FieldsHeader.NAME, value));
    }
}
