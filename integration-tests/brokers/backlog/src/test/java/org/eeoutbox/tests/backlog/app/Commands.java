package org.eeoutbox.tests.backlog.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.InboxCounts;

/** Runs the tests' commands, {@code /command/argument/...}. */
@WebServlet("/*")
@SuppressWarnings("serial")
public class Commands extends HttpServlet {
    public static final int AGGREGATES = 200;

    @Inject
    Producer producer;

    @Inject
    Incident incident;

    @Inject
    InboxCounts inbox;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String[] words = request.getPathInfo().substring(1).split("/", -1);
        switch (words[0]) {
            case "append" ->
                producer.append(words[1], words[2], Integer.parseInt(words[3]), Integer.parseInt(words[4]));
            case "end-incident" -> incident.end(words[1]);
            case "repeats" -> response.getWriter().print(inbox.count("broker-reader", InboxCounts.Kind.REPEAT));
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    /** Appends one event to each aggregate. */
    @ApplicationScoped
    public static class Producer {
        @Inject
        Outbox outbox;

        @Transactional
        public void append(String channel, String backlog, int number, int padding) {
            for (int aggregate = 0; aggregate < AGGREGATES; aggregate++) {
                outbox.append(OutboxMessage.about("parcel", backlog + "-" + aggregate)
                        .channel(channel)
                        .type("step")
                        .json("{\"backlog\":\"%s\",\"aggregate\":%d,\"number\":%d,\"padding\":\"%s\"}"
                                .formatted(backlog, aggregate, number, "x".repeat(padding)))
                        .build());
            }
        }
    }
}
