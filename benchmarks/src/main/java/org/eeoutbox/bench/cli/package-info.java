/** What a subcommand declares about its options and its build. */
package org.eeoutbox.bench.cli;
