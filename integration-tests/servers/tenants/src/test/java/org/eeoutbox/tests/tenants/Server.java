package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.WildFly;

/** An application server, with the PostgreSQL server and the broker that its applications use. */
final class Server implements AutoCloseable {
    private static final String RESTRICTED = "-restricted";

    final Postgres postgres;
    final AppServer process;
    private final String dataSource;
    private KafkaBroker kafka;

    private Server(Postgres postgres, String dataSource, AppServer process) {
        this.postgres = postgres;
        this.dataSource = dataSource;
        this.process = process;
    }

    static Server payara(Path directory) {
        Postgres postgres = Postgres.builder().fsync(false).start();
        String name = "jdbc/shop";
        String shared = Databases.url(postgres, Databases.SHARED);
        AppServer process = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .autodeploy()
                // The tests change the list of tenants, which Payara would cache for a minute.
                .systemProperty("mp.config.cache.duration", "0")
                .library(postgres.product().driverJar())
                .jdbcResource(
                        JdbcResource.of(name, postgres).with("URL", shared).validating())
                .jdbcResource(JdbcResource.of(name + RESTRICTED, postgres)
                        .with("URL", shared)
                        .with("user", Databases.RESTRICTED_USER)
                        .with("password", Databases.RESTRICTED_USER)
                        .validating())
                .start();
        return new Server(postgres, name, process);
    }

    /** Also has a data source for each tenant's database. */
    static Server wildFly(WildFly server) throws IOException {
        Postgres postgres = Postgres.builder().fsync(false).start();
        String name = "java:/jdbc/shop";
        String shared = Databases.url(postgres, Databases.SHARED);
        String restricted = Databases.RESTRICTED_USER;
        server.dataSource(name, shared, postgres.user(), postgres.password(), WildFly.VALIDATING)
                .dataSource(name + RESTRICTED, shared, restricted, restricted, WildFly.VALIDATING);
        for (String tenant : Databases.TENANTS) {
            String url = Databases.url(postgres, tenant);
            server.dataSource(
                    "java:/jdbc/tenants/" + tenant, url, postgres.user(), postgres.password(), WildFly.VALIDATING);
        }
        return new Server(postgres, name, server.scanOften().start());
    }

    /** Started at the first use. */
    KafkaBroker kafka() {
        if (kafka == null) {
            kafka = KafkaBroker.builder().start();
        }
        return kafka;
    }

    /** The JNDI name of the shared database. */
    String dataSource() {
        return dataSource;
    }

    /** The JNDI name of the same database as {@link Databases#RESTRICTED_USER}. */
    String restrictedDataSource() {
        return dataSource + RESTRICTED;
    }

    @Override
    public void close() {
        process.close();
        if (kafka != null) {
            kafka.close();
        }
        postgres.close();
    }
}
