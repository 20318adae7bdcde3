package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Assertions;
import org.junit.platform.commons.support.ReflectionSupport;

/** A project that runs on the test kit. Its classes are compiled during the test, so they are named as text. */
final class Application implements AutoCloseable {
    private final ClassLoader previous = Thread.currentThread().getContextClassLoader();
    private final Container container = new Container();
    private final Output output = new Output();
    private final Masks masks = new Masks();
    private final URLClassLoader loader;
    private final TestOutbox outbox;
    private Node node;

    Application(Path classes, URLClassLoader loader, Class<?>... moreBeans) throws Exception {
        this.loader = loader;
        Deployment libraries = Deployment.of(Application.class).change(List.of(moreBeans), List.of());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            container.start(with(libraries, classesIn(classes)), Map.of());
            outbox = ReflectionSupport.newInstance(TestOutbox.class, container);
        } catch (Exception | Error e) {
            close();
            throw e;
        }
    }

    /** What the kit's own scan would find, which takes longer than the deployment. */
    private static Deployment with(Deployment libraries, List<Class<?>> own) throws NoSuchMethodException {
        Method isBean = Deployment.class.getDeclaredMethod("isAnnotatedBean", Class.class);
        Stream<Class<?>> beans =
                own.stream().filter(type -> (boolean) ReflectionSupport.invokeMethod(isBean, null, type));
        return new Deployment(
                Stream.concat(libraries.classes().stream(), own.stream()).toList(),
                Stream.concat(libraries.beans().stream(), beans).toList());
    }

    private List<Class<?>> classesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .sorted()
                    .<Class<?>>map(file -> type(file.replace(".class", "").replaceAll("[/\\\\]", ".")))
                    .toList();
        }
    }

    TestOutbox outbox() {
        return outbox;
    }

    Instance<Object> beans() {
        return container.beans();
    }

    /** Takes a binary name, which may omit the package {@code shop}. */
    Class<?> type(String name) {
        try {
            return loader.loadClass(Project.qualified(name));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("The project has no class " + name, e);
        }
    }

    Object create(String type, Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = Stream.of(type(type).getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    /** Calls a bean's method, and throws what that throws. */
    Object call(String bean, String method, Object... arguments) {
        List<Method> found = Stream.of(type(bean).getDeclaredMethods())
                .filter(each -> each.getName().equals(method))
                .toList();
        assertThat(found).as("the methods %s.%s", bean, method).hasSize(1);
        return ReflectionSupport.invokeMethod(
                found.get(0), beans().select(type(bean)).get(), arguments);
    }

    /** Commits the events in one transaction. */
    void fire(Object... events) {
        outbox.inTransaction(() -> Stream.of(events).forEach(events()::fire));
    }

    Event<Object> events() {
        return beans().select(BeanManager.class).get().getEvent();
    }

    static String payload(OutboxMessage message) {
        return new String(message.payload().orElseThrow(), UTF_8);
    }

    /** The id of the only quarantined event. */
    String quarantined() throws SQLException {
        assertRows("SELECT COUNT(*) FROM outbox_quarantine", "1");
        return rows("SELECT id FROM outbox_quarantine").get(0);
    }

    /** The id that an operator sees for the only quarantined event. If that is parked, it need not be the row's. */
    String listedId() throws SQLException, ReflectiveOperationException {
        quarantined();
        return outboxctl("outboxctl find").lines().toList().get(1).split(" ", 2)[0];
    }

    /** From now on events are delivered in the background, and this class's assertions wait for their condition. */
    Node startNode() {
        node = new Node(beans());
        return node;
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = container.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Each row's columns, separated by a space. */
    List<String> rows(String query) throws SQLException {
        try (Connection connection = container.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                StringJoiner row = new StringJoiner(" ");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
            return rows;
        }
    }

    void assertRows(String query, String... expected) {
        eventually(() -> assertThat(rows(query)).as(query).containsExactly(expected));
    }

    /** The log and {@code System.out} since the deployment began. */
    List<String> printed() {
        return output.lines();
    }

    void assertPrinted(String block) {
        eventually(() -> masks.assertContains(printed(), block));
    }

    /** Runs a block's {@code $ outboxctl} commands, each until it prints the lines that follow it. */
    void assertSession(String block) {
        assertThat(block).startsWith("$ ");
        for (String step : block.substring(2).split("(?m)^\\$ ", -1)) {
            String[] parts = step.split("\n", 2);
            eventually(() -> masks.assertEquals(outboxctl(parts[0]), parts[1]));
        }
    }

    /** Runs each line, which must succeed, and returns the output. */
    String outboxctl(String commands) throws SQLException, ReflectiveOperationException {
        return outboxctl(commands, Map.of());
    }

    String outboxctl(String commands, Map<String, String> environment)
            throws SQLException, ReflectiveOperationException {
        try (Connection connection = container.dataSource().getConnection()) {
            return new Shell(connection.getMetaData().getURL(), environment).run(masks.withActualIds(commands));
        }
    }

    static ConditionFactory waiting() {
        return await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread();
    }

    void eventually(ThrowingRunnable assertion) {
        if (node != null) {
            waiting().untilAsserted(assertion);
        } else {
            Assertions.assertDoesNotThrow(assertion::run);
        }
    }

    @Override
    public void close() throws IOException {
        try (loader;
                output;
                container) {
            if (node != null) {
                node.stop();
            }
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
