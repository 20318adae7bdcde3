package org.eeoutbox.bench.peers;

/**
 * Where a peer works.
 *
 * @param port of PostgreSQL on this machine
 * @param database the peer's own
 * @param brokers where Kafka is
 * @param topic the peer's own
 */
public record Target(int port, String database, String brokers, String topic) {

    /** Who owns the database. */
    public static final String USER = "postgres";

    /**
     * Reads a peer's arguments.
     *
     * @param args those of {@link PeerMain#main}
     * @return what they say
     */
    public static Target of(String[] args) {
        return new Target(Integer.parseInt(args[2]), args[3], args[4], args[5]);
    }

    /**
     * Where the database is.
     *
     * @return the URL for JDBC
     */
    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }
}
