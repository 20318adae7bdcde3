package org.eeoutbox.testing.internal;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.agroal.narayana.NarayanaTransactionIntegration;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Replaces the test kit's class of this name, which always uses H2 in memory. */
public final class Database implements AutoCloseable {

    /** The database of the next container. */
    public record Login(String url, String user, String password) {}

    public static Login login;

    private final AgroalDataSource pool;

    Database() throws SQLException {
        pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(settings -> settings.maxSize(20)
                        .transactionIntegration(
                                new NarayanaTransactionIntegration(Transactions.MANAGER, Transactions.REGISTRY))
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl(login.url())
                                .principal(new NamePrincipal(login.user()))
                                .credential(new SimplePassword(login.password())))));
    }

    DataSource source() {
        return pool;
    }

    @Override
    public void close() {
        pool.close();
    }
}
