/** Events whose number format is on their package. */
@JsonbNumberFormat("#0.00")
@NullMarked
package org.eeoutbox.jpa.capture.formatted;

import jakarta.json.bind.annotation.JsonbNumberFormat;
import org.jspecify.annotations.NullMarked;
