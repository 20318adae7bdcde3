package org.eeoutbox.tests.ear;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The one bean of a WAR that has event types of its own. */
@NullMarked
public abstract class Department {

    @Inject
    Event<Object> events;

    @Inject
    Effects effects;

    abstract List<Object> eventsAbout(String id);

    @Transactional
    public void fire(String id) {
        eventsAbout(id).forEach(events::fire);
    }

    @WebServlet("/do/fire")
    public static class Fire extends HttpServlet {

        private static final long serialVersionUID = 1L;

        @Inject
        transient Department department;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            department.fire(request.getParameter("id"));
            response.getWriter().print("done");
        }
    }
}
