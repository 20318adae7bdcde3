/** Tests a broker binding and its connector against a real broker. */
@NullMarked
package org.eeoutbox.testing.broker;

import org.jspecify.annotations.NullMarked;
