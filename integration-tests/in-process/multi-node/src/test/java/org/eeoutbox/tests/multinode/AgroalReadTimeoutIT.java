package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;

/** Agroal is the pool of Quarkus. */
class AgroalReadTimeoutIT {

    @Test
    void theRelaysTimeoutDoesNotStayInThePool() throws SQLException {
        try (Postgres server = Postgres.builder().fsync(false).start();
                AgroalDataSource pool = poolOfOne(server)) {
            assertThat(SqlRunner.withConnection(TimedSource.forRelay(pool), Connection::getNetworkTimeout))
                    .isEqualTo(30_000);

            assertThat(SqlRunner.withConnection(pool, Connection::getNetworkTimeout))
                    .isZero();
            assertThat(pool.getMetrics().creationCount()).isOne();
        }
    }

    private static AgroalDataSource poolOfOne(Postgres server) throws SQLException {
        String url = server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .metricsEnabled()
                .connectionPoolConfiguration(
                        pool -> pool.maxSize(1).connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
    }
}
