package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Specializes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A bean that specializes a consumer takes its place. */
@Tag("smoke")
class SpecializedConsumersTest {

    @Outboxed(aggregate = "member", type = "member.joined", channel = "members")
    public record Joined(@AggregateId String id) {}

    @ApplicationScoped
    static class Post {
        private final List<String> sent = new CopyOnWriteArrayList<>();

        List<String> sent() {
            return sent;
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Inject
        Post post;

        @Incoming("members")
        @Idempotent("mailer")
        public void on(Joined event) {
            post.sent().add(style());
        }

        String style() {
            return "plain";
        }
    }

    @Specializes
    @ApplicationScoped
    static class Inheriting extends Mailer {
        @Override
        String style() {
            return "inheriting";
        }
    }

    @Specializes
    @ApplicationScoped
    static class Renaming extends Inheriting {
        @Override
        @Idempotent("fancy-mailer")
        public void on(Joined event) {
            post.sent().add("renaming");
        }
    }

    @Alternative
    @Specializes
    @ApplicationScoped
    static class NotSelected extends Mailer {
        @Override
        String style() {
            return "not selected";
        }
    }

    abstract static class Case {
        @Inject
        Event<Joined> joined;

        @Inject
        Post post;

        List<String> mails(TestOutbox outbox) {
            outbox.inTransaction(() -> joined.fire(new Joined("ann")));
            outbox.relay();
            return post.sent();
        }
    }

    @Nested
    @OutboxTest(beans = {Joined.class, Post.class, Mailer.class, Inheriting.class})
    class WithTheSameName extends Case {
        @Test
        void onlyTheSpecializingBeanIsCalled(TestOutbox outbox) {
            assertThat(mails(outbox)).containsExactly("inheriting");
        }
    }

    @Nested
    @OutboxTest(beans = {Joined.class, Post.class, Mailer.class, Inheriting.class, Renaming.class})
    class WithAnotherName extends Case {
        @Test
        void onlyTheLastOfAChainIsCalled(TestOutbox outbox) {
            assertThat(mails(outbox)).containsExactly("renaming");
        }
    }

    @Nested
    @OutboxTest(beans = {Joined.class, Post.class, Mailer.class, NotSelected.class})
    class Disabled extends Case {
        @Test
        void theOriginalIsCalled(TestOutbox outbox) {
            assertThat(mails(outbox)).containsExactly("plain");
        }
    }
}
