package org.eeoutbox.jpa.capture;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceProvider;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.hibernate.jpa.HibernatePersistenceProvider;

/** Starts the tests' persistence unit in Java SE. */
enum Provider {
    ECLIPSELINK,
    HIBERNATE;

    /** An application's converter, which must not reach events. */
    @Converter(autoApply = true)
    public static class Shouting implements AttributeConverter<String, String> {

        @Override
        public String convertToDatabaseColumn(String value) {
            return String.valueOf(value).toUpperCase(Locale.ROOT);
        }

        @Override
        public String convertToEntityAttribute(String column) {
            return column;
        }
    }

    /** The same for payloads. */
    @Converter(autoApply = true)
    public static class Blanking implements AttributeConverter<byte[], byte[]> {

        @Override
        public byte[] convertToDatabaseColumn(byte[] value) {
            return new byte[1];
        }

        @Override
        public byte[] convertToEntityAttribute(byte[] column) {
            return column;
        }
    }

    EntityManagerFactory start(DataSource source, Map<String, String> settings) {
        Map<String, Object> properties = new HashMap<>(settings);
        properties.put("jakarta.persistence.nonJtaDataSource", source);
        properties.put("eclipselink.session-name", UUID.randomUUID().toString());
        PersistenceProvider provider = this == HIBERNATE
                ? new HibernatePersistenceProvider()
                : new org.eclipse.persistence.jpa.PersistenceProvider();
        return provider.createEntityManagerFactory("entity", properties);
    }
}
