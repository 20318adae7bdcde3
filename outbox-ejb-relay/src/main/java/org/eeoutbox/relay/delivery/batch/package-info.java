/**
 * Delivers several events to a consumer in one transaction. A batch either completes its events or leaves them to
 * single delivery.
 */
@NullMarked
package org.eeoutbox.relay.delivery.batch;

import org.jspecify.annotations.NullMarked;
