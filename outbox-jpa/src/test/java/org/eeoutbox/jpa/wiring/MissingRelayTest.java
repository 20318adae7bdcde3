package org.eeoutbox.jpa.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingRelayTest {

    private static final String BINDING = "META-INF/services/org.eeoutbox.spi.broker.BrokerBinding";
    private static final String RELAY = "org/eeoutbox/relay/ejb/RelayExtension.class";

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    record Placed(@AggregateId String id) {}

    @ConsumedEvent(type = "paid")
    record Paid(String id) {}

    interface Consumers {
        @Incoming("orders")
        void local(Placed event);

        @Incoming("in")
        void outboxed(Placed event);

        @Incoming("in")
        void consumed(Paid event);

        @Incoming("in")
        void metadata(String text, EventMetadata metadata);

        @Incoming("in")
        void text(String text);
    }

    @TempDir
    Path directory;

    /** IN stands for the prefix of the incoming channel's keys. A row without a sign gets no warning. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings                                   | consumer | connector | sign
                                                         |          | false |
                                                         |          | true  | the connector outbox-jms-1.jar
            outbox.relay=off                             | local    | true  |
            outbox.relay=external                        | local    | true  |
            outbox.relay=polling                         |          | false | the setting 'outbox.relay'
            mp.messaging.outgoing.orders.connector=any   |          | false | outgoing.orders.connector
            mp.messaging.outgoing.other.connector=any    |          | false |
                                                         | local    | false | Consumers.local
            IN.connector=any                             | outboxed | false | Consumers.outboxed
            IN.connector=any IN.value.deserializer=Own   | outboxed | false |
            IN.connector=any outbox.relay=external       | consumed | false | Consumers.consumed
            IN.connector=any outbox.relay=off            | metadata | false | Consumers.metadata
            IN.connector=any                             | text     | false |
            IN.connector=outbox-kafka                    | text     | false | incoming.in.connector
            outbox.consumer.in.on-failure=park           |          | false | outbox.consumer.in.on-failure
            outbox.consumer.in.batch-size=9 outbox.relay=off |      | false |
            """)
    void whatNeedsTheRelayIsNamed(String settings, String consumer, boolean connector, String sign) throws IOException {
        Optional<String> warning =
                warning(settings, consumer, Set.of("orders"), connector ? new String[] {BINDING} : new String[0]);

        if (sign == null) {
            assertThat(warning).isEmpty();
        } else {
            assertThat(warning.orElse("none"))
                    .contains("OUTBOX-171", sign, "org.eeoutbox:outbox-ejb-relay", "outbox-starter-local");
        }
    }

    @Test
    void aConnectorThatOnlyFeedsTheInboxNeedsNoRelay() throws IOException {
        assertThat(warning("IN.connector=outbox-jms", "text", Set.of(), BINDING))
                .isEmpty();
    }

    @Test
    void anApplicationWithTheRelayIsNotWarned() throws IOException {
        assertThat(warning(null, "local", Set.of("orders"), BINDING, RELAY)).isEmpty();
    }

    private Optional<String> warning(String settings, String consumer, Set<String> channels, String... files)
            throws IOException {
        SmallRyeConfigBuilder config = new SmallRyeConfigBuilder();
        Stream.ofNullable(settings)
                .flatMap(all -> Stream.of(
                        all.replace("IN.", "mp.messaging.incoming.in.").split(" ", -1)))
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> config.withDefaultValue(setting[0], setting[1]));
        MissingRelay check = new MissingRelay();
        Stream.of(Consumers.class.getMethods())
                .filter(method -> method.getName().equals(consumer))
                .forEach(check::note);
        Path jar = directory.resolve("outbox-jms-1.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String file : files) {
                out.putNextEntry(new JarEntry(file));
            }
        }
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            return check.warning(loader, config.build(), channels);
        }
    }
}
