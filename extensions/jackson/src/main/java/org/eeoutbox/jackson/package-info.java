/** Payloads by Jackson instead of JSON-B. Having this module in the application switches it on. */
@NullMarked
package org.eeoutbox.jackson;

import org.jspecify.annotations.NullMarked;
