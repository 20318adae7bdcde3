package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@NullMarked
@Tag("smoke")
class H2FilterTest extends FilterContract {

    @AutoClose("dispose")
    private static final JdbcConnectionPool POOL = JdbcConnectionPool.create("jdbc:h2:mem:filters", "sa", "");

    @BeforeAll
    static void install() {
        new Schema(POOL, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
    }

    @Override
    DataSource owner() {
        return POOL;
    }

    @Override
    DataSource operator() {
        return POOL;
    }
}
