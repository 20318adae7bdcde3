package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Principal;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.eeoutbox.Inbox;

@ApplicationScoped
public class IdempotentRequests {

    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    Inbox inbox;

    @PersistenceContext
    EntityManager em;

    /** Does the work in a transaction, once per caller and key, and returns its result as JSON every time. */
    public String once(Principal caller, String key, String operation, String body, Supplier<?> work) {
        if (caller == null) {
            throw error(403, "Log in before you send this request.");
        }
        if (key == null || key.isBlank()) {
            throw error(400, "Send an Idempotency-Key header with a unique value, such as a UUID.");
        }
        String id = hash(caller.getName(), key);
        String fingerprint = hash(operation, sorted(parse(body, Object.class)));

        inbox.process(id, "requests", () -> {
            // The response can outlive the inbox's key.
            if (em.find(StoredResponse.class, id) == null) {
                em.persist(new StoredResponse(id, fingerprint, JSON.toJson(work.get())));
            }
        });

        StoredResponse response = em.find(StoredResponse.class, id);
        if (response == null) {
            throw error(410, "A request with this Idempotency-Key was processed, but its response has expired.");
        }
        if (!response.fingerprint().equals(fingerprint)) {
            throw error(
                    422,
                    "Another request was processed with this Idempotency-Key. Use a new key only to make a second one.");
        }
        return response.body();
    }

    static <T> T parse(String body, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.fromJson(body, type)).orElseThrow(() -> new JsonbException("null"));
        } catch (JsonbException e) {
            throw error(400, "The body is not the JSON that this resource takes.");
        }
    }

    /** Sorts the members of each JSON object, since their order means nothing. */
    private static Object sorted(Object json) {
        if (json instanceof Map<?, ?> members) {
            Map<Object, Object> sorted = new TreeMap<>(members);
            sorted.replaceAll((name, value) -> sorted(value));
            return sorted;
        }
        return json instanceof List<?> items
                ? items.stream().map(IdempotentRequests::sorted).toList()
                : json;
    }

    static ClientErrorException error(int status, String text) {
        return new ClientErrorException(
                Response.status(status).type(MediaType.TEXT_PLAIN).entity(text).build());
    }

    /** As a JSON array, ("ab", "c") and ("a", "bc") stay different. */
    private static String hash(Object... parts) {
        byte[] json = JSON.toJson(List.of(parts)).getBytes(StandardCharsets.UTF_8);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(json));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
