/** What outbox-kafka shares with the relay's Kafka binding. Not API. */
@NullMarked
package org.eeoutbox.internal.kafka;

import org.jspecify.annotations.NullMarked;
