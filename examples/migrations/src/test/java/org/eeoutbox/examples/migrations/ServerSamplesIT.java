package org.eeoutbox.examples.migrations;

import java.sql.Connection;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

class ServerSamplesIT {

    @Test
    void postgresql() throws Exception {
        try (Postgres server = Postgres.start()) {
            verify(server, name -> {
                PGSimpleDataSource source = new PGSimpleDataSource();
                source.setURL(url(server, name));
                return source;
            });
        }
    }

    @Test
    void mariadb() throws Exception {
        try (MariaDb server = MariaDb.start()) {
            server.checkPrivileges();
            verify(server, name -> new MariaDbDataSource(url(server, name)));
        }
    }

    @Test
    void mysql() throws Exception {
        try (MySql server = MySql.start()) {
            verify(server, server::dataSource);
        }
    }

    private static void verify(DatabaseServer server, Samples.Databases sources) throws Exception {
        try (Connection admin = server.dataSource().getConnection()) {
            Samples.verify(name -> {
                Sql.verbatim(admin).execute("CREATE DATABASE " + name);
                return sources.create(name);
            });
        }
    }

    private static String url(DatabaseServer server, String database) {
        return server.jdbcUrl().replaceFirst("\\w+$", database) + "?user=" + server.user() + "&password="
                + server.password();
    }
}
