package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.transaction.Transactional;
import java.time.Instant;
import org.eeoutbox.OutboxSchedule;

/** Replaces an order's deadlines, in a WAR that has no persistence unit. */
@WebServlet("/deadline")
public class DeadlineServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    transient Event<Deadline> deadlines;

    @Inject
    transient OutboxSchedule schedule;

    @Override
    @Transactional
    public void service(ServletRequest request, ServletResponse response) {
        schedule.cancel(Deadline.class, "unpaid");
        for (String year : request.getParameterValues("year")) {
            deadlines.fire(new Deadline("unpaid", Instant.parse(year + "-01-01T00:00:00Z")));
        }
    }
}
