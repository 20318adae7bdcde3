package org.eeoutbox.bench.contenders;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.eeoutbox.lab.Http;

/** Tells a measured application what to do. */
public final class Web {

    private static final HttpClient CLIENT = Http.client();

    /** Longer than anything takes that is asked for. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private Web() {}

    /**
     * Asks and waits for the answer.
     *
     * @throws IllegalStateException if it is no good one
     */
    public static String get(URI address) {
        try {
            HttpResponse<String> response = CLIENT.send(
                    HttpRequest.newBuilder(address).timeout(PATIENCE).build(), BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(address + " answers " + response.statusCode() + ": " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new IllegalStateException("No answer from " + address, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + address, e);
        }
    }

    /** Whether someone listens there. */
    static boolean answers(URI address) {
        try {
            CLIENT.send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding());
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
