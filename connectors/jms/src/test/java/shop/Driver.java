package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.sql.DataSource;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;

/** Runs the tests' commands, {@code /command/argument/...}, and responds with lines of text. */
@WebServlet("/*")
@SuppressWarnings("serial")
public class Driver extends HttpServlet {
    private static final String COLUMNS =
            "channel, shard, position, id, aggregatetype, aggregateid, type, schema_version,"
                    + " sequence, previous_sequence, content_type, headers, payload, occurred_at";

    private static final Intent INTENT = Intent.because("test");

    @Inject
    Outbox outbox;

    @Inject
    InboxCounts inbox;

    @PersistenceContext
    EntityManager em;

    @Resource
    UserTransaction transaction;

    @Resource(lookup = "java:comp/DefaultJMSConnectionFactory")
    ConnectionFactory factory;

    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource database;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            for (Object line : run(request.getPathInfo().substring(1).split("/", -1))) {
                response.getOutputStream().write((line + "\n").getBytes(UTF_8));
            }
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    private List<?> run(String[] words) throws Exception {
        return switch (words[0]) {
            case "append" ->
                inTransaction(() -> append(words[1], words[2], Integer.parseInt(words[3]), Integer.parseInt(words[4])));
            case "large" ->
                inTransaction(() -> outbox.append(OutboxMessage.about(words[2], "large")
                        .channel(words[1])
                        .type("step")
                        .payload(new byte[Integer.parseInt(words[3])])
                        .build()));
            case "resend" -> resend(words[1]);
            case "replay" ->
                List.of(operations()
                        .replay(
                                EventCriteria.in(EventState.PUBLISHED)
                                        .channel(words[1])
                                        .between(Instant.EPOCH, Instant.now()),
                                INTENT,
                                progress -> {}));
            case "published", "quarantine" ->
                em.createNativeQuery("SELECT aggregateid FROM outbox_" + words[0] + " WHERE channel = ?1")
                        .setParameter(1, words[1])
                        .getResultList();
            case "effects" ->
                em.createQuery("SELECT e.detail FROM Effect e WHERE e.consumer = ?1 ORDER BY e.nanos")
                        .setParameter(1, words[1])
                        .getResultList();
            case "duplicates" -> List.of(inbox.count(words[1], InboxCounts.Kind.REPEAT));
            case "browse" -> browse(InitialContext.doLookup("jms/" + words[1]));
            default -> throw new IllegalArgumentException(words[0]);
        };
    }

    private List<?> inTransaction(Runnable work) throws Exception {
        transaction.begin();
        work.run();
        transaction.commit();
        return List.of();
    }

    private void append(String channel, String aggregateType, int aggregates, int steps) {
        for (int i = 0; i < aggregates * steps; i++) {
            outbox.append(OutboxMessage.about(aggregateType, aggregateType + i % aggregates)
                    .channel(channel)
                    .type("step")
                    .header("x-region", "Zürich 漢")
                    .header("in", "a keyword")
                    .json("{\"number\":" + (i / aggregates + 1) + "}")
                    .build());
        }
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(database, new Schema(database, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("test");
    }

    /** Publishes the channel's history again, with one event repaired, in batches that also hold five new events. */
    private List<?> resend(String channel) throws Exception {
        OutboxOperations operations = operations();
        Object first = em.createNativeQuery(
                        "SELECT CAST(MIN(id) AS varchar(36)) FROM outbox_published WHERE channel = ?1")
                .setParameter(1, channel)
                .getSingleResult();
        operations.pause(channel, INTENT);
        inTransaction(() -> unsettle(channel));
        inTransaction(() -> append(channel, "new", 5, 1));
        operations.repair(UUID.fromString(first.toString()), Repair.payload("[\"repaired\"]".getBytes(UTF_8)), INTENT);
        return List.of(operations.resume(channel, INTENT));
    }

    /** Leaves the tables as a relay does that dies between ack and settlement. */
    private void unsettle(String channel) {
        for (String statement : List.of("INSERT INTO outbox_event (" + COLUMNS + ") SELECT " + COLUMNS, "DELETE")) {
            em.createNativeQuery(statement + " FROM outbox_published WHERE channel = ?1")
                    .setParameter(1, channel)
                    .executeUpdate();
        }
    }

    private List<String> browse(Queue queue) throws JMSException {
        List<String> lines = new ArrayList<>();
        try (JMSContext context = factory.createContext()) {
            Enumeration<?> messages = context.createBrowser(queue).getEnumeration();
            while (messages.hasMoreElements()) {
                Message message = (Message) messages.nextElement();
                lines.add(String.join(
                        " ",
                        message.getStringProperty("JMSXGroupID"),
                        message.getStringProperty("ce_sequence"),
                        message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT ? "persistent" : "volatile",
                        message.getStringProperty("x_HYPHEN_region"),
                        new String(message.getBody(byte[].class), UTF_8)));
            }
        }
        return lines;
    }
}
