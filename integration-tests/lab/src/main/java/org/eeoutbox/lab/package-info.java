/**
 * Real databases, brokers and application servers as processes of their own, for tests, demos and fault runs.
 *
 * <p>Every process is tied to the JVM that started it: it ends when that JVM ends, even by SIGKILL. The lab belongs
 * on the class path of a client JVM only; of its classes, just {@code KafkaTopic} and {@code OutboxScripts}
 * may run inside a server.
 */
package org.eeoutbox.lab;
