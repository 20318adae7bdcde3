package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BinaryOperator;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.eeoutbox.lab.Johnzon;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications whose default JSON-B and JSON-P providers are Apache Johnzon's, with and without Yasson behind them. */
@NullMarked
@Tag("smoke")
class JohnzonTest {

    private static final Logger LOG = Logger.getLogger("org.eeoutbox.capture");
    private static final String UUID = "123e4567-e89b-12d3-a456-426614174000";

    private static Application withYasson;
    private static Application alone;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void deploy(@TempDir Path classes) throws Exception {
        compileClassesWithJohnzonsAnnotations(classes);
        withYasson = Application.without("none", classes);
        alone = Application.without("(yasson|parsson)-.*", classes);
    }

    @AfterAll
    static void undeploy() throws IOException {
        withYasson.loader().close();
        alone.loader().close();
    }

    @BeforeEach
    void listen() {
        LOG.setFilter(line -> !line.getMessage().startsWith("OUTBOX-108")
                || !warnings.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void stopListening() {
        LOG.setFilter(null);
    }

    @Test
    void writingStopsAtTheLimit() {
        assertThatThrownBy(() -> alone.fire("HugeBean")).hasMessageMatching("Too large: \\d{5,6}");
        assertThatThrownBy(() -> withYasson.fire("HugeBean")).hasMessageMatching("Too large: \\d{5,6}");
        assertThatThrownBy(() -> withYasson.fire("HugeRecord")).hasMessageMatching("Too large: \\d{5,6}");
    }

    @Test
    void aDatePatternWithNamesNeedsALocale() throws Exception {
        withYasson.fire("FixedDates");
        assertThat(warnings).isEmpty();

        assertThatThrownBy(() -> withYasson.fire("NamedMonth"))
                .hasMessageContainingAll("NamedMonth.day", "@JsonbDateFormat", "locale = ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Placed     | {"orderId":"123e4567-e89b-12d3-a456-426614174000","total":19.99}
            Keyed      | {"items":{"123e4567-e89b-12d3-a456-426614174000":"tea"}}
            Renamed    | {"article":"tea"}
            WithGetter | {"getItem":"tea","item":"tea"}
            Counted    | {"count":1,"serial":99999999999999999999}
            WithTree   | {"tree":{"a":"b"}}
            Basket     | {"total":19.99,"lines":[{"item":"tea","total":19.99}]}
            Converted  | {"total":19.99,"item":{"item":"tea","total":19.99}}
            """)
    void yassonWritesAndReadsWhatJohnzonWouldLose(String name, String payload) throws Exception {
        assertThat(withYasson.fire(name)).isEqualTo(payload);
        assertThat(withYasson.read(name, payload))
                .isEqualTo(JohnzonEvents.named(name).toString());
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WithNode", "WithObjectNode"})
    void aJsonNodeKeepsItsContent(String name) throws Exception {
        for (Application each : List.of(withYasson, alone)) {
            assertThat(each.fire(name)).isEqualTo("{\"node\":{\"total\":42}}");
            assertThat(each.read(name, "{\"node\":{\"total\":[7]}}")).isEqualTo("{\"total\":[7]}");
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WithNodeInMap", "WithUntypedNode"})
    void aJsonNodeThatJohnzonWouldLoseNeedsYasson(String name) throws Exception {
        assertThat(withYasson.fire(name)).contains("{\"node\":{\"total\":42}}");
        alone.fire(name);
        assertThat(warnings).anySatisfy(line -> assertThat(line).contains(name, "outbox-jackson"));
    }

    @Test
    void aRecordThatOnlyTheValueShowsIsWrittenToo() throws Exception {
        assertThat(withYasson.fire("Untyped")).contains("\"line\":{\"item\":\"tea\",\"total\":19.99}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Placed", "Renamed", "WithGetter", "Basket", "Untyped", "Converted"})
    void withoutYassonSuchAnEventIsRefusedEachTime(String name) {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> alone.fire(name))
                    .hasMessageContainingAll("JohnzonEvents$" + name, "Johnzon,", "org.eclipse:yasson");
        }
    }

    @Test
    void theDeploymentWarnsOfThatRefusal() {
        assertThatThrownBy(() -> alone.fire("Basket")).hasMessageContaining("cannot be fired");

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("JohnzonEvents$Line", "org.eclipse:yasson")
                .doesNotContain("getter");
    }

    /** Johnzon writes a BigDecimal as a string, and Yasson as a number. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Bean            | {"total":"19.99"}              | total 19.99
            WithNamedGetter | {"total":"19.99"}              | WithNamedGetter[total=19.99]
            Empty           | {}                             | Empty[]
            Flattened       | {"total":"19.99","line":"tea"} | total 19.99
            Coded           | {"total":"19.99","code":"x"}   | total 19.99
            OwnUuids        | {"id":{"high":1314564453825188563,"low":-6605018797301088256}} | id 123e4567-e89b-12d3-a456-426614174000
            Hiding          | {"total":"19.99"}              | total 19.99
            """)
    void aClassThatJohnzonWritesWholeKeepsItsBytes(String name, String payload, String read) throws Exception {
        for (Application application : List.of(withYasson, alone)) {
            assertThat(application.fire(name)).isEqualTo(payload);
            assertThat(application.read(name, payload)).isEqualTo(read);
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Line    | {"item":"tea","total":"19.99"} | Line[item=tea, total=19.99]
            Line    | {"item":"tea","total":19.99}   | Line[item=tea, total=19.99]
            Spoken  | {"language":"de-DE"}           | Spoken[language=de_DE]
            Foreign | {"article":"tea"}              | item tea
            """)
    void aConsumerStillReadsWhatJohnzonReads(String name, String payload, String read) throws Exception {
        assertThat(withYasson.read(name, payload)).isEqualTo(read);
        assertThat(alone.read(name, payload)).isEqualTo(read);
    }

    /** Johnzon writes the two halves where java.util is open to it, as on WildFly. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                '"' + UUID + '"',
                "{\"leastSignificantBits\":-6605018797301088256,\"mostSignificantBits\":1314564453825188563}"
            })
    void aUuidIsReadInEitherForm(String id) throws Exception {
        for (Application application : List.of(withYasson, alone)) {
            assertThat(application.read("Identified", "{\"id\":" + id + ",\"related\":[" + id + "]}"))
                    .isEqualTo("id " + UUID + " [" + UUID + "]");
        }
    }

    @Test
    void johnzonAloneReadsTheQuickstartsEvent() throws Exception {
        assertThat(alone.read("Placed", withYasson.fire("Placed")))
                .isEqualTo("Placed[orderId=" + UUID + ", total=19.99]");
    }

    @Test
    void withoutYassonARecordThatJohnzonCannotReadFailsWithTheDependencyToAdd() {
        assertThatThrownBy(() -> alone.read("Renamed", "{\"article\":\"secret\"}"))
                .hasMessageContainingAll("Renamed", "org.eclipse:yasson")
                .hasMessageNotContaining("secret");
    }

    @Test
    void yassonWritesAValueOnWhichJohnzonFails() throws Exception {
        assertThat(withYasson.fire("Identified")).isEqualTo("{\"id\":\"" + UUID + "\",\"related\":[]}");
        assertThat(warnings).isEmpty();
    }

    @Test
    void theFieldsThatAVisibilityAnnotationShowsArrive() throws Exception {
        for (Application application : List.of(withYasson, alone)) {
            assertThat(application.fire("ByFields")).isEqualTo("{\"item\":\"tea\"}");
            assertThat(application.read("ByFields", "{\"item\":\"tea\"}")).isEqualTo("item tea");
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HidingBasket", "HidingInside"})
    void yassonNeverPublishesWhatJohnzonsAnnotationHides(String name) {
        assertThatThrownBy(() -> withYasson.fire(name))
                .hasMessageContainingAll("Johnzon's annotations", "@JsonbTransient");
    }

    @Test
    void aValueThatDoesNotFitStillFailsTheDelivery() {
        assertThatThrownBy(() -> withYasson.read("Counted", "{\"count\":1.5,\"serial\":99999999999999999999}"))
                .hasMessageContainingAll("'count'", "does not fit");
    }

    /** Johnzon must stay off this module's class path, or it would be the provider of every test. */
    private static void compileClassesWithJohnzonsAnnotations(Path classes) throws IOException {
        Path source = Files.writeString(classes.resolve("Annotated.java"), """
                package org.eeoutbox.jpa.capture;

                import org.apache.johnzon.mapper.*;

                public class Annotated {
                    public static class Hiding extends JohnzonEvents.Bean {
                        @JohnzonIgnore public String secret = java.util.UUID.randomUUID().toString();
                    }

                    public static class HidingBasket extends JohnzonEvents.Basket {
                        @JohnzonIgnore public String secret = "secret";
                    }

                    public static class HidingInside extends JohnzonEvents.Basket {
                        public Object part = new Hiding();
                    }

                    public static class Foreign {
                        @JohnzonProperty("article") public String item;
                        public JohnzonEvents.Line line;

                        public String toString() {
                            return "item " + item;
                        }
                    }
                }
                """);
        String classPath = classPath().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                classes.toString(),
                                source.toString()))
                .isZero();
    }

    private static Stream<Path> classPath() throws IOException {
        String own = System.getProperty("java.class.path");
        return Stream.concat(
                Johnzon.jars().stream(),
                Stream.of(own.split(File.pathSeparator)).map(Path::of));
    }

    /** Shares nothing of the test's class path but the agent of {@code bin/mutate}, which then reaches these applications. */
    private static final class MutateAgentOnly extends ClassLoader {

        MutateAgentOnly() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("eeoutbox.mutate.") ? getSystemClassLoader().loadClass(name) : super.findClass(name);
        }
    }

    private record Application(URLClassLoader loader, BinaryOperator<String> outbox) {

        @SuppressWarnings("unchecked")
        static Application without(String jars, Path classes) throws Exception {
            List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
            for (Path entry : classPath().toList()) {
                if (!entry.getFileName().toString().matches(jars)) {
                    urls.add(entry.toUri().toURL());
                }
            }
            URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), new MutateAgentOnly());
            Class<?> type = loader.loadClass(JohnzonApplication.class.getName());
            return new Application(loader, (BinaryOperator<String>)
                    in(loader, () -> type.getConstructor().newInstance()));
        }

        String fire(String name) throws Exception {
            return read(name, "");
        }

        String read(String name, String payload) throws Exception {
            return in(loader, () -> outbox.apply(name, payload));
        }

        private static <T> T in(ClassLoader loader, Callable<T> work) throws Exception {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(loader);
            try {
                return work.call();
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        }
    }
}
