package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.store.backlog.StrandedCopies;
import org.eeoutbox.spi.Backlog.Standing;
import org.junit.jupiter.api.Test;

class StrandedCopiesTest {
    @Test
    void namesQuarantinedCopiesAlthoughTheyNeverBecomeOverdue() {
        StrandedCopies stranded = new StrandedCopies(() -> 0);
        stranded.watch(Set.of("orders", "orders@billing"));
        Standing quarantined = new Standing(0, Optional.empty(), 0, 1, 1, false);

        try (StoreLog log = new StoreLog()) {
            stranded.check(channels -> channels.stream().collect(Collectors.toMap(name -> name, name -> quarantined)));

            assertThat(log.lines("OUTBOX-354"))
                    .singleElement()
                    .asString()
                    .contains("quarantined", "'billing'")
                    .containsSubsequence(
                            "would repeat their effect", "first discard", "restore the name", "keep the group");
        }
    }
}
