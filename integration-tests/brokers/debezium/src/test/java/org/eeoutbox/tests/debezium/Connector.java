package org.eeoutbox.tests.debezium;

import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.debezium.engine.format.ChangeEventFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.eeoutbox.lab.Postgres;

/**
 * Debezium's connector as the documentation configures it, in an engine of its own instead of Kafka Connect. Records go
 * through the configured converters, as they would on their way to Kafka.
 */
final class Connector implements AutoCloseable {

    /** What a consumer would get from Kafka. */
    record Received(String topic, String key, byte[] value, Map<String, String> headers) {}

    private final Properties properties = new Properties();
    private final Converter keys;
    private final Converter values;
    private final HeaderConverter headers = headerConverter();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private ExecutorService thread;
    private DebeziumEngine<RecordChangeEvent<SourceRecord>> engine;

    /** Not started yet; keeps its offsets in a file, whatever happens to the engine. */
    Connector(Postgres postgres, Path offsets) {
        properties.putAll(Manual.connector(postgres));
        keys = converter("key.converter", true);
        values = converter("value.converter", false);
        properties.putAll(Map.of(
                "offset.storage", "org.apache.kafka.connect.storage.FileOffsetBackingStore",
                "offset.storage.file.filename", offsets.toString(),
                "offset.flush.interval.ms", "200"));
        properties.putAll(Map.of("heartbeat.interval.ms", "200", "poll.interval.ms", "20"));
    }

    String property(String name) {
        return properties.getProperty(name);
    }

    void start() {
        thread = Executors.newSingleThreadExecutor();
        engine = DebeziumEngine.create(ChangeEventFormat.of(Connect.class))
                .using(properties)
                .notifying(event -> receive(event.record()))
                .build();
        thread.execute(engine);
    }

    private void receive(SourceRecord event) {
        if (event.topic().startsWith("__debezium-heartbeat")) {
            return;
        }
        Map<String, String> texts = new TreeMap<>();
        for (Header header : event.headers()) {
            byte[] value = headers.fromConnectHeader(event.topic(), header.key(), header.schema(), header.value());
            texts.put(header.key(), value == null ? null : new String(value, StandardCharsets.UTF_8));
        }
        received.add(new Received(
                event.topic(),
                new String(keys.fromConnectData(event.topic(), event.keySchema(), event.key()), StandardCharsets.UTF_8),
                values.fromConnectData(event.topic(), event.valueSchema(), event.value()),
                texts));
    }

    /** In the order in which they came, duplicates included. */
    List<Received> received() {
        return received;
    }

    @Override
    public void close() throws IOException {
        if (engine != null) {
            engine.close();
            thread.shutdown();
            engine = null;
        }
    }

    private Converter converter(String name, boolean isKey) {
        Converter converter = create(Converter.class, property(name));
        Map<String, String> settings = new TreeMap<>();
        properties.stringPropertyNames().stream()
                .filter(key -> key.startsWith(name + "."))
                .forEach(key -> settings.put(key.substring(name.length() + 1), property(key)));
        converter.configure(settings, isKey);
        return converter;
    }

    /** Kafka Connect's default. */
    private static HeaderConverter headerConverter() {
        HeaderConverter converter = new org.apache.kafka.connect.storage.SimpleHeaderConverter();
        converter.configure(Map.of());
        return converter;
    }

    private static <T> T create(Class<T> type, String name) {
        try {
            return type.cast(Class.forName(name).getDeclaredConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
