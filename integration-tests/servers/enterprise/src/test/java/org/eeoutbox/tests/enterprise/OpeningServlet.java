package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.transaction.Transactional;

/** Fires without any EJB. */
@WebServlet("/open")
public class OpeningServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    transient Event<Opened> opened;

    @Override
    @Transactional
    public void service(ServletRequest request, ServletResponse response) {
        opened.fire(new Opened("opening"));
    }
}
