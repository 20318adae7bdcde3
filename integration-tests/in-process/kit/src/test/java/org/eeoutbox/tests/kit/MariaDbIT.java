package org.eeoutbox.tests.kit;

import org.eeoutbox.testing.junit.OutboxTest;

@OutboxTest(beans = Shop.class, database = LabDatabase.OnMariaDb.class)
class MariaDbIT extends OwnDatabaseContract {}
