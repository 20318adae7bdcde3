package extras;

import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Stream;

@WebServlet("/extras/*")
public class Extras extends HttpServlet {
    record Checked(String id) {}

    @ApplicationScoped
    public static class Checkout extends Parcels.Recorder {
        @Inject
        Event<Object> events;

        void check(String id) {
            record("checkout", String.valueOf(id), 0);
            events.fire(new Checked(id));
        }

        /** An event without an aggregate's id is rejected. */
        void send(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Checked checked) {
            events.fire(new Parcels.Sent(checked.id(), 1));
        }
    }

    @Inject
    Event<Object> events;

    @Inject
    Checkout checkout;

    @Inject
    News news;

    @Inject
    Threads threads;

    @Inject
    Reviews reviews;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = request.getParameter("id");
        switch (request.getPathInfo()) {
            case "/news" -> news.send(id);
            case "/checkout" -> inTransaction(() -> checkout.check(id));
            case "/remind" -> inTransaction(() -> events.fire(new Parcels.Reminder(id, Instant.now().plusSeconds(2))));
            case "/send" -> inTransaction(() -> {
                for (String each : id.split(",")) {
                    events.fire(new Parcels.Sent(each, Integer.parseInt(request.getParameter("number"))));
                }
            });
            case "/staged" -> fire(id, Threads.Staged::new);
            case "/unawaited" -> fire(id, Threads.Unawaited::new);
            case "/no-inbox" -> fire(id, Threads.NoInbox::new);
            case "/unis" -> fire(id, Unis.Job::new);
            case "/endless" -> fire(id, Unis.Endless::new);
            case "/finals" -> fire(id, Finals.Closed::new);
            case "/produce" -> threads.produce(id);
            case "/submit" -> submit(id, response);
            default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    private void submit(String id, HttpServletResponse response) throws IOException {
        try {
            reviews.submit(id);
        } catch (Exception e) {
            e.printStackTrace(response.getWriter());
        }
    }

    private void fire(String ids, Function<String, Object> event) {
        inTransaction(() -> Stream.of(ids.split(",")).map(event).forEach(events::fire));
    }

    private static void inTransaction(Runnable work) {
        QuarkusTransaction.requiringNew().run(work);
    }
}
