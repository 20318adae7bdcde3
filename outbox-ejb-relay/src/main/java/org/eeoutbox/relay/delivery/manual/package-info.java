/** Hands single events to consumers, for the test kit and for tests on Quarkus. Not for use by applications. */
@NullMarked
package org.eeoutbox.relay.delivery.manual;

import org.jspecify.annotations.NullMarked;
