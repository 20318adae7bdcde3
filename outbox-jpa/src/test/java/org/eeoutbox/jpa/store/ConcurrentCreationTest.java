package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.schema.Scripts;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class ConcurrentCreationTest {

    @Test
    void aNodeWaitsForAnotherThatIsCreatingTheTables() throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:concurrent-creation");
        try (Connection connection = database.getConnection();
                Statement other = connection.createStatement()) {
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            List<String> statements = IntStream.rangeClosed(1, scripts.latest())
                    .boxed()
                    .flatMap(version -> scripts.statements(version).stream())
                    .toList();
            for (String statement : statements.subList(0, 3)) {
                other.execute(statement);
            }

            FutureTask<Dialect> start =
                    new FutureTask<>(new Schema(database, Schema.Mode.CREATE, TableNames.DEFAULT)::dialect);
            Thread node = new Thread(start);
            node.start();
            await().until(() -> start.isDone() || node.getState() == Thread.State.TIMED_WAITING);
            for (String statement : statements.subList(3, statements.size())) {
                other.execute(statement);
            }

            assertThat(start.get().name()).isEqualTo("h2");
        }
    }
}
