/** The only code that compiles against Hibernate; no API. The entity and generation contracts of outbox-jpa test it. */
@NullMarked
package org.eeoutbox.hibernate;

import org.jspecify.annotations.NullMarked;
