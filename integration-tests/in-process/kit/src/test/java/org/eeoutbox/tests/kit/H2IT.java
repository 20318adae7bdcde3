package org.eeoutbox.tests.kit;

import org.eeoutbox.testing.junit.OutboxTest;

@OutboxTest(beans = Shop.class)
class H2IT extends TestOutboxContract {}
