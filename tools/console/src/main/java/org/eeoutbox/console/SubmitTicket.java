package org.eeoutbox.console;

import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Proves that the browser itself has sent a POST, and with a session.
 *
 * <p>A login may save a POST that came without a session, and present the browser's first GET afterwards as that POST, even with
 * its headers. So the console runs no POST at once, but redirects it with 307 to an address with a ticket. A browser repeats its own
 * method there: a real POST runs, and one that the login has restored becomes the GET of its form.
 *
 * <p>The ticket needs a cookie that its first use deletes, so the reload of a result takes the same way. No node stores anything.
 */
@NullMarked
record SubmitTicket(String id) {

    private static final String PARAMETER = "ticket=";

    static SubmitTicket issue(Exchange exchange) {
        SubmitTicket ticket = new SubmitTicket(UUID.randomUUID().toString());
        exchange.setCookie(ticket.cookieName() + "=1");
        return ticket;
    }

    static Optional<SubmitTicket> in(PageAddress address) {
        return address.inPath().stream()
                .filter(parameter -> parameter.matches(PARAMETER + "[0-9a-f-]{36}"))
                .map(parameter -> new SubmitTicket(parameter.substring(PARAMETER.length())))
                .findFirst();
    }

    String parameter() {
        return PARAMETER + id;
    }

    /** Deletes the cookie, and returns whether the request had it. */
    boolean redeem(Exchange exchange) {
        exchange.setCookie(cookieName() + "=; Max-Age=0");
        return Stream.ofNullable(exchange.request.getCookies())
                .flatMap(Arrays::stream)
                .anyMatch(cookie -> cookie.getName().equals(cookieName()));
    }

    /** Each ticket has its own cookie, since a second click or tab may submit meanwhile. */
    private String cookieName() {
        return "outbox-ticket-" + id;
    }
}
