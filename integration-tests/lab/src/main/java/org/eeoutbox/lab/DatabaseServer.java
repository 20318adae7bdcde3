package org.eeoutbox.lab;

import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** A running database server on the loopback interface, with one database and a user who may do everything. */
@NullMarked
public interface DatabaseServer extends AutoCloseable {

    /** Which database this is. */
    DatabaseProduct product();

    /** The TCP port on 127.0.0.1. */
    int port();

    /** The URL of the database, without user, password or any other parameter. */
    default String jdbcUrl() {
        return product().jdbcUrl(port());
    }

    /** The user's name. */
    String user();

    /** The user's password, never empty. */
    String password();

    /** An unpooled data source for that user. */
    DataSource dataSource();

    /** Ends the server without a clean shutdown and starts it again; blocks until it has recovered. */
    void crash();

    /** Stops the server and deletes its data, unless a directory was given. */
    @Override
    void close();
}
