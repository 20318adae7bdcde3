/** The application's stores, which are the outbox tables behind each data source, and their CDI beans. */
@NullMarked
package org.eeoutbox.jpa.wiring.stores;

import org.jspecify.annotations.NullMarked;
