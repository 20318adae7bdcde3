/** Finds the WAR or EJB jar that hosts the outbox, and checks the application's layout at deployment. */
@NullMarked
package org.eeoutbox.jpa.wiring;

import org.jspecify.annotations.NullMarked;
