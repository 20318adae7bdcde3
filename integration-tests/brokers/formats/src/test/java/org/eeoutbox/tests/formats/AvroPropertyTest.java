package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.avro.Schema;
import org.apache.avro.compiler.specific.SpecificCompiler;
import org.apache.avro.generic.GenericRecord;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.avro.AvroFormat;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.tests.formats.AvroField.Leaf;
import org.eeoutbox.tests.formats.AvroField.Shape;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generates consumers' classes with Avro's compiler, and sends them values of changed schemas. What is delivered means what was
 * fired. Everything else is rejected with the field's path and without its value. {@code -Dseed=} chooses other cases.
 */
class AvroPropertyTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int FIELDS = 8;
    private static final int VALUES = 4;

    /** These changes lose nothing, so they must not be rejected. */
    private static final Set<List<Leaf>> WIDENINGS = Set.of(
            List.of(Leaf.INT, Leaf.LONG),
            List.of(Leaf.INT, Leaf.DOUBLE),
            List.of(Leaf.FLOAT, Leaf.DOUBLE),
            List.of(Leaf.STRING, Leaf.BYTES),
            List.of(Leaf.COLOUR, Leaf.MORE_COLOURS));

    private record Consumer(String name, List<AvroField> fields) {}

    private static final List<Consumer> CONSUMERS = new ArrayList<>();
    private static URLClassLoader classes;

    private final Random random = new Random(SEED);
    private final AvroFormat avro = new AvroFormat();
    private final List<String> violations = new ArrayList<>();
    private int rejected;

    /** Together, the classes have every type in every shape. */
    @BeforeAll
    static void generateClasses(@TempDir Path directory) throws IOException {
        List<AvroField> all = new ArrayList<>();
        for (Leaf leaf : Leaf.values()) {
            for (Shape shape : Shape.values()) {
                all.add(new AvroField("f" + (100 + all.size()), leaf, shape));
            }
        }
        Collections.shuffle(all, new Random(SEED));
        for (int i = 0; i < all.size(); i += FIELDS) {
            Consumer consumer = new Consumer("generated.Event" + i, all.subList(i, i + FIELDS));
            SpecificCompiler compiler = new SpecificCompiler(AvroField.record(consumer.name(), consumer.fields()));
            compiler.setEnableDecimalLogicalType(true);
            compiler.compileToDestination(null, directory.toFile());
            CONSUMERS.add(consumer);
        }
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-nowarn",
                "-cp",
                Classpath.jar(Schema.class.getName()).toString()));
        try (Stream<Path> sources = Files.list(directory.resolve("generated"))) {
            sources.forEach(source -> arguments.add(source.toString()));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        classes = new URLClassLoader(new URL[] {directory.toUri().toURL()}, AvroPropertyTest.class.getClassLoader());
    }

    @AfterAll
    static void closeClasses() throws IOException {
        classes.close();
    }

    @ParameterizedTest(name = "registry: {0}")
    @ValueSource(booleans = {false, true})
    void anEventArrivesEqualOrFailsByName(boolean registry) throws Exception {
        try (Route route = Route.avro(registry)) {
            for (Consumer consumer : CONSUMERS) {
                // The unchanged schema comes first, and so gets into any cache.
                check(route, consumer, consumer.fields(), null, true);
                for (AvroField field : consumer.fields()) {
                    for (Leaf leaf : Leaf.values()) {
                        boolean sameEncoding = leaf != field.leaf()
                                && leaf.schema().getType()
                                        == field.leaf().schema().getType();
                        // Each new schema costs three requests.
                        if (!registry || random.nextInt(sameEncoding ? 2 : 40) == 0) {
                            changeType(route, consumer, field, leaf);
                        }
                    }
                }
                changeFields(route, consumer);
            }
        }
        assertThat(violations).as("violations with seed %d", SEED).isEmpty();
        assertThat(rejected).isGreaterThan(50);
    }

    private void changeType(Route route, Consumer consumer, AvroField field, Leaf leaf) throws Exception {
        Shape shape = random.nextInt(4) == 0 ? AvroField.any(List.of(Shape.values()), random) : field.shape();
        AvroField changed = new AvroField(field.name(), leaf, shape);
        if (!isReinterpretation(changed, field)) {
            List<AvroField> fields = new ArrayList<>(consumer.fields());
            fields.set(fields.indexOf(field), changed);
            boolean compatible = (leaf == field.leaf() || WIDENINGS.contains(List.of(leaf, field.leaf())))
                    && (shape == field.shape() || (shape == Shape.PLAIN && field.shape() == Shape.NULLABLE));
            check(route, consumer, fields, field, compatible);
        }
    }

    /** The manual allows two changes that only their author can judge: a logical type on one side, and a renamed record. */
    private static boolean isReinterpretation(AvroField written, AvroField read) {
        Schema before = written.leaf().schema();
        Schema after = read.leaf().schema();
        if (before.getType() != after.getType() || written.leaf() == read.leaf()) {
            return false;
        }
        return before.getType() == Schema.Type.RECORD
                ? !written.shape().hasUnion() && !read.shape().hasUnion()
                : (before.getLogicalType() == null) != (after.getLogicalType() == null);
    }

    private void changeFields(Route route, Consumer consumer) throws Exception {
        List<AvroField> fields = new ArrayList<>(consumer.fields());
        fields.add(new AvroField(
                "added",
                AvroField.any(List.of(Leaf.values()), random),
                AvroField.any(List.of(Shape.values()), random)));
        Collections.shuffle(fields, random);
        check(route, consumer, fields, null, true);

        AvroField removed = AvroField.any(consumer.fields(), random);
        fields.remove(removed);
        check(route, consumer, fields, removed, false);
    }

    private void check(Route route, Consumer consumer, List<AvroField> fields, AvroField changed, boolean compatible)
            throws Exception {
        Schema writer = AvroField.record(consumer.name(), fields);
        Class<?> type = classes.loadClass(consumer.name());
        String change = changed == null
                ? consumer.name()
                : fields.stream()
                                .filter(each -> each.name().equals(changed.name()))
                                .toList() + " as " + changed;
        for (int i = 0; i < VALUES; i++) {
            GenericRecord fired = (GenericRecord) AvroField.value(writer, random);
            try {
                GenericRecord delivered = (GenericRecord) route.deliver(fired, type);
                if (compare(change, fired, delivered)) {
                    // The generated class is fired in turn.
                    compare(change, fired, (GenericRecord) avro.deserialize(avro.serialize(delivered), type));
                }
            } catch (OutboxPayloadException e) {
                rejected++;
                // Of all numbers in a message, only the values have more than three digits.
                if (compatible
                        || !e.getMessage().contains("'" + changed.name())
                        || e.getMessage().matches("(?s).*(secret|\\d{4}).*")) {
                    violations.add(change + " was rejected with: " + e.getMessage());
                }
            }
        }
    }

    private boolean compare(String change, GenericRecord fired, GenericRecord delivered) {
        for (Schema.Field field : delivered.getSchema().getFields()) {
            Schema.Field written = fired.getSchema().getField(field.name());
            Object expected = written == null ? "nothing" : AvroField.fired(fired.get(written.pos()), written.schema());
            Object actual = AvroField.delivered(delivered.get(field.pos()));
            if (!expected.equals(actual)) {
                violations.add(change + ": " + expected + " arrived as " + actual);
                return false;
            }
        }
        return true;
    }
}
