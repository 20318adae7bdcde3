package org.eeoutbox.testing.internal;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.agroal.narayana.NarayanaTransactionIntegration;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.h2.jdbcx.JdbcDataSource;

/** An empty database, behind a pool that takes part in JTA transactions. */
final class Database implements AutoCloseable {
    private static final int POOL_SIZE = 20;

    /** H2 drops the database when its last connection closes. */
    private final Connection anchor;

    private final AgroalDataSource pool;

    static Database inMemory() throws SQLException {
        // EclipseLink 4 declares identity columns in the syntax of H2 1.x. H2 2.2 caches a result that is read during a
        // commit, and goes on returning it afterwards.
        String url = "jdbc:h2:mem:" + UUID.randomUUID()
                + ";MODE=LEGACY;LOCK_TIMEOUT=30000;NON_KEYWORDS=KEY,VALUE,YEAR,MONTH,DAY;OPTIMIZE_REUSE_RESULTS=FALSE";
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL(url);
        return new Database(h2.getConnection(), url, new Properties());
    }

    Database(Connection anchor, String url, Properties credentials) throws SQLException {
        this.anchor = anchor;
        pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(settings -> settings.maxSize(POOL_SIZE)
                        .acquisitionTimeout(Duration.ofSeconds(30))
                        .transactionIntegration(
                                new NarayanaTransactionIntegration(NarayanaServices.MANAGER, NarayanaServices.REGISTRY))
                        .connectionFactoryConfiguration(factory -> {
                            if (credentials.containsKey("user")) {
                                factory.principal(new NamePrincipal(credentials.getProperty("user")));
                            }
                            if (credentials.containsKey("password")) {
                                factory.credential(new SimplePassword(credentials.getProperty("password")));
                            }
                            return factory.jdbcUrl(url);
                        })));
    }

    DataSource source() {
        return pool;
    }

    void execute(String statement) throws SQLException {
        Sql.verbatim(anchor).execute(statement);
    }

    @Override
    public void close() throws SQLException {
        try (anchor) {
            pool.close();
        }
    }
}
