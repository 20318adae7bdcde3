package org.eeoutbox.it.classes;

import org.eeoutbox.testing.junit.OutboxTest;

@OutboxTest(beans = HugeEventsContract.Printed.class)
class HugeJacksonEventsTest extends HugeEventsContract {}
