/** What the test kit shares with the support for tests on Quarkus and on servers. */
@NullMarked
package org.eeoutbox.internal.testing;

import org.jspecify.annotations.NullMarked;
