package org.eeoutbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/** TCP ports of the loopback interface. */
public final class Ports {

    /** Systems give higher ones to outgoing connections, which could take a port between its choice and its use. */
    private static final int HIGHEST = 32_000;

    private static final int LOWEST = 15_000;

    /** Modules are tested in parallel. Each JVM locks one byte of this file for each of its ports, until it ends. */
    private static final AsynchronousFileChannel RESERVATIONS = openReservations();

    private Ports() {}

    /**
     * A port that is free now, and that no running JVM of this user was given.
     *
     * @param wanted a port, or 0 for any
     * @return {@code wanted} itself unless it is 0
     */
    public static int choose(int wanted) {
        int port = wanted;
        while (port == 0) {
            int candidate = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
            if (reserve(candidate) && isFree(candidate)) {
                port = candidate;
            }
        }
        return port;
    }

    /** Unlike a FileChannel, this one is not closed by an interrupt. */
    private static AsynchronousFileChannel openReservations() {
        // Some modules have a temporary directory of their own.
        Path file = MySql.cache().resolve("ee-outbox/ports");
        try {
            return AsynchronousFileChannel.open(
                    Directories.createParent(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot reserve ports in " + file, e);
        }
    }

    static boolean reserve(int port) {
        try {
            return RESERVATIONS.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException takenInThisJvm) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot reserve port " + port, e);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
