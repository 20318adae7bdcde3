/** The payload format for classes that Protobuf generates. Having this module in the application switches it on. */
@NullMarked
package org.eeoutbox.protobuf;

import org.jspecify.annotations.NullMarked;
