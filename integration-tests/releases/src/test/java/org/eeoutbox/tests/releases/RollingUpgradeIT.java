package org.eeoutbox.tests.releases;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs a node of the last release beside one of today. */
@Tag("guard")
class RollingUpgradeIT {

    @Nested
    @Tag("smoke")
    class FromTheLastRelease extends RollingUpgrade {}

    @Nested
    class FromTheLastReleaseAndBack extends UpgradeAndRollback {}

    @Nested
    class WithOtherConsumersOrEvents extends ApplicationReleases {}
}
