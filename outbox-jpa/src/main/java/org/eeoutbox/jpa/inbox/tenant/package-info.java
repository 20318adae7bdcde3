/** Selects the inbox of an event's tenant, and calls {@code Tenants.afterBegin} in a consumer's transactions. */
@NullMarked
package org.eeoutbox.jpa.inbox.tenant;

import org.jspecify.annotations.NullMarked;
