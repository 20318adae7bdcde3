package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;

/** Payara Server. */
final class DomainServer {
    private DomainServer() {}

    static EarServer payara(Path directory, Postgres database) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "AS_ADMIN_USERPASSWORD=" + EarServer.PASSWORD);
        return new EarServer(GlassFishDomain.payaraServer(directory)
                .library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", database))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders")
                .asadmin("--passwordfile=" + password + " create-file-user --groups=outbox-operator " + EarServer.USER)
                .start());
    }
}
