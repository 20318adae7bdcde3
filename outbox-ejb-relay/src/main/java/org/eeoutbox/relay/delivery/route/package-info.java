/**
 * Finds the aggregate, the tenant and the store of an event, and holds back the events of an unavailable store or of a
 * tenant with too many slow calls.
 */
@NullMarked
package org.eeoutbox.relay.delivery.route;

import org.jspecify.annotations.NullMarked;
