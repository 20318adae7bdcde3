package org.eeoutbox.jpa.operations;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

@NullMarked
class MySqlFilterIT extends FilterContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    @AutoClose
    private static final HikariDataSource OWNER = new HikariDataSource();

    @AutoClose
    private static final HikariDataSource OPERATOR = new HikariDataSource();

    @BeforeAll
    static void install() {
        SERVER.install();
        OWNER.setDataSource(SERVER.owner());
        OPERATOR.setDataSource(SERVER.as("outbox_operator", "outbox_eraser"));
    }

    @Override
    DataSource owner() {
        return OWNER;
    }

    @Override
    DataSource operator() {
        return OPERATOR;
    }
}
