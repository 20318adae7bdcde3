package org.eeoutbox.internal.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eeoutbox.OutboxPayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryClientTest {

    private final CountDownLatch closed = new CountDownLatch(1);

    /** Has the accessors of Confluent's RestClientException. */
    public static final class HttpFailure extends Exception {
        private static final long serialVersionUID = 1L;
        private final int status;
        private final int errorCode;

        HttpFailure(int status, int errorCode) {
            this.status = status;
            this.errorCode = errorCode;
        }

        public int getErrorCode() {
            return errorCode;
        }

        public int getStatus() {
            return status;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 401, 403, 408, 429, 500, 502, 503})
    void aRegistryThatDoesNotServeTheRequestIsUnavailable(int status) {
        assertThatThrownBy(() -> failWith(new IllegalStateException(new HttpFailure(status, status))))
                .isInstanceOf(RegistryUnavailableException.class)
                .hasMessageContaining("HTTP " + status);
    }

    @ParameterizedTest
    @CsvSource({"404, 40401", "404, 40403", "409, 409", "409, 40901", "409, 42203", "422, 42201", "413, 50005"})
    void aRejectedSchemaIsTheEventsFault(int status, int errorCode) {
        assertThatThrownBy(() -> failWith(new IllegalStateException(new HttpFailure(status, errorCode))))
                .isInstanceOf(OutboxPayloadException.class);
    }

    /** A wrong path, a proxy's pages, and the read-only modes of Confluent and of Apicurio's compatible API. */
    @ParameterizedTest
    @CsvSource({"404, 404", "404, 50005", "400, 50005", "422, 42205", "409, 0"})
    void theSameStatusWithoutTheRegistrysVerdictIsAnOutage(int status, int errorCode) {
        assertThatThrownBy(() -> failWith(new IllegalStateException(new HttpFailure(status, errorCode))))
                .isInstanceOf(RegistryUnavailableException.class);
    }

    @Test
    void aRefusedConnectionIsAnOutageButATruncatedPayloadIsNot() {
        assertThatThrownBy(() -> failWith(new UncheckedIOException(new ConnectException("refused"))))
                .isInstanceOf(RegistryUnavailableException.class);
        assertThatThrownBy(() -> failWith(new UncheckedIOException("s3cret", new EOFException("s3cret"))))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void aWrongSettingIsNotTheEventsFault() {
        Supplier<AutoCloseable> factory = () -> {
            throw new IllegalArgumentException("Missing registry base url");
        };
        try (var client = client(factory, Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> client.call(serializer -> "sent"))
                    .isInstanceOf(RegistryUnavailableException.class)
                    .hasMessageContaining("Missing registry base url");
        }
    }

    @Test
    void aCallThatHangsIsAnOutageAndItsSerializerIsClosed() throws InterruptedException {
        try (var client = client(() -> closed::countDown, Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> client.call(serializer -> hang()))
                    .isInstanceOf(RegistryUnavailableException.class)
                    .hasMessageContaining("no response within 1000 ms");
            assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static boolean hang() {
        try {
            return new CountDownLatch(1).await(1, TimeUnit.HOURS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void failWith(RuntimeException failure) {
        try (var client = client(() -> closed::countDown, Duration.ofMinutes(1))) {
            client.call(serializer -> {
                throw failure;
            });
        }
    }

    private RegistryClient<AutoCloseable> client(Supplier<AutoCloseable> factory, Duration timeout) {
        return new RegistryClient<>("orders", factory, getClass().getClassLoader(), timeout);
    }
}
