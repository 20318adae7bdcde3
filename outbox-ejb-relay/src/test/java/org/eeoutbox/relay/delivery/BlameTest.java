package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.Test;

class BlameTest {

    @Test
    void whatAConsumerThrowsIsTheEventsFault() {
        assertThat(List.of(
                        new IOException(),
                        new TimeoutException(),
                        new SQLException("duplicate", "23505"),
                        new SQLException("refused", "08001"),
                        new SQLException("could not write to file \"base/pgsql_tmp/pgsql_tmp7.0\"", "53100"),
                        new SQLException("The table '/tmp/#sql1_2' is full", "HY000", 1114),
                        new StackOverflowError()))
                .allSatisfy(failure ->
                        assertThat(new LocalChannel().classify(failure)).contains(Trouble.EVENT));
    }

    @Test
    void onlyTheOutboxesOwnDataSourceExcusesIt() {
        assertThat(new LocalChannel().classify(new IllegalStateException(new OutboxStoreException("down"))))
                .contains(Trouble.CHANNEL);
    }

    @Test
    void aFullDiskIsNotTheEventsFault() {
        assertThat(List.of(
                        new SQLException("could not extend file", "53100"),
                        new SQLException("The table is full", "HY000", 1114)))
                .allSatisfy(failure -> assertThat(new LocalChannel().classify(new IllegalStateException(failure)))
                        .contains(Trouble.CHANNEL));
    }

    @Test
    void connectionFailuresAreRecognised() {
        Throwable emptyPool =
                new IllegalStateException(new SQLException("pool", new jakarta.resource.ResourceException()));

        assertThat(List.of(emptyPool, new SQLException("refused", "08001"))).allMatch(Blame::isConnectionFailure);
        assertThat(Blame.isConnectionFailure(new SQLException("duplicate", "23505")))
                .isFalse();
    }
}
