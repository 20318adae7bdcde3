package org.eeoutbox.jpa.provider;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;

import java.lang.reflect.InvocationHandler;
import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Schema;

/**
 * Adapts EclipseLink's descriptor of the entity to the database, which one mapping file for all databases cannot do.
 * Calls EclipseLink's public API by reflection, because Open Liberty hides those classes from applications.
 */
final class EclipseLinkMapping {

    private final Object descriptor;

    private EclipseLinkMapping(Object descriptor) {
        this.descriptor = descriptor;
    }

    static EntityMapping adapt(Object entityManager, Schema schema) throws ReflectiveOperationException {
        Object session = get(entityManager, "getDatabaseSession");
        EclipseLinkMapping entity = new EclipseLinkMapping(get(session, "getDescriptor", EventRow.class));
        Dialect dialect = schema.dialect();
        if (!dialect.hasUuidType()) {
            entity.storeIdAsBytes(dialect);
        }
        entity.storeTimeInUtc(dialect);
        Optional<String> drawing = dialect.insertDrawingSequence(column -> value(dialect, column));
        InsertText insert = new InsertText(schema, drawing.orElseGet(() -> plainInsert(dialect)));
        entity.insertBy(insert);
        entity.keepOutOfSharedCache(session);
        return new Adapted(insert, drawing.isPresent());
    }

    private record Adapted(InsertText insert, boolean draws) implements EntityMapping {
        @Override
        public boolean canPersist(CallerSql transaction) {
            return insert.isCurrent();
        }

        @Override
        public boolean drawsSequences() {
            return draws;
        }
    }

    /** The shared cache mode ALL overrides the mapping file, but the relay deletes rows behind the provider's back. */
    private void keepOutOfSharedCache(Object session) throws ReflectiveOperationException {
        Class<?> type = descriptor.getClass();
        Class<?> isolation = type.getMethod("getCacheIsolation").getReturnType();
        call(descriptor, "setCacheIsolation", isolation.getField("ISOLATED").get(null));
        // EclipseLink derives these two from the isolation when the unit starts.
        call(
                descriptor,
                "setUnitOfWorkCacheIsolationLevel",
                type.getField("ISOLATE_CACHE_ALWAYS").get(null));
        call(get(session, "getProject"), "setHasIsolatedClasses", true);
    }

    /** Names the schema, so that the row reaches the relay even if the connection is switched to a tenant's schema. */
    private void insertBy(InsertText insert) throws ReflectiveOperationException {
        Object queries = get(descriptor, "getQueryManager");
        call(queries, "setInsertSQLString", insert.text());
        // One @Multitenant entity makes the unit reject native SQL. Only this statement is exempted.
        call(get(queries, "getInsertQuery"), "setAllowNativeSQLQuery", true);
    }

    private static String plainInsert(Dialect dialect) {
        return Stream.of(EventColumns.CAPTURED.split(", "))
                .map(column -> value(dialect, column))
                .collect(Collectors.joining(
                        ", ", "INSERT INTO outbox_event (" + EventColumns.CAPTURED + ") VALUES (", ")"));
    }

    /** Some versions bind a UUID as text. */
    private static String value(Dialect dialect, String column) {
        return column.equals("id") && dialect.hasUuidType()
                ? dialect.uuidParameter().replace("?", "#id")
                : "#" + column;
    }

    private void storeIdAsBytes(Dialect dialect) throws ReflectiveOperationException {
        convert("id", byte[].class, dialect::parameter, EclipseLinkMapping::readUuid);
        // Keys bypass the converter, and EclipseLink cannot convert between bytes and UUID by itself.
        call(get(descriptor, "getObjectBuilder"), "setPrimaryKeyClassifications", List.of(Object.class));
        // Only this kind of key compares arrays by content.
        Class<?> keys = descriptor.getClass().getMethod("getCacheKeyType").getReturnType();
        call(descriptor, "setCacheKeyType", keys.getField("CACHE_ID").get(null));
    }

    private void storeTimeInUtc(Dialect dialect) throws ReflectiveOperationException {
        Object mapping = convert(
                "occurredAt",
                dialect.entityTime(Instant.EPOCH).getClass(),
                value -> value instanceof OffsetDateTime time ? dialect.entityTime(time.toInstant()) : value,
                column -> readTime(column, dialect.hasZonedTimeType()));
        if (!dialect.hasZonedTimeType()) {
            call(mapping, "setFieldType", Types.VARCHAR);
        }
    }

    /** Replaces the converter of an attribute, and returns the attribute's mapping. */
    private Object convert(String attribute, Class<?> bound, UnaryOperator<Object> write, UnaryOperator<Object> read)
            throws ReflectiveOperationException {
        Object mapping = get(descriptor, "getMappingForAttributeName", attribute);
        Class<?> type = mapping.getClass().getMethod("getConverter").getReturnType();
        InvocationHandler converter = (self, method, arguments) -> switch (method.getName()) {
            case "convertObjectValueToDataValue" -> arguments[0] == null ? null : write.apply(arguments[0]);
            case "convertDataValueToObjectValue" -> arguments[0] == null ? null : read.apply(arguments[0]);
            case "isMutable" -> false;
            case "initialize" -> null;
            default -> method.invoke(this, arguments);
        };
        call(mapping, "setConverter", Reflection.implement(type, converter));
        call(mapping, "setFieldClassification", bound);
        return mapping;
    }

    private static Object readUuid(Object column) {
        if (column instanceof byte[] bytes) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new UUID(buffer.getLong(), buffer.getLong());
        }
        return column;
    }

    private static Object readTime(Object column, boolean zoned) {
        if (!zoned) {
            return LocalDateTime.parse(column.toString().replace(' ', 'T')).atOffset(ZoneOffset.UTC);
        }
        return column instanceof Timestamp time
                ? time.toInstant().atOffset(ZoneOffset.UTC)
                : OffsetDateTime.parse(column.toString());
    }
}
