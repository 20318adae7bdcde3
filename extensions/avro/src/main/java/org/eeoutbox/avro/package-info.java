/** The payload format for classes that Avro generates. Having this module in the application switches it on. */
@NullMarked
package org.eeoutbox.avro;

import org.jspecify.annotations.NullMarked;
