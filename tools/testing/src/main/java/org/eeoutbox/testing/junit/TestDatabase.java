package org.eeoutbox.testing.junit;

/**
 * A PostgreSQL, MySQL or MariaDB server that the tests start themselves. Name the class in {@link OutboxTest#database}.
 *
 * <p>The kit creates one instance for all tests of a run, with the constructor that has no parameters. If the class implements
 * {@link AutoCloseable}, it is closed after the last test. Each test gets a new database on the server, which is dropped afterwards.
 */
public interface TestDatabase {
    /**
     * Locates the running server. The kit connects to this URL's database only to create and drop its own.
     *
     * @return a URL such as {@code jdbc:postgresql://localhost:5432/postgres}, whose parameters also apply to the tests' databases
     */
    String jdbcUrl();

    /**
     * Names a user who may create databases. On MySQL and MariaDB, it must either reach no other database, or be able to
     * create a user for each test.
     *
     * @return by default an empty string, for a URL that names the user
     */
    default String user() {
        return "";
    }

    /**
     * Supplies the user's password.
     *
     * @return by default an empty string, for a URL that has the password or a server that needs none
     */
    default String password() {
        return "";
    }
}
