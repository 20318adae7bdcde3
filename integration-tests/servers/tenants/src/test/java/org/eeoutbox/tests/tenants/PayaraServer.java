package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;

final class PayaraServer extends Server {
    private final PayaraMicro process;

    PayaraServer(Path directory) {
        process = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .autodeploy()
                // The tests change the list of tenants, which Payara would cache for a minute.
                .systemProperty("mp.config.cache.duration", "0")
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of(dataSource(), postgres)
                        .with("URL", Databases.url(postgres, Databases.SHARED))
                        .validating())
                .jdbcResource(JdbcResource.of(restrictedDataSource(), postgres)
                        .with("URL", Databases.url(postgres, Databases.SHARED))
                        .with("user", Databases.RESTRICTED_USER)
                        .with("password", Databases.RESTRICTED_USER)
                        .validating())
                .start();
    }

    @Override
    URI uri() {
        return process.uri();
    }

    @Override
    Path log() {
        return process.log();
    }

    @Override
    String dataSource() {
        return "jdbc/shop";
    }

    @Override
    void deploy(Path war) throws IOException {
        process.deploy(war);
    }

    @Override
    void undeploy(Path war) throws IOException {
        process.undeploy(war);
    }

    @Override
    public void close() {
        process.close();
        super.close();
    }
}
