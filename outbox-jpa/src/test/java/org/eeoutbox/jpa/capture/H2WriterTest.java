package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

class H2WriterTest extends WriterContract {

    @Override
    DataSource owner() {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:writer;DB_CLOSE_DELAY=-1");
        return source;
    }

    @Override
    DataSource application() {
        return owner();
    }

    @Override
    void enterTenant(Connection connection) throws SQLException {
        connection.setSchema("acme");
    }
}
