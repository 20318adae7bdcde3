/** What the tests of a Quarkus application use. */
@NullMarked
package org.eeoutbox.quarkus;

import org.jspecify.annotations.NullMarked;
