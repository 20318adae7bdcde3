package org.eeoutbox.tests.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.TestWar;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The application of {@link ConnectionContract}, and its tables. */
final class StepsWar {

    private StepsWar() {}

    static WebArchive on(String dataSource) throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("DROP TABLE IF EXISTS step_effect, step_scratch, step_unique");
            sql.execute("DROP PROCEDURE IF EXISTS step_commit");
            sql.execute("CREATE TABLE step_effect (name varchar(60))");
            sql.execute("CREATE TABLE step_scratch (id integer)");
            sql.execute("CREATE TABLE step_unique (id integer PRIMARY KEY)");
            sql.execute("INSERT INTO step_unique VALUES (1)");
            sql.execute("CREATE PROCEDURE step_commit() "
                    + (TestDatabase.isPostgreSql() ? "LANGUAGE plpgsql AS 'BEGIN COMMIT; END'" : "COMMIT"));
        }
        TestWar war = new TestWar()
                .dataSource(dataSource)
                .outbox()
                .classes(Steps.class, Work.class, ConnectionContract.class)
                .unit(dataSource)
                .withoutCircuitBreaker(Steps.SINGLE, Steps.BATCHED)
                .config("outbox.schema", "create");
        List<String> channels = List.of(
                Steps.SINGLE,
                Steps.BATCHED,
                Steps.HANGING,
                Steps.HANGING_AND_COMMITTING,
                Steps.SLOW,
                Steps.WITHOUT_INBOX);
        for (String channel : channels) {
            war.config("outbox.consumer." + channel + ".attempts.max", "2")
                    .config("outbox.consumer." + channel + ".attempts.min-delay", "10ms")
                    .config("outbox.channel." + channel + ".on-quarantine", "skip");
        }
        for (String channel : List.of(Steps.BATCHED, Steps.HANGING, Steps.HANGING_AND_COMMITTING, Steps.SLOW)) {
            war.config("outbox.consumer." + channel + ".batch-size", "50")
                    .config("outbox.consumer." + channel + ".slow-after", channel.equals(Steps.BATCHED) ? "1h" : "4s");
        }
        return war.config("outbox.channels", String.join(",", channels)).build();
    }
}
