/**
 * Delivers events to typed consumers. Not for use by applications.
 *
 * <pre>
 * source ──▶ schedule ──▶ call ──▶ verdict ──▶ table ──▶ action
 * local, broker                    rules                 carried out by the source, or by park
 * </pre>
 *
 * <p>This package only wires those parts together.
 */
@NullMarked
package org.eeoutbox.relay.delivery;

import org.jspecify.annotations.NullMarked;
