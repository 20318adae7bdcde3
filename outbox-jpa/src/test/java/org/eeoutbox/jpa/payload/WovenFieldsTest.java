package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class WovenFieldsTest {

    static class Woven {
        Object _persistence_primaryKey = "";
        Object $$_hibernate_tracker = "";
        String own = "";
    }

    @Test
    void reportsOnlyTheApplicationsFields() {
        assertThatThrownBy(() -> new PayloadInspector(true, true).classesOf(new Woven()))
                .hasMessageContaining("omits the fields [own] of");
    }
}
