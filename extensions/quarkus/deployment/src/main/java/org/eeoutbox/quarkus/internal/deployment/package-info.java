/** The build steps, which find the application's classes and change its beans as the outbox's plan requires. Not for use by applications. */
@NullMarked
package org.eeoutbox.quarkus.internal.deployment;

import org.jspecify.annotations.NullMarked;
