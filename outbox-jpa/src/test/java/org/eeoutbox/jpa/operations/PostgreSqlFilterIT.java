package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@NullMarked
@Tag("guards-only")
class PostgreSqlFilterIT extends FilterContract {

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.startPooled();

    @BeforeAll
    static void install() {
        SERVER.install();
    }

    @Override
    DataSource owner() {
        return SERVER.owner();
    }

    @Override
    DataSource operator() {
        return SERVER.as("outbox_operator", "outbox_eraser");
    }
}
