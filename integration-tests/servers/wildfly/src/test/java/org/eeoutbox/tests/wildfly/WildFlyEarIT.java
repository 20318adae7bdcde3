package org.eeoutbox.tests.wildfly;

import org.eeoutbox.tests.ear.EarContract;

class WildFlyEarIT extends EarContract {}
