/** Reflection on event classes, and access by name to the classes of servers, JPA providers and connectors. Not API. */
@NullMarked
package org.eeoutbox.internal.reflect;

import org.jspecify.annotations.NullMarked;
