package org.eeoutbox.console;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.Nullable;

/** One request, its caller and its response. */
final class Exchange {

    final HttpServletRequest request;
    final HttpServletResponse response;
    private @Nullable PrintWriter out;

    Exchange(HttpServletRequest request, HttpServletResponse response) {
        this.request = request;
        this.response = response;
    }

    Optional<String> user() {
        return Optional.ofNullable(request.getUserPrincipal()).map(Principal::getName);
    }

    boolean isOperator() {
        return user().isPresent() && request.isUserInRole(OutboxOperations.ROLE);
    }

    boolean mayRead() {
        return isOperator() || (user().isPresent() && request.isUserInRole(OutboxInspection.VIEWER_ROLE));
    }

    void requireOperator() {
        if (!isOperator()) {
            throw new HttpError(403, "This needs the role " + OutboxOperations.ROLE + ".");
        }
    }

    void allow(String... methods) {
        if (!List.of(methods).contains(request.getMethod())) {
            response.setHeader("Allow", String.join(", ", methods));
            throw new HttpError(405, "Use " + String.join(" or ", methods) + ".");
        }
    }

    /** Takes the cookie's name and value, and any further attributes. */
    void setCookie(String cookie) {
        response.addHeader(
                "Set-Cookie", cookie + "; Path=/; HttpOnly; SameSite=Lax" + (request.isSecure() ? "; Secure" : ""));
    }

    void redirect(int status, String location) {
        response.setHeader("Location", location);
        write(status, "text/html", "");
    }

    boolean hasStarted() {
        return out != null;
    }

    /**
     * Sends text at once; the first call decides status and type. A client that disconnects causes no exception, so a
     * bulk operation runs to its end.
     */
    void write(int status, String contentType, String text) {
        if (out == null) {
            response.setStatus(status);
            response.setContentType(contentType + ";charset=UTF-8");
            response.setHeader("X-Accel-Buffering", "no");
            try {
                out = response.getWriter();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        out.write(text);
        out.flush();
    }
}
