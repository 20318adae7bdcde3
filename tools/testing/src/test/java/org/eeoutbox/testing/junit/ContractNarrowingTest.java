package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two classes write the same sample. Giving one's record to the other's type stands for changing the class. */
@OutboxTest(beans = ContractNarrowingTest.Pets.class, config = "mp.messaging.incoming.pets.connector=smallrye-kafka")
@Tag("smoke")
class ContractNarrowingTest {
    private static final UUID ID = new UUID(0, 1);
    private static final URI PHOTO = URI.create("photos/1");
    private static final LocalDate DAY = LocalDate.of(2020, 1, 2);
    private static final OffsetDateTime TIME = OffsetDateTime.parse("2020-01-02T03:04:05Z");

    public enum Kind {
        CAT,
        DOG
    }

    public enum FewerKinds {
        CAT
    }

    public record WideLine(String kind, List<String> tags) {}

    public record NarrowLine(Kind kind, Set<String> tags) {}

    @ConsumedEvent(type = "pet.wide")
    public record Wide(
            String kind,
            String photo,
            String id,
            String born,
            String grade,
            URI chip,
            OffsetDateTime sold,
            Integer age,
            Boolean tame,
            List<String> kinds,
            List<WideLine> lines,
            Map<String, String> byKind,
            Map<String, String> byNumber,
            Map<Kind, String> byConstant,
            String note) {}

    @ConsumedEvent(type = "pet.narrow")
    public record Narrow(
            Kind kind,
            URI photo,
            UUID id,
            LocalDate born,
            char grade,
            UUID chip,
            Instant sold,
            int age,
            boolean tame,
            List<Kind> kinds,
            Set<NarrowLine> lines,
            Map<Kind, String> byKind,
            Map<Integer, String> byNumber,
            Map<FewerKinds, String> byConstant,
            String note) {}

    @ApplicationScoped
    public static class Pets {
        @Incoming("pets")
        @Idempotent("wide")
        public void on(Wide event) {}

        @Incoming("pets")
        @Idempotent("narrow")
        public void on(Narrow event) {}
    }

    private final Object[] samples = {
        new Wide(
                "CAT",
                PHOTO.toString(),
                ID.toString(),
                DAY.toString(),
                "A",
                URI.create(ID.toString()),
                TIME,
                3,
                true,
                List.of("CAT"),
                List.of(new WideLine("CAT", List.of("small"))),
                Map.of("CAT", "a"),
                Map.of("7", "b"),
                Map.of(Kind.CAT, "c"),
                "calm"),
        new Narrow(
                Kind.CAT,
                PHOTO,
                ID,
                DAY,
                'A',
                ID,
                TIME.toInstant(),
                3,
                true,
                List.of(Kind.CAT),
                Set.of(new NarrowLine(Kind.CAT, Set.of("small"))),
                Map.of(Kind.CAT, "a"),
                Map.of(7, "b"),
                Map.of(FewerKinds.CAT, "c"),
                "calm")
    };

    @Test
    void narrowingFailsAndWideningPasses(TestOutbox outbox, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("outbox-contract.json");
        try (KitLog log = new KitLog()) {
            ContractTest.update(outbox, file, samples);
            outbox.assertContract(file, samples);
            assertThat(log.lines("OUTBOX-")).isEmpty();
        }

        Files.writeString(
                file,
                Files.readString(file)
                        .replace("wide", "former")
                        .replace("narrow", "wide")
                        .replace("former", "narrow"));

        assertThatThrownBy(() -> outbox.assertContract(file, samples))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "consumer 'narrow'",
                        "'kind' could hold any text",
                        "'photo' could hold any text",
                        "'id' could hold any text",
                        "'born' could hold any text",
                        "'grade' could hold any text",
                        "'chip' could hold \"../any\"",
                        "'sold' could hold \"2001-02-03T04:05:06.123456789+01:00\"",
                        "'age' could hold null",
                        "'tame' could hold null",
                        "'kinds[]' could hold any text",
                        "'lines' could hold equal elements",
                        "'lines[].kind' could hold any text",
                        "'lines[].tags' could hold equal elements",
                        "a key of 'byKind' could hold any text",
                        "a key of 'byNumber' could hold any text",
                        "a key of 'byConstant' could be \"DOG\"")
                .hasMessageNotContainingAny("consumer 'wide'", "'note'", "'kinds' ");
    }

    @Test
    void aFileWithoutARevisionIsCheckedToo(TestOutbox outbox, @TempDir Path folder) throws IOException {
        String contract = """
                {"published": [], "groups": {}, "destinations": {}, "consumers": [
                    {"name": "narrow", "channel": "pets", "reads": [{"type": "pet.narrow", "samples": [%s]}]}]}
                """.formatted("""
                {"kind": "CAT", "photo": "photos/1", "grade": "A", "age": 3, "tame": true,
                    "lines": [{"tags": ["small", "small"]}]}""");
        Path file = Files.writeString(folder.resolve("outbox-contract.json"), contract);

        assertThatThrownBy(() -> outbox.assertContract(file, samples))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("'kind' could hold any text", "'lines[].tags' could hold equal elements");
    }
}
