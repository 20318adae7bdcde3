package org.eeoutbox.bench.contenders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatisticsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT a FROM "outbox_event" e WHERE a = $1 FOR UPDATE SKIP LOCKED | SELECT FROM outbox_event
            WITH m AS (DELETE FROM outbox_event RETURNING a) INSERT INTO outbox_published (a) SELECT a FROM m \
            | DELETE FROM outbox_event, INSERT INTO outbox_published
            COMMIT | COMMIT
            """)
    void aStatementIsNamedAfterWhatItDoes(String query, String kind) {
        assertThat(Statistics.kind(query)).isEqualTo(kind);
    }
}
