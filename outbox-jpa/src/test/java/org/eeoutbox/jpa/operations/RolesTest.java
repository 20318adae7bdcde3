package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls every method of both beans. A new method needs the operator's role, unless it is added to {@link #OF_VIEWERS}. */
@NullMarked
@Tag("smoke")
class RolesTest {

    private static final Set<String> OF_VIEWERS = Set.of(
            "stores",
            "store",
            "storeOf",
            "find",
            "events",
            "reprocessings",
            "show",
            "stackTrace",
            "parked",
            "overview",
            "quarantineCauses",
            "timeline",
            "aggregate",
            "search",
            "consumers",
            "pausedChannels",
            "pausedConsumers",
            "consumerGaps",
            "consumersByChannel",
            "affectedConsumers",
            "audit");

    private static final Map<Class<?>, Object> ARGUMENTS = Map.ofEntries(
            Map.entry(String.class, "default"),
            Map.entry(UUID.class, new UUID(1, 1)),
            Map.entry(int.class, 1),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(boolean.class, true),
            Map.entry(Optional.class, Optional.empty()),
            Map.entry(Set.class, Set.of("order.placed")),
            Map.entry(Consumer.class, (Consumer<?>) progress -> {}),
            Map.entry(Intent.class, Intent.because("OPS-17")),
            Map.entry(Repair.class, Repair.payload(new byte[1])),
            Map.entry(AggregateKey.class, new AggregateKey("orders", "order", "42")),
            Map.entry(AggregateRef.class, AggregateRef.of("order", "42")),
            Map.entry(
                    EventCriteria.class,
                    EventCriteria.in(EventState.QUARANTINED).between(Instant.MIN, Instant.MAX)));

    private final TenantBeans beans = new TenantBeans();
    private final AtomicInteger statements = new AtomicInteger();

    static Stream<Method> methods() {
        return Stream.of(OutboxOperations.class, OutboxInspection.class).flatMap(type -> Stream.of(type.getMethods()));
    }

    @BeforeEach
    void createTheStore() throws SQLException {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:roles;DB_CLOSE_DELAY=-1");
        new OutboxTables(source).pending(OutboxTables.Event.of("42", 1));
        DataSource watched = BeforeStatement.watching(source, "", statement -> statements.incrementAndGet());
        beans.databases.put(
                "default",
                new OperationsDatabase(watched, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT)));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void aCallerWithoutARoleReachesNoTable(Method method) {
        assertRejected(method, Set.of());
    }

    @ParameterizedTest
    @MethodSource("methods")
    void aViewerMayOnlyRead(Method method) throws ReflectiveOperationException {
        if (!OF_VIEWERS.contains(method.getName())) {
            assertRejected(method, Set.of("viewer"));
            return;
        }
        beans.roles = Set.of("viewer");
        for (Object bean : beansOf(method)) {
            assertThat(method.invoke(bean, arguments(method))).isNotNull();
        }
    }

    private void assertRejected(Method method, Set<String> roles) {
        List<Object> targets = beansOf(method);
        beans.roles = roles;

        for (Object bean : targets) {
            assertThat(catchThrowable(() -> method.invoke(bean, arguments(method))))
                    .hasCauseInstanceOf(OutboxRoleRequiredException.class);
        }
        assertThat(statements).hasValue(0);
    }

    /** The bean itself, and its view of a chosen store. */
    private List<Object> beansOf(Method method) {
        return method.getDeclaringClass() == OutboxOperations.class
                ? List.of(beans.operations, beans.operations.store("default"))
                : List.of(beans.inspection, beans.inspection.store("default"));
    }

    private static Object[] arguments(Method method) {
        return Stream.of(method.getParameterTypes())
                .map(type -> Objects.requireNonNull(ARGUMENTS.get(type), "Add an argument of " + type))
                .toArray();
    }
}
