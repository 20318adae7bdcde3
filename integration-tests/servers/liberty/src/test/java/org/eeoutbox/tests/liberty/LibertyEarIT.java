package org.eeoutbox.tests.liberty;

import org.eeoutbox.tests.ear.EarContract;

class LibertyEarIT extends EarContract {}
