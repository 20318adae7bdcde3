package org.eeoutbox.examples.migrations;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class H2SamplesTest {

    @Test
    void bothToolsInstallTheLatestSchema() throws Exception {
        Samples.verify(name -> {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL("jdbc:h2:mem:" + name);
            return source;
        });
    }
}
