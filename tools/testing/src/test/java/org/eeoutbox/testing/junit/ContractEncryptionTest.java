package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.io.TempDir;

/** The first two nested classes record contracts, and the later ones check a changed application against those. */
@NullMarked
@Tag("smoke")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ContractEncryptionTest {
    private static final String KEY = "outbox.event.\"org.eeoutbox.testing.junit.Resets$Unmarked$Reset\".sensitive";
    private static final Path OF_RELEASE_9 = Path.of("../../compatibility/data/release-9/reset-contract.json");
    private static final String LOST = "'reset.requested' is no longer encrypted";
    private static final Object MARKED = new Resets.Marked.Reset("7", "abc");
    private static final Object UNMARKED = new Resets.Unmarked.Reset("7", "abc");
    private static final Object PASSWORD = new Resets.Family.Password("7", "abc");
    private static final Object MAIL = new Resets.Family.Mail("7", "a@example.org");

    @TempDir
    static Path folder;

    private static Path file(String name) {
        return folder.resolve(name + ".json");
    }

    private static AbstractThrowableAssert<?, ?> failure(TestOutbox outbox, String name, Object... samples) {
        return assertThatThrownBy(() -> outbox.assertContract(file(name), samples))
                .isInstanceOf(AssertionError.class);
    }

    @Nested
    @Order(1)
    @OutboxTest(beans = Resets.Marked.class)
    class Encrypted {
        @Test
        void passesAlsoWithTheFileOfRelease9(TestOutbox outbox) {
            ContractTest.update(outbox, file("reset"), MARKED);
            try (KitLog log = new KitLog()) {
                outbox.assertContract(file("reset"), MARKED);
                assertThat(log.lines("OUTBOX-355")).isEmpty();

                outbox.assertContract(OF_RELEASE_9, MARKED);
                assertThat(log.lines("OUTBOX-355")).hasSize(1);
            }
        }
    }

    @Nested
    @Order(2)
    @OutboxTest(beans = Resets.Family.class)
    class EncryptedSiblings {
        @Test
        void pass(TestOutbox outbox) {
            ContractTest.update(outbox, file("family"), PASSWORD, MAIL);
            outbox.assertContract(file("family"), PASSWORD, MAIL);
        }
    }

    @Nested
    @Order(3)
    @OutboxTest(beans = Resets.Unmarked.class)
    class WithoutTheAnnotation {
        @Test
        void failsUntilTheChangeIsAccepted(TestOutbox outbox) throws IOException {
            failure(outbox, "reset", UNMARKED).hasMessageContainingAll(LOST, "Restore @Sensitive");
            outbox.assertContract(OF_RELEASE_9, UNMARKED);

            Path accepted = Files.copy(file("reset"), file("accepted"));
            ContractTest.accept(outbox, accepted, UNMARKED);
            outbox.assertContract(accepted, UNMARKED);
        }
    }

    @Nested
    @Order(4)
    @OutboxTest(beans = Resets.UnmarkedSecond.class)
    class InANewVersion {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, "reset", new Resets.UnmarkedSecond.Reset("7", "abc"))
                    .hasMessageContaining(LOST);
        }
    }

    @Nested
    @Order(5)
    @OutboxTest(beans = Resets.Unmarked.class, config = KEY + "=true")
    class MarkedByAKey {
        @Test
        void passes(TestOutbox outbox) {
            outbox.assertContract(file("reset"), UNMARKED);
        }
    }

    @Nested
    @Order(6)
    @OutboxTest(beans = Resets.Unmarked.class, config = "%test." + KEY + "=true")
    class MarkedOnlyInTests {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, "reset", UNMARKED).hasMessageContaining(LOST);
        }
    }

    @Nested
    @Order(7)
    @OutboxTest(
            beans = Resets.Unmarked.class,
            config = {KEY + "=true", "%prod." + KEY + "=${ENCRYPT:false}"})
    class UnmarkedInProduction {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, "reset", UNMARKED).hasMessageContaining(LOST + " in the profile '%prod'");

            ContractTest.update(outbox, file("profile"), UNMARKED);
            outbox.assertContract(file("profile"), UNMARKED);
        }
    }

    @Nested
    @Order(8)
    @OutboxTest(beans = Resets.Family.class, config = "outbox.payload.encrypt-siblings=false")
    class WithoutSiblings {
        @Test
        void failsForTheUnmarkedOne(TestOutbox outbox) {
            failure(outbox, "family", PASSWORD, MAIL)
                    .hasMessageContaining("Mail) is no longer encrypted")
                    .hasMessageNotContaining("Password");
        }
    }

    @Nested
    @Order(9)
    @OutboxTest(beans = Resets.Untyped.class)
    class BehindObject {
        @Test
        void failsIfOneSampleLosesIt(TestOutbox outbox) {
            Object secret = new Resets.Untyped.Reset("7", new Resets.Token("abc"));
            Object plain = new Resets.Untyped.Reset("7", new Resets.PlainToken("abc"));
            ContractTest.update(outbox, file("untyped"), secret, secret);

            outbox.assertContract(file("untyped"), secret, plain, secret);
            failure(outbox, "untyped", secret, plain)
                    .hasMessageContaining("is now encrypted for only 1 of its samples");
            failure(outbox, "untyped", plain).hasMessageContaining(LOST);
        }
    }

    @Nested
    @Order(10)
    @OutboxTest(beans = Resets.InHeader.class)
    class CopiedToAHeader {
        @Test
        void fails(TestOutbox outbox) {
            Object sample = new Resets.InHeader.Reset("7", "abc", "a@example.org");
            failure(outbox, "reset", sample).hasMessageContaining("now has 'token' in a header");

            ContractTest.update(outbox, file("header"), sample);
            outbox.assertContract(file("header"), sample);
        }
    }

    @Nested
    @Order(11)
    @OutboxTest(beans = {Resets.Marked.class, Resets.NoCipher.class})
    class WithAnotherProtector {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, "reset", MARKED).hasMessageContaining("aes-gcm and is now application/json");
        }
    }
}
