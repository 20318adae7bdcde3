package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;

/** Payara Server or GlassFish. */
final class DomainServer {
    private DomainServer() {}

    static EarServer payara(Path directory, Postgres database) throws IOException {
        return new EarServer(start(GlassFishDomain.payaraServer(directory), directory, database));
    }

    static EarServer glassFish(Path directory, Postgres database) throws IOException {
        return new EarServer(
                start(GlassFishDomain.glassFish(directory), directory, database), Optional.empty(), Optional.empty());
    }

    private static AppServer start(GlassFishDomain domain, Path directory, Postgres database) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "AS_ADMIN_USERPASSWORD=" + EarServer.PASSWORD);
        return domain.library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", database))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders")
                .asadmin("--passwordfile=" + password + " create-file-user --groups=outbox-operator " + EarServer.USER)
                .start();
    }
}
