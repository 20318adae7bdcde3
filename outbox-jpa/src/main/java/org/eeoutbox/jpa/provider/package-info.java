/** What capture and the inbox need from Hibernate and EclipseLink beyond standard JPA. */
@NullMarked
package org.eeoutbox.jpa.provider;

import org.jspecify.annotations.NullMarked;
