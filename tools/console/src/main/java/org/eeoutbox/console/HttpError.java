package org.eeoutbox.console;

import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogLimiter;

/** A failed request, with a message for the caller. */
final class HttpError extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final System.Logger LOGGER = Log.named("org.eeoutbox.console");
    private static final LogLimiter LIMITER = new LogLimiter(System::nanoTime);

    final int status;
    final String detail;

    HttpError(int status, String detail) {
        super(detail);
        this.status = status;
        this.detail = detail;
    }

    static HttpError badRequest(String detail) {
        return new HttpError(400, detail);
    }

    static HttpError noEvent(UUID id) {
        return noEvent(id.toString());
    }

    static HttpError noEvent(String id) {
        return new HttpError(
                404, "There is no event %.100s. It may have been discarded, or its history has expired.".formatted(id));
    }

    /** Classifies a failure, and logs it unless the caller caused it. */
    static HttpError of(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof HttpError error) {
            return error;
        } else if (failure instanceof OutboxRoleRequiredException) {
            return new HttpError(403, message);
        } else if (failure instanceof OutboxOperationException || failure instanceof OutboxMessageException) {
            return badRequest(message);
        }
        String more = LIMITER.admit(failure.getClass().getName());
        if (more != null) {
            LOGGER.log(System.Logger.Level.WARNING, "OUTBOX-601 A console request failed." + more, failure);
        }
        return failure instanceof OutboxException
                ? new HttpError(503, message)
                : new HttpError(500, "The request failed. Look for OUTBOX-601 in the server's log.");
    }

    String title() {
        return switch (status) {
            case 401 -> "Login required";
            case 403 -> "Access denied";
            case 404 -> "Not found";
            case 413, 414 -> "Request too large";
            case 500 -> "Internal error";
            case 503 -> "The outbox is unavailable";
            default -> "Invalid request";
        };
    }

    /** The members of an RFC 9457 problem. */
    Map<String, Object> problem() {
        return Map.of("status", status, "title", title(), "detail", detail);
    }
}
