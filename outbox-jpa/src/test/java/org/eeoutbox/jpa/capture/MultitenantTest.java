package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.capture.GenerationContract.event;
import static org.eeoutbox.jpa.capture.GenerationContract.message;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.persistence.annotations.Multitenant;
import org.eclipse.persistence.annotations.MultitenantType;
import org.eclipse.persistence.jpa.PersistenceProvider;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Capture in an EclipseLink unit with multitenant entities. The mapping is adapted while no tenant is set, as at startup. */
@Tag("smoke")
class MultitenantTest {

    @Entity(name = "Invoice")
    @Multitenant
    public static class Invoice {
        @Id
        public long id = 1;
    }

    @Entity(name = "Receipt")
    @Multitenant(MultitenantType.TABLE_PER_TENANT)
    public static class Receipt {
        @Id
        public long id = 2;
    }

    private static final String TENANT = "eclipselink.tenant-id";

    private final JdbcDataSource source = new JdbcDataSource();
    private Schema schema;
    private JpaApplication application;

    @BeforeEach
    void start() throws SQLException {
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        execute("CREATE TABLE invoice (id bigint, tenant_id varchar(31))");
        execute("CREATE TABLE receipt_acme (id bigint)");
        EntityManagerFactory unit = new PersistenceProvider()
                .createEntityManagerFactory(
                        "multitenant",
                        Map.of(
                                "jakarta.persistence.nonJtaDataSource",
                                source,
                                "eclipselink.session-name",
                                UUID.randomUUID().toString()));
        schema = new Schema(source, Schema.Mode.CREATE, TableNames.DEFAULT);
        application = new JpaApplication(unit, schema, EntityCapture.Mode.ENTITY);
    }

    @AfterEach
    void stop() throws SQLException {
        application.close();
        execute("SHUTDOWN");
    }

    @Test
    void anEventIsPersistedWithTheTenantsEntities() throws SQLException {
        application.transaction(em -> {
            em.setProperty(TENANT, "acme");
            em.persist(new Invoice());
            em.persist(new Receipt());
            application.capture(em, event(message("42")));
        });

        assertThat(application.persisted()).isOne();
        assertThat(strings("SELECT aggregateid FROM outbox_event")).containsExactly("42");
        assertThat(strings("SELECT tenant_id FROM invoice")).containsExactly("acme");
        assertThat(strings("SELECT id FROM receipt_acme")).containsExactly("2");
    }

    @Test
    void anEventNeedsNoTenant() throws SQLException {
        application.commit(event(message("42")));

        assertThat(strings("SELECT aggregateid FROM outbox_event")).containsExactly("42");
    }

    @Test
    void eventsThatTheProvidersFlushFiresAreWritten() throws SQLException {
        application.transaction(em -> new EventWriter(TransactionSql.late(em), schema)
                .write(List.of(event(message("42")), event(message("43")))));

        assertThat(strings("SELECT aggregateid FROM outbox_event ORDER BY position"))
                .containsExactly("42", "43");
    }

    @Test
    void theApplicationsOwnNativeQueriesAreStillRejected() {
        application.commit(event(message("42")));

        assertThatThrownBy(() -> application.transaction(
                        em -> em.createNativeQuery("SELECT id FROM invoice").getResultList()))
                .hasStackTraceContaining("EclipseLink-6175");
    }

    private void execute(String statement) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }

    private List<String> strings(String query) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }
}
