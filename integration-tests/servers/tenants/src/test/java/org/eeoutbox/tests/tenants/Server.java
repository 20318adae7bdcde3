package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;

/** An application server, with the PostgreSQL server and the broker that its applications use. */
abstract class Server implements AutoCloseable {
    final Postgres postgres = Postgres.builder().fsync(false).start();
    private KafkaBroker kafka;

    /** Started at the first use. */
    KafkaBroker kafka() {
        if (kafka == null) {
            kafka = KafkaBroker.builder().start();
        }
        return kafka;
    }

    abstract URI uri();

    abstract Path log();

    /** The JNDI name of the shared database. */
    abstract String dataSource();

    /** The JNDI name of the same database as {@link Databases#RESTRICTED_USER}. */
    String restrictedDataSource() {
        return dataSource() + "-restricted";
    }

    abstract void deploy(Path war) throws IOException;

    abstract void undeploy(Path war) throws IOException;

    @Override
    public void close() {
        if (kafka != null) {
            kafka.close();
        }
        postgres.close();
    }
}
