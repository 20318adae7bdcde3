package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.capture.WriterContract.labels;
import static org.eeoutbox.jpa.capture.WriterContract.message;
import static org.eeoutbox.jpa.capture.WriterContract.publish;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.jpa.MySqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Schema.Mode;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Connections whose character set is narrower than the tables' utf8mb4. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MySqlEncodingIT {

    private static final String LATIN_1 = "characterEncoding=ISO-8859-1";
    private static final Set<String> CHANNELS = Set.of("orders");

    private final MySqlServer server = MySqlServer.start();
    private final OutboxStore relay = new JdbcOutboxStore(server.dataSource(), schema(server.dataSource()), 1, true);

    @BeforeAll
    void createTables() {
        relay.open(CHANNELS);
    }

    @AfterAll
    void drop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        LATIN_1 + ", latin1",
        "characterEncoding=Cp1251, cp1251",
        "characterSetResults=ISO-8859-1, latin1",
        "connectionCollation=utf8mb3_general_ci, utf8mb3"
    })
    void theStartNamesANarrowCharacterSetOfTheRelaysOwnDataSource(String parameter, String charset) {
        Schema schema = schema(server.dataSource());
        schema.requireShards(CHANNELS, 1, with(parameter));

        assertThat(schema.advice().orElse("")).contains("relay's connections", charset, "utf8mb4", "characterEncoding");
    }

    @Test
    void utf8NeedsNoAdvice() {
        assertThat(schema(server.dataSource()).advice()).isEmpty();
        assertThat(schema(with("characterEncoding=UTF-8")).advice()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anOrderedEventWhoseIdWouldChangeFailsWithTheEncoding(Provider provider) {
        try (JpaApplication application = new JpaApplication(provider, with(LATIN_1), Map.of(), Mode.VALIDATE)) {
            assertThatThrownBy(() -> application.commit(event("Иван"), event("Олег")))
                    .hasStackTraceContaining(OutboxCaptureException.class.getName())
                    .hasStackTraceContaining("latin1");
        }
        assertThat(relay.pending(CHANNELS)).isEmpty();
    }

    @Test
    void soDoesOneWhoseIdWouldBecomeThatOfAnotherEvent() throws SQLException {
        DataSource source = with(LATIN_1);
        try (Connection connection = source.getConnection()) {
            assertThatThrownBy(() -> WriterContract.write(connection, schema(source), message("Ян"), message("??")))
                    .isInstanceOf(OutboxCaptureException.class)
                    .hasMessageContainingAll("'orders'", "latin1", "characterEncoding")
                    .hasMessageNotContaining("Ян");
        }
    }

    @ParameterizedTest
    @CsvSource({LATIN_1 + ", Jürgen", "connectionCollation=utf8mb3_general_ci, Пётр"})
    void anIdThatTheCharacterSetHasIsPublished(String parameter, String id) throws SQLException {
        DataSource source = with(parameter);
        try (Connection connection = source.getConnection()) {
            WriterContract.write(connection, schema(source), message(id), message(id));
        }

        assertThat(labels(publish(relay))).containsExactly(id + ":1", id + ":2");
    }

    @Test
    void anErrorsTextKeepsTheCharactersThatTheConnectionLacksAsCodePoints() throws SQLException {
        DataSource source = with(LATIN_1);
        try (Connection connection = source.getConnection()) {
            Sql sql = schema(source).context().on(connection);

            assertThat(Texts.storable(sql, "ü Я 💶?", 100)).isEqualTo("ü <U+042F> <U+1F4B6>?");
        }
    }

    private DataSource with(String parameter) {
        MysqlDataSource source = (MysqlDataSource) server.owner(Duration.ZERO);
        source.setUrl(source.getUrl() + "&" + parameter);
        return source;
    }

    private static Schema schema(DataSource source) {
        return new Schema(source, Mode.CREATE, TableNames.DEFAULT);
    }

    private static PendingEvent event(String aggregate) {
        return PendingEvent.of(message(aggregate).build(), "orders", 1, TraceContext.NONE);
    }
}
