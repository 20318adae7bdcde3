/** The part of a Jakarta EE server that the test kit needs: CDI, JTA, JPA and JNDI. Not API. */
@NullMarked
package org.eeoutbox.testing.internal;

import org.jspecify.annotations.NullMarked;
