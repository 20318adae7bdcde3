package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.compiler.specific.SpecificCompiler;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class FormatsGuideTest {
    /** RegistryPageTest runs the rest of the page. */
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/formats.md", "", "## Schema registries");

    private static final String KEYS = "2026a:" + Tutorial.KEY;

    @TempDir
    Path folder;

    private Project shop(String... schemas) throws IOException {
        Project project = new Project()
                .without("OrderPlaced", "Invoice", "Billing")
                .properties(PAGE.properties("shop.avro.OrderPlaced"))
                .properties("outbox.payload.keys=" + KEYS)
                .java("import shop.avro.*;\n@ApplicationScoped public class Orders { %s }", PAGE.java("newBuilder"));
        for (String text : schemas) {
            Schema schema = new Schema.Parser().parse(text);
            new SpecificCompiler(schema).compileToDestination(null, folder.toFile());
            project.java(Files.readString(folder.resolve(schema.getFullName().replace('.', '/') + ".java")));
        }
        return project;
    }

    @Test
    void generatedClassesArePublishedEncryptedAndConsumed() throws Exception {
        Project project = shop(PAGE.block("json", "\"OrderPlaced\""), PAGE.block("json", "CardSaved"));
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", "42");
            shop.fire(shop.create("shop.avro.CardSaved", "alice", "4111"));
            shop.outbox().relay();

            shop.assertPrinted("Billing order 42");
            assertThat(shop.outbox().published())
                    .extracting(OutboxMessage::type, OutboxMessage::aggregateId)
                    .containsExactly(tuple("order.placed", "42"), tuple("card.saved", "alice"));
            assertThat(shop.outbox().published()).allSatisfy(message -> {
                assertThat(message.contentType()).isEqualTo("application/vnd.eeoutbox.aes-gcm");
                assertThat(message.headers()).containsEntry("outbox_content_type", "application/avro");
            });
        }
    }

    @Test
    void aPayloadIsRepairedThroughFilesAndAnOlderOneGetsANewFieldsDefault() throws Exception {
        String before = PAGE.block("json", "\"OrderPlaced\"");
        Project project = shop(before.replace("\"fields\": [", "\"fields\": [" + PAGE.block("json", "currency") + ","))
                .properties("outbox.attempts.max=1")
                .edit("Orders", "System.out.println(", """
                        if (event.getOrderId().toString().equals("wrong")) throw new IllegalStateException();
                        System.out.println(event.getCurrency() + " " +""");
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", "wrong");
            assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            String id = shop.quarantined();
            write(
                    new GenericRecordBuilder(new Schema.Parser().parse(before))
                            .set("orderId", "42")
                            .build(),
                    "fixed.avro");

            // The page asks for --decrypt if the event is encrypted.
            String commands = PAGE.block("sh", "--payload-file")
                    .replace("show ID", "show ID --decrypt")
                    .replace(" ID ", " " + id + " ")
                    .replaceAll("\\w+\\.avro", "\"" + folder + "/$0\"");
            shop.outboxctl(commands, Map.of("OUTBOX_PAYLOAD_KEYS", KEYS));
            shop.outboxctl("outboxctl republish " + id + " --reason repaired");
            shop.outbox().relay();

            assertThat(read("event.avro").get("orderId")).hasToString("wrong");
            shop.assertPrinted("EUR Billing order 42");
        }
    }

    private void write(GenericRecord record, String file) throws IOException {
        try (DataFileWriter<GenericRecord> writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
            writer.create(record.getSchema(), folder.resolve(file).toFile()).append(record);
        }
    }

    private GenericRecord read(String file) throws IOException {
        try (DataFileReader<GenericRecord> reader =
                new DataFileReader<>(folder.resolve(file).toFile(), new GenericDatumReader<>())) {
            return reader.next();
        }
    }
}
