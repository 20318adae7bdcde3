/** Workarounds for Payara and GlassFish: enlisting connections, a second non-XA data source, class loading and undeployment. */
@NullMarked
package org.eeoutbox.jpa.server.payara;

import org.jspecify.annotations.NullMarked;
