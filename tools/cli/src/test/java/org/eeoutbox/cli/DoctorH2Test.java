package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class DoctorH2Test extends DoctorContract {

    @BeforeAll
    void start() throws SQLException {
        install("jdbc:h2:mem:doctor", "sa", "secret");
    }

    @AfterAll
    void stop() throws SQLException {
        sql.connection().close();
    }

    @Test
    void warnsThatH2IsNotDurable() {
        assertThat(run("doctor").out()).contains("ok       schema", "warning  durability: H2", "Fix: Use PostgreSQL");
    }

    @Test
    void rejectsBadOptions() {
        for (String option : List.of("--older-than=soon", "--older-than=-1s", "--role=admin")) {
            assertThat(run("doctor " + option).exitCode()).as(option).isEqualTo(2);
        }
    }
}
