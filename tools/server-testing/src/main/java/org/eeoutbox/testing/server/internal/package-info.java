/** Follows a test's events through a running relay, on a server and on Quarkus. Not for use by applications. */
@NullMarked
package org.eeoutbox.testing.server.internal;

import org.jspecify.annotations.NullMarked;
