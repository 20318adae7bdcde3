package org.eeoutbox.testing.junit;

import jakarta.enterprise.context.ApplicationScoped;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventHeader;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.spi.PayloadProtector;

/** An event with a reset token, in each way in which it can have or lose its encryption. */
public final class Resets {
    private Resets() {}

    public record Token(@Sensitive String value) {}

    public record PlainToken(String value) {}

    public static final class Marked {
        @Outboxed(aggregate = "user", type = "reset.requested", channel = "invoices")
        public record Reset(
                @AggregateId String id, @Sensitive String token) {}
    }

    public static final class Unmarked {
        @Outboxed(aggregate = "user", type = "reset.requested", channel = "invoices")
        public record Reset(@AggregateId String id, String token) {}
    }

    public static final class UnmarkedSecond {
        @Outboxed(aggregate = "user", type = "reset.requested", channel = "invoices", version = 2)
        public record Reset(@AggregateId String id, String token) {}
    }

    public static final class InHeader {
        @Outboxed(aggregate = "user", type = "reset.requested", channel = "invoices")
        public record Reset(
                @AggregateId String id,
                @EventHeader String token,
                @Sensitive String mail) {}
    }

    public static final class Untyped {
        @Outboxed(aggregate = "user", type = "reset.requested", channel = "invoices")
        public record Reset(@AggregateId String id, Object token) {}
    }

    public static final class Family {
        @Outboxed(aggregate = "user", type = "user.changed", channel = "invoices")
        public sealed interface Change {
            @AggregateId
            String id();
        }

        public record Password(String id, @Sensitive String hash) implements Change {}

        public record Mail(String id, String address) implements Change {}
    }

    @ApplicationScoped
    public static class NoCipher implements PayloadProtector {
        @Override
        public String contentType() {
            return "application/json";
        }

        @Override
        public byte[] protect(byte[] payload) {
            return payload;
        }
    }
}
