package org.eeoutbox.tests.releases;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs {@link RollingUpgrade} for each release since the third. */
class RollingUpgradeIT {

    @Nested
    class FromTheThirdRelease extends RollingUpgrade {
        FromTheThirdRelease() {
            super("b98b54c4", 4);
        }
    }

    @Nested
    class FromTheFourthRelease extends RollingUpgrade {
        FromTheFourthRelease() {
            super("281f6ca3", 5);
        }
    }

    @Nested
    class FromTheFifthRelease extends RollingUpgrade {
        FromTheFifthRelease() {
            super("b5f81a92", 6);
        }
    }

    @Nested
    class FromTheSixthRelease extends RollingUpgrade {
        FromTheSixthRelease() {
            super("fa31292d", 7);
        }
    }

    @Nested
    class FromTheSeventhRelease extends RollingUpgrade {
        FromTheSeventhRelease() {
            super("d9af9800", 7);
        }
    }

    @Nested
    class FromTheEighthRelease extends RollingUpgrade {
        FromTheEighthRelease() {
            super("22c2b8da", 8);
        }
    }

    @Nested
    @Tag("smoke")
    class FromTheNinthRelease extends RollingUpgrade {
        FromTheNinthRelease() {
            super("6c926498", 8);
        }
    }
}
