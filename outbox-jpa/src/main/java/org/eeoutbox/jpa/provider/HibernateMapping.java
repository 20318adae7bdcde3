package org.eeoutbox.jpa.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Schema;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.SqlTypes;

/** Hibernate's mapping cannot be changed once the unit has started, so it is only checked. */
record HibernateMapping(Schema schema) implements EntityMapping {

    private static final List<String> COLUMNS = List.of(EventColumns.ALL.split(", ", -1));

    /** Hibernate's INSERT follows the connection, which may have been switched to a tenant's schema. */
    @Override
    public boolean canPersist(CallerSql transaction) {
        return transaction.query(schema.dialect().eventSchemaQuery()).stream()
                .anyMatch(row -> schema.home().equals(row[0]));
    }

    /** Finds what a naming strategy, a default schema or a type preference of the application has changed. */
    Optional<String> mismatch(Object session) {
        EntityPersister entity = ((SharedSessionContractImplementor) session)
                .getFactory()
                .getMappingMetamodel()
                .getEntityDescriptor(EventRow.class);
        List<SelectableMapping> columns = new ArrayList<>();
        entity.getIdentifierMapping().forEachSelectable((index, column) -> columns.add(column));
        entity.forEachAttributeMapping(
                attribute -> attribute.forEachSelectable((index, column) -> columns.add(column)));
        return columns.stream()
                .filter(column -> !isInTable(column) || !hasRightType(column))
                .findFirst()
                .map(column -> "the unit's settings change the name or type of Hibernate's column "
                        + column.getContainingTableExpression() + "." + column.getSelectionExpression());
    }

    private boolean isInTable(SelectableMapping column) {
        return List.of("outbox_event", schema.home() + ".outbox_event").contains(column.getContainingTableExpression())
                && COLUMNS.contains(column.getSelectionExpression());
    }

    private boolean hasRightType(SelectableMapping column) {
        if (column.getJdbcMapping().getValueConverter() != null) {
            return false;
        }
        int type = column.getJdbcMapping().getJdbcType().getDefaultSqlTypeCode();
        return switch (column.getSelectionExpression()) {
            case "id" -> type == (schema.dialect().hasUuidType() ? SqlTypes.UUID : SqlTypes.BINARY);
            case "occurred_at" ->
                type == SqlTypes.TIMESTAMP_UTC
                        || (type == SqlTypes.TIMESTAMP_WITH_TIMEZONE
                                && schema.dialect().hasZonedTimeType());
            default -> !column.getJdbcMapping().getJdbcType().isNationalized();
        };
    }
}
