package org.eeoutbox.jpa.capture.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.spi.HeaderProvider;

/** Adds the headers of the application's {@link HeaderProvider} beans, with the same result in any order. */
public record HeaderProviders(List<HeaderProvider> providers) {

    public OutboxMessage addTo(OutboxMessage message) {
        if (providers.isEmpty()) {
            return message;
        }
        OutboxMessage.Builder result = message.toBuilder();
        Map<String, String> added = new HashMap<>();
        for (HeaderProvider provider : providers) {
            try {
                provider.headers(message).forEach((name, provided) -> {
                    String own = message.headers().get(name);
                    String value = own == null ? provided : own;
                    if (value != null) {
                        if (!added.computeIfAbsent(name, first -> value).equals(value)) {
                            throw new OutboxMessageException(
                                    "Another provider gives the header '" + name + "' a different value. Remove one.");
                        }
                        EventHeaders.add(
                                result, name, value, provider.extensions().contains(name));
                    }
                });
            } catch (RuntimeException e) {
                // The application's own message may contain the values.
                String reason = e instanceof OutboxMessageException ? e.getMessage() : "see the cause.";
                throw new OutboxMessageException(
                        "The HeaderProvider " + provider.getClass().getName() + " failed for an event of type "
                                + message.type() + ": " + reason,
                        e);
            }
        }
        return result.build();
    }
}
