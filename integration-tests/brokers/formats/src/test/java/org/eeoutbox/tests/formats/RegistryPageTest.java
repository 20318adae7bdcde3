package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serializer;
import org.eeoutbox.avro.AvroFormat;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.relay.consumer.ConsumingChannel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import shop.avro.OrderPlaced;

/** Runs the registry samples of docs/topics/formats.md, with only the registry's address replaced. */
class RegistryPageTest {

    @AutoClose
    private final StandInRegistry registry = new StandInRegistry();

    @BeforeEach
    void start() throws IOException {
        registry.start();
    }

    @Test
    @SuppressWarnings("unchecked") // The page names a serializer for Avro.
    void whatThePagesSerializerWritesItsDeserializerReads() throws Exception {
        Map<String, String> outgoing = attributes("mp.messaging.outgoing.orders.");
        OrderPlaced order = Shop.order("1", "spring");
        AvroFormat avro = new AvroFormat();

        try (var serializer = (Serializer<Object>) Class.forName(outgoing.get("value.serializer"))
                        .asSubclass(Serializer.class)
                        .getConstructor()
                        .newInstance();
                var consumer = new ConsumingChannel(attributes("mp.messaging.incoming.orders."))) {
            serializer.configure(outgoing, false);
            byte[] record = serializer.serialize("events", avro.toKafkaValue(avro.serialize(order), null));

            assertThat(consumer.receive(record, OrderPlaced.class)).isEqualTo(order);
        }
    }

    @Test
    void thePagesDependenciesAreThoseOfThisModule() throws IOException {
        String root = Files.readString(Path.of("../../../pom.xml"));
        String pom = Pattern.compile("\\$\\{((?:apicurio|netty)\\.version)}")
                .matcher(Files.readString(Path.of("pom.xml")))
                .replaceAll(property -> root.split("</?" + property.group(1) + ">", -1)[1])
                .replaceAll("<!--.*-->", "");

        assertThat(blocks("xml")).isNotEmpty().allSatisfy(xml -> assertThat(pom).containsIgnoringWhitespaces(xml));
    }

    private Map<String, String> attributes(String prefix) throws IOException {
        return String.join("", blocks("properties"))
                .replace("http://localhost:8081/apis/registry/v3", registry.url())
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static List<String> blocks(String language) {
        return Markdown.page("docs/topics/formats.md").code(language);
    }
}
