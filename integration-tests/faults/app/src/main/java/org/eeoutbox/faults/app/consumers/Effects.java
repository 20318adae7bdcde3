package org.eeoutbox.faults.app.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.UUID;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.faults.app.Posting;

/** The work that all consumers do: call the harness's downstream service, then insert a row. */
@ApplicationScoped
public class Effects {

    private final int port = Integer.getInteger("faults.downstream.port", 0);

    @PersistenceContext
    EntityManager em;

    @Resource
    TransactionSynchronizationRegistry registry;

    /**
     * Inserts the row even if the call is about to fail, so that a missing rollback shows.
     *
     * @return how the call has to end, unless this method throws
     */
    public String apply(String consumer, Posting.Line entry, EventMetadata event) {
        String request = String.join(
                " ", consumer, entry.account, entry.key, event.type(), Boolean.toString("repaired".equals(entry.text)));
        String ending = ask(request);
        insert(consumer, entry, ending);
        String rejection = "The downstream service has rejected " + entry.key;
        return switch (ending) {
            case "throw" -> throw new IllegalStateException(rejection);
            case "permanent" -> throw new PermanentFailureException(rejection);
            case "retry-after" -> throw new RetryAfterException(rejection, Duration.ofMillis(150));
            case "hang" -> hang(request);
            default -> ending;
        };
    }

    /** Polls the downstream service while that answers "hang". An interrupt is swallowed, so only the outbox can fail the call. */
    private String hang(String request) {
        long begun = System.nanoTime();
        try {
            while (ask(request).equals("hang")) {
                Thread.sleep(1_000);
            }
        } catch (InterruptedException e) {
            return ask("interrupted " + Duration.ofNanos(System.nanoTime() - begun));
        }
        throw new IllegalStateException("The downstream service has ended a hanging call");
    }

    /** Inserts the row alone. */
    public void insert(String consumer, Posting.Line entry, String ending) {
        em.createNativeQuery("INSERT INTO consumer_effect (consumer, account, event_key, ending, transaction_id)"
                        + " VALUES (?, ?, ?, ?, ?)")
                .setParameter(1, consumer)
                .setParameter(2, entry.account)
                .setParameter(3, entry.key)
                .setParameter(4, ending)
                .setParameter(5, transactionId())
                .executeUpdate();
    }

    /** MariaDB and MySQL do not tell an unprivileged user their own id of the transaction. */
    private Object transactionId() {
        if (registry.getResource(Effects.class) == null) {
            registry.putResource(Effects.class, UUID.randomUUID().toString());
        }
        return registry.getResource(Effects.class);
    }

    /** Has no timeout and ignores interrupts, like a careless client. */
    private String ask(String request) {
        // On Payara and JDK 25, InetAddress.getLoopbackAddress() is that of IPv6.
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.shutdownOutput();
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (response.isEmpty()) {
                throw new IOException("The downstream service has closed the connection");
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
