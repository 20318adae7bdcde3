/** Finds the aggregate, the tenant and the store of an event, and holds back the events of a store that is in trouble. */
@NullMarked
package org.eeoutbox.relay.delivery.route;

import org.jspecify.annotations.NullMarked;
