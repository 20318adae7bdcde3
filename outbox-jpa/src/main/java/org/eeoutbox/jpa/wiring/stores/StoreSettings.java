package org.eeoutbox.jpa.wiring.stores;

import java.util.Optional;
import java.util.Set;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;

/**
 * What the store's beans need of the deployment.
 *
 * @param dataSource the JNDI name from the persistence unit
 * @param traits what tells this application from others of the same name
 */
public record StoreSettings(
        String dataSource,
        Set<String> channels,
        int shards,
        Schema.Mode schema,
        RetentionPeriods retention,
        TableNames tables,
        Optional<ReaderSettings> reader,
        Optional<Runnable> generation,
        Set<String> traits) {}
