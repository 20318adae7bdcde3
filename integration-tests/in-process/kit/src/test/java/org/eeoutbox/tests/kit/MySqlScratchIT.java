package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.Test;

class MySqlScratchIT extends ScratchLoginContract {
    @Override
    DatabaseServer startServer() {
        return MySql.start("--skip-log-bin");
    }

    @Test
    void underPartialRevokesTheAdviceIsAnAdministratorsLogin() throws Exception {
        execute("SET GLOBAL partial_revokes = ON");
        try {
            assertThatThrownBy(() -> placeAnOrder(asTheApplication())).hasMessageContaining("With partial_revokes");
            placeAnOrder(Map.of());
        } finally {
            execute("SET GLOBAL partial_revokes = OFF");
        }
    }

    @Test
    void theTemporaryUserMeetsAStrictPasswordPolicy() throws Exception {
        execute("INSTALL COMPONENT 'file://component_validate_password'");
        try {
            execute("SET GLOBAL validate_password.mixed_case_count = 2");
            placeAnOrder(Map.of());
        } finally {
            execute("UNINSTALL COMPONENT 'file://component_validate_password'");
        }
    }
}
