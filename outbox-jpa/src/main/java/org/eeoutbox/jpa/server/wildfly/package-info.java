/** Workarounds for WildFly. */
@NullMarked
package org.eeoutbox.jpa.server.wildfly;

import org.jspecify.annotations.NullMarked;
