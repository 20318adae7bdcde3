package org.eeoutbox.hibernate;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.persistence.HibernateColumns;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.SqlTypes;

/** Reads an entity's columns from Hibernate's run-time metamodel. */
public final class MetamodelColumns implements HibernateColumns {

    @Override
    public List<Column> of(Object session, Class<?> type) {
        EntityPersister entity = ((SharedSessionContractImplementor) session)
                .getFactory()
                .getMappingMetamodel()
                .getEntityDescriptor(type);
        List<SelectableMapping> columns = new ArrayList<>();
        entity.getIdentifierMapping().forEachSelectable((index, column) -> columns.add(column));
        entity.forEachAttributeMapping(
                attribute -> attribute.forEachSelectable((index, column) -> columns.add(column)));
        return columns.stream()
                .map(column -> new Column(
                        column.getContainingTableExpression(),
                        column.getSelectionExpression(),
                        binding(column.getJdbcMapping())))
                .toList();
    }

    private static Binding binding(JdbcMapping mapping) {
        if (mapping.getValueConverter() != null || mapping.getJdbcType().isNationalized()) {
            return Binding.CONVERTED;
        }
        return switch (mapping.getJdbcType().getDefaultSqlTypeCode()) {
            case SqlTypes.UUID -> Binding.UUID;
            case SqlTypes.BINARY -> Binding.BINARY;
            case SqlTypes.TIMESTAMP_UTC -> Binding.TIMESTAMP_UTC;
            case SqlTypes.TIMESTAMP_WITH_TIMEZONE -> Binding.TIMESTAMP_WITH_TIMEZONE;
            default -> Binding.OTHER;
        };
    }
}
