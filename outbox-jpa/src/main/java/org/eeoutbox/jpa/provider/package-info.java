/** What the entity needs from Hibernate and EclipseLink beyond standard JPA. */
@NullMarked
package org.eeoutbox.jpa.provider;

import org.jspecify.annotations.NullMarked;
