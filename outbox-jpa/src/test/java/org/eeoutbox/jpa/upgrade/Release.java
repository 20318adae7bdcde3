package org.eeoutbox.jpa.upgrade;

import java.util.EnumSet;
import java.util.stream.Stream;

/** The releases whose data is recorded; see compatibility/README.md. */
enum Release {
    FIRST("b4be424", 2),
    SECOND("b8c7fb19", 3),
    THIRD("b98b54c4", 4),
    FOURTH("281f6ca3", 5),
    FIFTH("b5f81a92", 6),
    SIXTH("fa31292d", 7),
    SEVENTH("d9af9800", 7),
    /** This and the later releases are recorded only with the data that is new in them. */
    EIGHTH("22c2b8da", 8),
    NINTH("6c926498", 8),
    TENTH("6c7e4910", 9),
    ELEVENTH("528b2640", 10),
    TWELFTH("5704a4af", 10),
    THIRTEENTH("cf358d619", 10),
    FOURTEENTH("5d10e40fd", 11);

    final String commit;
    final int schemaVersion;

    Release(String commit, int schemaVersion) {
        this.commit = commit;
        this.schemaVersion = schemaVersion;
    }

    /** From a release to the seventh, the last whose data is recorded in full. */
    static Stream<Release> since(Release first) {
        return EnumSet.range(first, SEVENTH).stream();
    }
}
