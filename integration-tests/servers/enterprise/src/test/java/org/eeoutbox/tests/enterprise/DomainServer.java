package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;

/** Payara Server or GlassFish. */
final class DomainServer extends EarServer {
    private final GlassFishDomain domain;
    private final boolean monitored;
    private final Set<String> deployed = new HashSet<>();

    private DomainServer(Path directory, Postgres database, GlassFishDomain domain, boolean monitored)
            throws IOException {
        super(
                directory,
                domain.library(database.product().driverJar())
                        .jdbcResource(JdbcResource.of("jdbc/shop", database))
                        .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders")
                        .asadmin("--passwordfile="
                                + Files.writeString(directory.resolve("password"), "AS_ADMIN_USERPASSWORD=" + PASSWORD)
                                + " create-file-user --groups=outbox-operator " + USER)
                        .start());
        this.domain = domain;
        this.monitored = monitored;
    }

    static EarServer payara(Path directory, Postgres database) throws IOException {
        return new DomainServer(directory, database, GlassFishDomain.payaraServer(directory), true);
    }

    static EarServer glassFish(Path directory, Postgres database) throws IOException {
        return new DomainServer(directory, database, GlassFishDomain.glassFish(directory), false);
    }

    @Override
    boolean deploy(String name, Archive ear) throws IOException {
        Path file = drop(ear, directory.resolve(name));
        try {
            domain.run("deploy", "--name=" + name, file.toString());
        } catch (IOException refused) {
            return false;
        }
        deployed.add(name);
        return true;
    }

    @Override
    void undeploy(String name) throws IOException {
        if (deployed.remove(name)) {
            domain.run("undeploy", name);
        }
    }

    @Override
    Optional<URI> health() throws IOException {
        return super.health().filter(uri -> monitored);
    }

    @Override
    Optional<URI> metrics() throws IOException {
        return super.metrics().filter(uri -> monitored);
    }
}
