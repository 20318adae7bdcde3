package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.RetriableCommitFailedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client's outermost exception often says only that a handshake or a commit has failed. */
class LoggedCausesTest {
    private final ScriptedMember member = new ScriptedMember("auto.offset.reset=earliest");
    private final Logger logger = Logger.getLogger("org.eeoutbox.kafka");
    private final List<String> lines = new ArrayList<>();
    private final Exception handshake =
            new SslAuthenticationException("SSL handshake failed", new CertificateException("It has expired."));

    @BeforeEach
    void recordLog() {
        logger.setFilter(line -> lines.add(line.getMessage()));
    }

    @AfterEach
    void restoreLog() {
        logger.setFilter(null);
    }

    @Test
    void aFailedClientIsLoggedWithItsRootCause() {
        String status = member.state.failed(handshake).cause();

        assertThat(lines).singleElement().asString().contains("OUTBOX-521", "handshake failed", "It has expired.");
        assertThat(status).as("what health endpoints show").doesNotContain("It has expired.");
    }

    @Test
    void aFailedSurveyIsLoggedWithItsRootCause() {
        member.pass(15);
        member.apply(Survey.failed(member.now, handshake));
        member.state.report(true, member.commits);

        assertThat(lines).singleElement().asString().contains("OUTBOX-521", "It has expired.");
    }

    @Test
    void aFailedLastCommitIsLoggedWithItsRootCause() {
        member.first().ack(member.first().add(40, Optional.empty(), 1));
        member.commitFailure = new RetriableCommitFailedException(new NotCoordinatorException("It has moved."));
        member.commits.commitLast(member.partitions.all());

        assertThat(lines).anySatisfy(line -> assertThat(line).contains("OUTBOX-525", "It has moved."));
    }

    @Test
    void aCauseThatQuotesTheLoginIsNotLogged() {
        var malformed = new IllegalArgumentException("Value not specified for key 'hunter2' in JAAS config");
        var _ = member.state.failed(new KafkaException("Failed to construct kafka consumer", malformed));

        assertThat(lines).singleElement().asString().contains("OUTBOX-521").doesNotContain("hunter2");
    }
}
