package org.eeoutbox.simulation.host;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.transaction.Synchronization;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/** One database with its pool and persistence unit, which its applications share. Thread-safe. */
public final class Database implements AutoCloseable {

    private final AgroalDataSource pool;
    private final DataSource source;
    private final EntityManagerFactory unit;

    Database(String url) throws SQLException {
        this(url, UnaryOperator.identity());
    }

    /** The wrapper gets the pool of a database on a server. */
    public Database(String url, UnaryOperator<DataSource> wrapper) throws SQLException {
        pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(settings -> settings.maxSize(60)
                        .acquisitionTimeout(Duration.ofSeconds(60))
                        // MySQL closes a connection on which an outage has kept the relay from resetting its idle
                        // timeout.
                        .connectionValidator(ConnectionValidator.defaultValidator())
                        .idleValidationTimeout(Duration.ofSeconds(1))
                        .exceptionSorter(
                                failure -> String.valueOf(failure.getSQLState()).startsWith("08"))
                        .transactionIntegration(new NarayanaTransactionIntegration(Jta.MANAGER, Jta.REGISTRY))
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
        source = Link.guard(url.startsWith("jdbc:h2:") ? new H2Statements().cache(pool) : wrapper.apply(pool));
        unit = Persistence.createEntityManagerFactory(
                "simulation",
                Map.of(
                        "jakarta.persistence.transactionType", "JTA",
                        "jakarta.persistence.jtaDataSource", source,
                        "jakarta.persistence.validation.mode", "NONE",
                        "eclipselink.session-name", UUID.randomUUID().toString(),
                        "eclipselink.target-server", Jta.Controller.class.getName(),
                        "eclipselink.weaving", "false",
                        "eclipselink.deploy-on-startup", "true",
                        "eclipselink.logging.level", "OFF"));
    }

    /** Its connections take part in JTA transactions, and fail while the thread's {@link Link} is cut. */
    public DataSource source() {
        return source;
    }

    /** A transaction-scoped persistence context. */
    EntityManager entityManager() {
        return Proxies.of(
                EntityManager.class,
                (method, arguments) -> Proxies.forward(
                        Jta.isOpen() ? ofTransaction() : unit.createEntityManager(), method, arguments));
    }

    private EntityManager ofTransaction() {
        if (Jta.REGISTRY.getResource(this) instanceof EntityManager known) {
            return known;
        }
        EntityManager created = unit.createEntityManager();
        Jta.REGISTRY.putResource(this, created);
        if (!Jta.REGISTRY.getRollbackOnly()) {
            Jta.REGISTRY.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                    created.close();
                }
            });
        }
        return created;
    }

    @Override
    public void close() {
        unit.close();
        pool.close();
    }
}
