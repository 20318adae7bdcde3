/** Applications that have only a login, the console and some quarantined events. */
@NullMarked
package org.eeoutbox.console.login;

import org.jspecify.annotations.NullMarked;
