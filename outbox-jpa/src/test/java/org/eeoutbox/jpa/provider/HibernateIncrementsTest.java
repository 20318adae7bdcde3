package org.eeoutbox.jpa.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.hibernate.Session;
import org.hibernate.StaleStateException;
import org.hibernate.jpa.HibernatePersistenceProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With JDBC batching, a forced increment must still have reached the database before capture locks a counter. */
@NullMarked
@Tag("smoke")
class HibernateIncrementsTest {

    @Entity(name = "Ticket")
    public static class Ticket {
        @Id
        public long id;

        @Version
        public int version;
    }

    private static EntityManagerFactory unit;

    private EntityManager em;

    @BeforeAll
    static void start() {
        unit = new HibernatePersistenceProvider()
                .createEntityManagerFactory(
                        "versioned", Map.of("jakarta.persistence.jdbc.url", "jdbc:h2:mem:" + UUID.randomUUID()));
    }

    @AfterAll
    static void stop() {
        unit.close();
    }

    @BeforeEach
    void begin() {
        em = unit.createEntityManager();
        em.getTransaction().begin();
        execute("INSERT INTO ticket (id, version) VALUES (1, 0), (2, 0)");
    }

    @AfterEach
    void rollBack() {
        em.getTransaction().rollback();
        em.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"OPTIMISTIC_FORCE_INCREMENT", "WRITE", "PESSIMISTIC_FORCE_INCREMENT"})
    void theIncrementsHaveBeenExecuted(LockModeType lock) {
        em.find(Ticket.class, 1L, lock);
        em.lock(em.find(Ticket.class, 2L), lock);

        flushAndTakeLocks();

        assertThat(versions()).containsExactly("1", "1");
    }

    @Test
    void aVersionConflictIsThrownAtOnce() {
        em.find(Ticket.class, 1L, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
        execute("UPDATE ticket SET version = 7");

        assertThatThrownBy(this::flushAndTakeLocks).isInstanceOf(StaleStateException.class);
    }

    private void flushAndTakeLocks() {
        em.flush();
        JpaProvider.of(em).takePendingLocks();
    }

    /** Uses the connection, since a query of Hibernate's might execute the batch. */
    private List<String> versions() {
        return em.unwrap(Session.class)
                .doReturningWork(connection -> Sql.verbatim(connection).strings("SELECT version FROM ticket"));
    }

    private void execute(String statement) {
        em.unwrap(Session.class).doWork(connection -> Sql.verbatim(connection).execute(statement));
    }
}
