package org.eeoutbox.tests.releases;

import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs {@link RollingUpgrade} for each release since the third, and {@link UpgradeAndRollback} since the ninth. */
@Tag("guard")
class RollingUpgradeIT {
    private static final List<String> ALL_NODES_REPORT = List.of(
            "running", "running running", "running stopped", "running running stopped", "running stopped stopped");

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
    class FromTheNinthRelease extends RollingUpgrade {
        FromTheNinthRelease() {
            super("6c926498", 8);
        }
    }

    @Nested
    class FromTheTenthRelease extends RollingUpgrade {
        FromTheTenthRelease() {
            super("6c7e4910", 9);
        }
    }

    @Nested
    class FromTheEleventhRelease extends RollingUpgrade {
        FromTheEleventhRelease() {
            super("528b2640", 10);
        }
    }

    @Nested
    @Tag("smoke")
    class FromTheTwelfthRelease extends RollingUpgrade {
        FromTheTwelfthRelease() {
            super("5704a4af", 10);
        }
    }

    @Nested
    class FromTheNinthReleaseAndBack extends UpgradeAndRollback {
        FromTheNinthReleaseAndBack() {
            super("6c926498", List.of("", "running unreported", "running", "running unreported", "unreported stopped"));
        }
    }

    @Nested
    class FromTheTenthReleaseAndBack extends UpgradeAndRollback {
        FromTheTenthReleaseAndBack() {
            super("6c7e4910", ALL_NODES_REPORT);
        }
    }

    @Nested
    class FromTheEleventhReleaseAndBack extends UpgradeAndRollback {
        FromTheEleventhReleaseAndBack() {
            super("528b2640", ALL_NODES_REPORT);
        }
    }

    @Nested
    class FromTheTwelfthReleaseAndBack extends UpgradeAndRollback {
        FromTheTwelfthReleaseAndBack() {
            super("5704a4af", ALL_NODES_REPORT);
        }
    }
}
