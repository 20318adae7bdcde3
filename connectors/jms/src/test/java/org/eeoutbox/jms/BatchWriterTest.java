package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BatchWriterTest {
    private static final int MESSAGES = 200;
    private static final String LOG_FULL = "CWSIS1573E: The file store's log file is full.";
    private static String refusal = "";
    private static int commits;
    private static int refusedCommits;

    private final List<JmsFailure> nacks = new ArrayList<>();
    private String firstPayload = "{}";

    /** A provider that accepts every send, and refuses the first commits. */
    public static final class RefusingProvider implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) stub(Context.class);
        }

        private static Object stub(Class<?> type) {
            return Proxy.newProxyInstance(
                    RefusingProvider.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                        if (method.getName().equals("commit") && ++commits <= refusedCommits) {
                            JMSException failure = new JMSException("CWSIA0053E: The commit has failed.");
                            failure.setLinkedException(new Exception(refusal));
                            throw failure;
                        }
                        if (method.getName().equals("lookup")) {
                            return stub(ConnectionFactory.class);
                        }
                        return method.getReturnType().isInterface() ? stub(method.getReturnType()) : null;
                    });
        }
    }

    @BeforeEach
    void refuseEveryCommit() {
        refusedCommits = Integer.MAX_VALUE;
    }

    @Test
    void aFullStoreFailsOneCommitAndIsAnOutageOfEveryDestination() {
        write("CWSIS1574E: The file store's permanent store file is full.");

        assertThat(commits).isOne();
        assertThat(nacks).hasSize(MESSAGES).allSatisfy(nack -> {
            assertThat(nack.trouble()).isEqualTo(Trouble.CHANNEL);
            assertThat(nack).hasMessageContaining("CWSIS1574E");
            assertThat(FailureSummary.of(nack).text()).isEqualTo("BrokerFullException");
        });
    }

    @Test
    void aFullLogIsAnOutageIfOneSmallMessageDoesNotFit() {
        write(LOG_FULL);

        assertThat(nacks).hasSize(MESSAGES).allSatisfy(nack -> {
            assertThat(nack.trouble()).isEqualTo(Trouble.CHANNEL);
            assertThat(FailureSummary.of(nack).text()).isEqualTo("BrokerFullException");
        });
        assertThat(commits).as("the batch, and its first message").isEqualTo(2);
    }

    @Test
    void messagesThatFitTheLogOnlySinglyArePublished() {
        refusedCommits = 1;
        write(LOG_FULL);

        assertThat(nacks).isEmpty();
        assertThat(commits).isEqualTo(1 + MESSAGES);
    }

    @Test
    void aMessageThatMayBeLargerThanTheLogDoesNotStopTheOthers() {
        refusedCommits = 2;
        firstPayload = '"' + "x".repeat(11 << 20) + '"';
        write(LOG_FULL);

        assertThat(nacks).extracting(JmsFailure::trouble).containsExactly(Trouble.UNKNOWN);
        assertThat(commits).isEqualTo(1 + MESSAGES);
    }

    /** A smaller transaction may fit, and another queue may have room. */
    @Test
    void afterAnyOtherFailedCommitEachMessageIsTriedAlone() {
        for (String reason : List.of("no code", "[B4120]: queue full")) {
            write(reason);

            assertThat(commits).isEqualTo(1 + MESSAGES);
        }
    }

    private void write(String reason) {
        refusal = reason;
        commits = 0;
        Map<String, String> attributes = Map.of("initial-context-factory", RefusingProvider.class.getName());
        var settings = new JmsSettings("orders", name -> Optional.ofNullable(attributes.get(name)), name -> name);
        new BatchWriter(settings, List.of(), () -> 0)
                .write(IntStream.range(0, MESSAGES).mapToObj(this::send).toList());
    }

    private JmsSend send(int number) {
        OutboxMessage content = OutboxMessage.about("order", "" + number)
                .type("placed")
                .json(number == 0 ? firstPayload : "{}")
                .build();
        var event = new OutgoingEvent("queue" + number % 2, Map.of(), content, null);
        Message<?> message = Message.of(event).withNack(failure -> {
            nacks.add((JmsFailure) failure);
            return CompletableFuture.completedFuture(null);
        });
        return new JmsSend(message, event, 1);
    }
}
