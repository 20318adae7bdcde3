package org.eeoutbox.it.classes;

import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.testing.junit.OutboxTest;

@OutboxTest(exclude = JacksonPayloads.class, beans = HugeEventsContract.Printed.class)
class HugeJsonbEventsTest extends HugeEventsContract {}
