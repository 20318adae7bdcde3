/** Consumers that call an EJB with {@code @RolesAllowed}. */
@NullMarked
package org.eeoutbox.console.roles;

import org.jspecify.annotations.NullMarked;
