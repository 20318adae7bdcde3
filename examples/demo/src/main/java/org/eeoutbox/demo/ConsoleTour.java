package org.eeoutbox.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.lab.Http;
import org.jspecify.annotations.NullMarked;

/** The console's login, and a poison event to repair there. */
@NullMarked
final class ConsoleTour {

    private static final String RECEIPTS =
            "receipts/bob?to=one@example.org&to=two.example.org&to=three@example.org&to=four@example.org";

    private final String password = UUID.randomUUID().toString();

    Map<String, String> withLogin(Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(properties);
        all.put("console.password", password);
        return all;
    }

    /** Stores the poison event, and returns the instructions. */
    String prepare(URI api) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(api.resolve(RECEIPTS))
                .timeout(Duration.ofMinutes(1))
                .POST(BodyPublishers.noBody())
                .build();
        int status = Http.client().send(request, BodyHandlers.discarding()).statusCode();
        if (status != 204) {
            throw new IOException("POST " + request.uri() + " returned status " + status);
        }
        return """

                The outbox console   http://localhost:%1$s/outbox-console/
                Its login            admin / %2$s

                Bob's second receipt has an invalid address, and blocks two more. Find it in the
                console's quarantine, repair and retry it, and see all four arrive in order:

                  curl http://localhost:%1$s/api/receipts/bob""".formatted(api.getPort(), password);
    }
}
