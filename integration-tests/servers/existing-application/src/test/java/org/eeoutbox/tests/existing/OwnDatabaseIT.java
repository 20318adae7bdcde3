package org.eeoutbox.tests.existing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestDatabase;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;

/** Runs the shop's tests on PostgreSQL, on the tables of its own Flyway. */
@OutboxTest(database = OwnDatabaseIT.Server.class)
class OwnDatabaseIT {
    /** The kit would prefer Hibernate, which is on the class path. */
    static final String ECLIPSELINK = "jakarta.persistence.provider=org.eclipse.persistence.jpa.PersistenceProvider";

    @PersistenceContext
    EntityManager em;

    @AfterEach
    void theProviderAndTheTableAreTheIntendedOnes(TestInfo test) {
        boolean onHibernate = test.getTestClass().orElseThrow().getName().endsWith("OnHibernate");
        assertThat(em.getDelegate() instanceof Session).isEqualTo(onHibernate);
        assertThat(em.createNativeQuery("SELECT CAST(pg_typeof(iban) AS text) FROM invoice")
                        .getSingleResult())
                .isEqualTo("text");
    }

    @Nested
    @OutboxTest(config = ECLIPSELINK)
    class OrderOnEclipseLink extends TestKitIT {}

    @Nested
    @OutboxTest(config = ECLIPSELINK)
    class ConsumerOnEclipseLink extends ConsumerAloneIT {}

    @Nested
    @OutboxTest
    class OrderOnHibernate extends TestKitIT {}

    @Nested
    @OutboxTest
    class ConsumerOnHibernate extends ConsumerAloneIT {}

    static final class Server implements TestDatabase, AutoCloseable {
        private final Postgres postgres = Postgres.startNonDurable();

        @Override
        public String jdbcUrl() {
            return postgres.jdbcUrl();
        }

        @Override
        public String user() {
            return postgres.user();
        }

        @Override
        public void close() {
            postgres.close();
        }
    }
}
