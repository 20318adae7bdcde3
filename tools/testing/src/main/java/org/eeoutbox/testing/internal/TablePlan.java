package org.eeoutbox.testing.internal;

import org.jspecify.annotations.Nullable;

/**
 * Where a test's tables are, and who creates them.
 *
 * @param onServer false for H2
 * @param schemasAreDatabases whether a table in a named schema would be outside the test's database, as on MySQL
 * @param migrated whether the application's migrations create its tables
 */
record TablePlan(boolean onServer, boolean schemasAreDatabases, boolean migrated) {

    static TablePlan of(@Nullable ServerLogin server, Deployment deployment) {
        if (server == null) {
            return new TablePlan(false, false, false);
        }
        return new TablePlan(true, !server.isPostgres(), MigrationTools.areUsedBy(deployment));
    }
}
