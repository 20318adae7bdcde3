package org.eeoutbox.jpa.inbox.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.reflect.Reflection.is;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** Reads Kafka's records and headers, and SmallRye's metadata of a record. */
public final class KafkaReader implements HeaderReader {

    public static final String RECORD = "org.apache.kafka.clients.consumer.ConsumerRecord";
    private static final String HEADERS = "org.apache.kafka.common.header.Headers";
    private static final String METADATA = "io.smallrye.reactive.messaging.kafka.api.KafkaMessageMetadata";

    /** The accessors of Kafka's {@code ConsumerRecord}, in the order of its constructor's parameters. */
    private static final String COMPONENTS = "topic partition offset timestamp timestampType serializedKeySize"
            + " serializedValueSize key value headers leaderEpoch";

    @Override
    public boolean reads(Class<?> type) {
        return is(type, RECORD) || is(type, METADATA) || is(type, HEADERS);
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        Class<?> type = carrier.getClass();
        Object headers = is(type, HEADERS) ? carrier : tryCall(carrier, is(type, RECORD) ? "headers" : "getHeaders");
        return tryCall(tryCall(headers, "lastHeader", name), "value");
    }

    @Override
    public List<Connector> connectors() {
        return List.of(
                new Connector("smallrye-kafka", List.of(RECORD), List.of(METADATA, CloudEventReader.METADATA)),
                new Connector("liberty-kafka", List.of(), List.of()));
    }

    @Override
    public Map<String, String> headers(Object carrier) {
        return record(carrier).map(record -> record.metadata().headers()).orElse(Map.of());
    }

    Optional<KafkaRecord> record(Object carrier) {
        return Optional.ofNullable(is(carrier.getClass(), METADATA) ? tryCall(carrier, "getRecord") : carrier)
                .filter(record -> is(record.getClass(), RECORD))
                .map(KafkaRecord::new);
    }

    @Override
    public Optional<StructuredEvent> structured(Object carrier) {
        return record(carrier)
                .map(KafkaRecord::record)
                .flatMap(record -> StructuredEvent.in(
                        EventAttributes.text(contentType(record)),
                        () -> tryCall(record, "value"),
                        name -> header(record, "ce_" + name)));
    }

    /** A copy of the record in binary mode. The original stays intact for the connector's dead-letter queue. */
    public Object toBinary(Object record, StructuredEvent event, Class<?> valueType) {
        try {
            Object headers = Reflection.load("org.apache.kafka.common.header.internals.RecordHeaders", record)
                    .getConstructor(Iterable.class)
                    .newInstance(
                            Arrays.asList((Object[]) requireNonNull(tryCall(tryCall(record, "headers"), "toArray"))));
            headers(record).keySet().stream()
                    .filter(name -> name.equals("content-type") || name.startsWith("ce_"))
                    .forEach(name -> tryCall(headers, "remove", name));
            event.attributes()
                    .forEach((name, value) -> tryCall(
                            headers,
                            "add",
                            name.equals("datacontenttype") ? "content-type" : "ce_" + name,
                            value.getBytes(UTF_8)));

            List<Class<?>> types = new ArrayList<>();
            List<@Nullable Object> values = new ArrayList<>();
            for (String component : COMPONENTS.split(" ", -1)) {
                Method accessor = record.getClass().getMethod(component);
                types.add(accessor.getReturnType());
                values.add(
                        switch (component) {
                            case "value" -> event.data(valueType);
                            case "headers" -> headers;
                            default -> accessor.invoke(record);
                        });
            }
            return record.getClass()
                    .getConstructor(types.toArray(Class<?>[]::new))
                    .newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot copy a ConsumerRecord; kafka-clients 3 or 4 is required.", e);
        }
    }
}
