package org.eeoutbox.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;

/** The databases and the broker of a test run, in the client JVM. Safe for use by several threads. */
public final class Lab implements AutoCloseable {

    /** A system property of the client JVM and of the server; SmallRye's Kafka connector reads it by itself. */
    private static final String KAFKA = "kafka.bootstrap.servers";

    private static volatile Lab running;

    private final Path directory;
    private final DatabaseServer database;
    private final MariaDb mariaDb = MariaDb.onDemand();
    private final KafkaBroker kafka;

    private Lab(Path directory, DatabaseServer database, KafkaBroker kafka) {
        this.directory = directory;
        this.database = database;
        this.kafka = kafka;
    }

    static Lab start() {
        Path directory = temporaryFiles();
        DatabaseServer database = startDatabase();
        try {
            KafkaBroker kafka = KafkaBroker.builder().start();
            System.setProperty(KAFKA, kafka.bootstrapServers());
            running = new Lab(directory, database, kafka);
            return running;
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static DatabaseServer startDatabase() {
        return switch (DatabaseProduct.parse(TestDatabase.PROPERTY, TestDatabase.id())) {
            case POSTGRESQL ->
                Postgres.builder()
                        .fsync(false)
                        .config("wal_level", "logical")
                        .config("track_commit_timestamp", "on")
                        .start();
            case MARIADB -> MariaDb.start();
            case MYSQL -> MySql.start("--innodb-flush-log-at-trx-commit=0", "--sync-binlog=0");
        };
    }

    /** Starts the database behind {@link Server#mariaDb()}. Few tests need it, and not every platform has its binaries. */
    public static void startMariaDb() {
        running.mariaDb.ensureStarted();
    }

    /**
     * The broker of this test run, for tests that run in the client JVM and take it away.
     *
     * @return the broker
     */
    public static KafkaBroker kafka() {
        return running.kafka;
    }

    /**
     * The database of this test run, for tests that run in the client JVM.
     *
     * @return a source of new connections
     */
    public static DataSource database() {
        return running.database.dataSource();
    }

    /**
     * What an application is told of the database of this test run if it is to follow its log.
     *
     * @return configuration keys and their values
     */
    public static Map<String, String> log() {
        Postgres postgres = running.postgres();
        return Map.of(
                "outbox.cdc.url", postgres.jdbcUrl(),
                "outbox.cdc.user", postgres.user(),
                "outbox.cdc.password", postgres.password());
    }

    /**
     * The resource adapter that follows the log, see the server module's POM.
     *
     * @return the archive
     */
    public static Path adapter() {
        return Path.of(System.getProperty("outbox.tests.adapter"));
    }

    /**
     * Where this JVM's temporary files go, see the server module's POM; made if it is missing.
     *
     * @return a directory that is deleted after the tests
     */
    public static Path temporaryFiles() {
        try {
            return Files.createDirectories(Path.of(System.getProperty("java.io.tmpdir")));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot make the directory of temporary files", e);
        }
    }

    /**
     * The database of this test run.
     *
     * @return the database
     */
    public DatabaseServer databaseServer() {
        return database;
    }

    /**
     * The database of this test run, for what works on PostgreSQL alone.
     *
     * @return the database
     */
    public Postgres postgres() {
        if (database instanceof Postgres postgres) {
            return postgres;
        }
        throw new IllegalStateException(
                "This test or server is set up for PostgreSQL only; run it without -D" + TestDatabase.PROPERTY);
    }

    /**
     * The other database of this test run; it runs only after {@link #startMariaDb()}.
     *
     * @return the database
     */
    public MariaDb mariaDb() {
        return mariaDb;
    }

    /**
     * What every server needs on its command line; among it a time zone with daylight saving and an encoding that is
     * not UTF-8, which no test may notice.
     *
     * @return options of a JVM, separated by blanks
     */
    public String jvmOptions() {
        return String.join(
                " ",
                "-Xmx768m",
                String.join(" ", ChildJvm.QUICK_START),
                "-D" + TestDatabase.PROPERTY + "=" + TestDatabase.id(),
                "-Duser.timezone=Europe/Berlin",
                "-Dfile.encoding=ISO-8859-1",
                "-Djava.io.tmpdir=" + directory,
                "-D" + KAFKA + "=" + kafka.bootstrapServers());
    }

    @Override
    public void close() {
        kafka.close();
        mariaDb.close();
        database.close();
        delete(directory);
    }

    /** A server that is just ending may still write there; what it leaves is deleted by the next run or by a clean. */
    private static void delete(Path tree) {
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : (Iterable<Path>) paths.sorted(Comparator.reverseOrder())::iterator) {
                Files.deleteIfExists(path);
            }
        } catch (IOException | UncheckedIOException e) {
            System.getLogger(Lab.class.getName()).log(System.Logger.Level.DEBUG, "Cannot delete all of " + tree, e);
        }
    }
}
