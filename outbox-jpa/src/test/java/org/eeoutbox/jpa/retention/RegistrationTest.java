package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RegistrationTest {

    /** Renews twice through a data source that throws, and returns the log. */
    private static List<String> logOf(SQLException failure) {
        JdbcDataSource tables = new JdbcDataSource();
        tables.setURL("jdbc:h2:mem:registration;DB_CLOSE_DELAY=-1");
        DataSource failing = (DataSource) Proxy.newProxyInstance(
                RegistrationTest.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, args) -> {
                    throw failure;
                });
        Duration day = Duration.ofDays(1);
        Registration registration = new Registration(
                new Application("shop", Set.of("orders"), new RetentionPeriods(day, day, day), List.of(), "", true),
                Optional.of(failing),
                new Schema(tables, Schema.Mode.CREATE, TableNames.DEFAULT));
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.retention");
        logger.setFilter(entry -> !lines.add(entry.getMessage()));
        try {
            registration.renew();
            registration.renew();
        } finally {
            logger.setFilter(null);
        }
        return lines;
    }

    @Test
    void anOutageIsLoggedWithoutAnSqlStateOrAWarningOfOtherApplications() {
        assertThat(logOf(new SQLTransientConnectionException("No connection")))
                .containsExactly("OUTBOX-125 Cannot record this application's retention settings: No connection."
                        + " They will be recorded when the database is available again.");
    }

    @Test
    void anotherApplicationThatKeepsRowsLongerIsReportedUnlessTheyAreCounters() {
        Duration day = Duration.ofDays(1);

        assertThat(reportBeside(new RetentionPeriods(day, day, day))).isEmpty();
        assertThat(reportBeside(new RetentionPeriods(day.multipliedBy(2), day, day)))
                .singleElement()
                .asString()
                .contains("OUTBOX-123");
    }

    private static List<String> reportBeside(RetentionPeriods others) {
        Duration day = Duration.ofDays(1);
        var other = new Application("blue", Set.of("orders"), others, List.of(), "", true);
        var periods = new RetentionPeriods(day, day, day, Optional.of(day));
        var own = new Application("green", Set.of("orders"), periods, List.of(), "", true);
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.retention");
        logger.setFilter(entry -> !lines.add(entry.getMessage()));
        try {
            new Registration(
                            own,
                            Optional.empty(),
                            new Schema(new JdbcDataSource(), Schema.Mode.CREATE, TableNames.DEFAULT))
                    .report(new RetentionRules(other.rules(Instant.EPOCH), Instant.EPOCH));
        } finally {
            logger.setFilter(null);
        }
        return lines;
    }

    @Test
    void aMissingPrivilegeIsLoggedWithItsRiskAndItsFix() {
        assertThat(logOf(new SQLException("Permission denied", "42501")))
                .singleElement()
                .asString()
                .contains("(SQLState 42501): Permission denied.", "may remove its rows early", "outbox_application");
    }
}
