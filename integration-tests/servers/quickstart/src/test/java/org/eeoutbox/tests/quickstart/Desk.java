package org.eeoutbox.tests.quickstart;

import jakarta.ejb.Stateless;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** An EJB that its first request creates. */
@Stateless
@Path("desk")
public class Desk {
    @GET
    public String state() {
        return "open";
    }
}
