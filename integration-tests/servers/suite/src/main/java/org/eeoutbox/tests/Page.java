package org.eeoutbox.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.eeoutbox.lab.Http;

/** Pages of an application under test, for the client JVM. */
public final class Page {

    private Page() {}

    /**
     * Reads a page, whatever its status.
     *
     * @param application the address of the application, with a slash at its end
     * @param path the rest
     * @return the body
     */
    public static String read(URL application, String path) {
        URI address = URI.create(application + path);
        try {
            return Http.client()
                    .send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            throw new UncheckedIOException("No answer from " + address, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while asking " + address, e);
        }
    }
}
