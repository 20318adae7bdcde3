package org.eeoutbox.tests.kit;

import org.eeoutbox.testing.junit.OutboxTest;

@OutboxTest(beans = Shop.class, database = LabDatabase.OnMySql.class)
class MySqlIT extends OwnDatabaseContract {}
