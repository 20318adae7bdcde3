package org.eeoutbox.jpa.provider;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.eeoutbox.internal.persistence.HibernateColumns;
import org.eeoutbox.internal.persistence.HibernateColumns.Binding;
import org.eeoutbox.internal.persistence.HibernateColumns.Column;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Schema;

/** Checks Hibernate's mapping, and persists with Hibernate's own INSERT where {@link HibernateInsert} does not apply. */
record HibernateMapping(Schema schema) implements EntityMapping {

    private static final List<String> COLUMNS = List.of(EventColumns.ALL.split(", ", -1));

    static EntityMapping adapt(Object session, Schema schema) {
        HibernateMapping mapping = new HibernateMapping(schema);
        return mapping.mismatch(session)
                .map(EntityMapping::unusable)
                .or(() -> HibernateInsert.install(session, schema))
                .orElse(mapping);
    }

    /** Hibernate's INSERT follows the connection, which may have been switched to a tenant's schema. */
    @Override
    public boolean canPersist(CallerSql transaction) {
        return transaction.query(schema.dialect().eventSchemaQuery()).stream()
                .anyMatch(row -> schema.home().equals(row[0]));
    }

    /** Finds what a naming strategy, a default schema or a type preference of the application has changed. */
    private Optional<String> mismatch(Object session) {
        Optional<HibernateColumns> columns = ServiceLoader.load(HibernateColumns.class, EventRow.class.getClassLoader())
                .findFirst();
        if (columns.isEmpty()) {
            return Optional.of("outbox-hibernate, which the starters include, is not in the application");
        }
        List<Column> mapped = columns.get().of(session, EventRow.class);
        // The mapping file leaves this one to the provider's defaults.
        if (mapped.stream().noneMatch(column -> column.name().equalsIgnoreCase("payload"))) {
            return Optional.of("Hibernate maps no column named payload");
        }
        return mapped.stream()
                .filter(column -> !isInTable(column) || !hasRightType(column))
                .findFirst()
                .map(column -> "the unit's settings change the name or type of Hibernate's column " + column.table()
                        + "." + column.name());
    }

    private boolean isInTable(Column column) {
        return List.of("outbox_event", schema.home() + ".outbox_event").contains(column.table())
                && COLUMNS.contains(column.name());
    }

    private boolean hasRightType(Column column) {
        Binding type = column.binding();
        return switch (column.name()) {
            case "id" -> type == (schema.dialect().hasUuidType() ? Binding.UUID : Binding.BINARY);
            case "occurred_at" ->
                type == Binding.TIMESTAMP_UTC
                        || (type == Binding.TIMESTAMP_WITH_TIMEZONE
                                && schema.dialect().hasZonedTimeType());
            default -> type != Binding.CONVERTED;
        };
    }
}
