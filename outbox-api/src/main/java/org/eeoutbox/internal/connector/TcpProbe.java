package org.eeoutbox.internal.connector;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import org.eeoutbox.spi.broker.BoundChannel;

/** A {@linkplain BoundChannel#probe probe} that opens and closes a TCP connection. Thread-safe. */
public final class TcpProbe {

    private static final int TIMEOUT_MILLIS = 2_000;

    private TcpProbe() {}

    /**
     * Tries addresses in turn, each for two seconds at most. Resolves host names at every call.
     *
     * @param addresses comma-separated {@code host:port} pairs, each with an optional {@code scheme://}
     * @return {@code false} only if all have that form and none accepts a connection
     */
    public static boolean mayBeReachable(String addresses) {
        return Arrays.stream(addresses.split(",")).map(String::strip).anyMatch(TcpProbe::mayListen);
    }

    private static boolean mayListen(String address) {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            String host = address.substring(address.lastIndexOf('/') + 1, colon);
            socket.connect(new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))), TIMEOUT_MILLIS);
            return true;
        } catch (IndexOutOfBoundsException | IllegalArgumentException notHostAndPort) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
