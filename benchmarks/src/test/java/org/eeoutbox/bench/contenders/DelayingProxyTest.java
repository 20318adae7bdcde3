package org.eeoutbox.bench.contenders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DelayingProxyTest {

    /** A delay for each of its 512 or more chunks in turn would take over four minutes. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLargeResponseIsDelayedOnceAndArrivesWhole() throws IOException {
        byte[] response = new byte[32 << 20];
        new Random(1).nextBytes(response);
        Duration delay = Duration.ofMillis(500);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                DelayingProxy proxy = new DelayingProxy(server.getLocalPort(), delay);
                Socket client = new Socket(loopback, proxy.port())) {
            long start = System.nanoTime();
            client.getOutputStream().write(7);
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
                try (Socket accepted = server.accept()) {
                    accepted.getOutputStream().write(accepted.getInputStream().read());
                    accepted.getOutputStream().write(response);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            assertThat(client.getInputStream().read()).isEqualTo(7);
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(delay.toNanos());
            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), response))
                    .isEqualTo(-1);
            served.join();
        }
    }
}
