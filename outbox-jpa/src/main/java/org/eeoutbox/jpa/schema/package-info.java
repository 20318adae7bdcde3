/** The stored form: schema versions, where the tables are, and conventions that all releases share. */
@NullMarked
package org.eeoutbox.jpa.schema;

import org.jspecify.annotations.NullMarked;
