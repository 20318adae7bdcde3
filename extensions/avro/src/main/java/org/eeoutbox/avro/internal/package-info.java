/** Not part of the API. */
@NullMarked
package org.eeoutbox.avro.internal;

import org.jspecify.annotations.NullMarked;
