/** Measures an application with a database per tenant. */
package org.eeoutbox.bench.suite.stores;
