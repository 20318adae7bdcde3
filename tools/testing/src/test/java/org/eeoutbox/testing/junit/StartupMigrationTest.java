package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that runs Flyway for PostgreSQL when it starts. */
@NullMarked
@Tag("smoke")
class StartupMigrationTest {

    @ParameterizedTest
    @ValueSource(classes = {InSingleton.class, OnStartup.class, OnInitialized.class})
    void theErrorNamesTheBeanToExclude(Class<?> migration) {
        Deployment shop = Deployment.of(getClass()).change(List.of(Shop.class, migration), List.of());
        try (Container container = new Container()) {
            assertThatThrownBy(() -> container.start(shop, Map.of()))
                    .hasMessageContaining("@OutboxTest(exclude = " + migration.getSimpleName() + ".class)")
                    .hasStackTraceContaining("org.flywaydb.core");
        }
    }

    @Nested
    @OutboxTest(
            beans = {Shop.class, InSingleton.class, Greeting.class},
            exclude = InSingleton.class)
    class AfterFollowingThatAdvice {
        @Inject
        Shop.Orders orders;

        @Inject
        Shop.Billing billing;

        @Test
        void theTablesExistAndOtherStartupCodeRuns(TestOutbox outbox) {
            orders.place("ann", "tea");
            outbox.relay();

            assertThat(billing.billed()).containsExactly("welcome", "tea");
        }
    }

    abstract static class Migration {
        @Resource
        DataSource source;

        void migrate() {
            Flyway.configure()
                    .dataSource(source)
                    .locations("classpath:META-INF/outbox/ddl/postgresql")
                    .sqlMigrationPrefix("v")
                    .table("flyway_outbox_history")
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    .load()
                    .migrate();
        }
    }

    @Singleton
    @Startup
    @TransactionManagement(TransactionManagementType.BEAN)
    public static class InSingleton extends Migration {
        @PostConstruct
        void start() {
            migrate();
        }
    }

    @ApplicationScoped
    public static class OnStartup extends Migration {
        void start(@Observes jakarta.enterprise.event.Startup event) {
            migrate();
        }
    }

    @ApplicationScoped
    public static class OnInitialized extends Migration {
        void start(@Observes @Initialized(ApplicationScoped.class) Object event) {
            migrate();
        }
    }

    @ApplicationScoped
    public static class Greeting {
        void start(@Observes jakarta.enterprise.event.Startup event, Shop.Orders orders) {
            orders.place("ann", "welcome");
        }
    }
}
