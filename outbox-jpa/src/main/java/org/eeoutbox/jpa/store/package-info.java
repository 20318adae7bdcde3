/** The tables by JDBC: the relay's store, and the state transitions that it shares with operations. */
package org.eeoutbox.jpa.store;
