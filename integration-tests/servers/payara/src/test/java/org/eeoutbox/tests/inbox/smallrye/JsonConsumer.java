package org.eeoutbox.tests.inbox.smallrye;

import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.ByteArrayInputStream;
import org.apache.kafka.common.serialization.Deserializer;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.inbox.Invoice;
import org.jspecify.annotations.NullMarked;

/** Joins the WAR of InboxIT through its package. It is here because the shared suite may not depend on SmallRye. */
@NullMarked
@ApplicationScoped
public class JsonConsumer {

    @PersistenceContext
    EntityManager em;

    @Incoming("json")
    @Idempotent("json")
    public void json(JsonObject body, IncomingKafkaRecordMetadata<?, ?> metadata) {
        em.persist(new Invoice(body.toString()));
    }

    /** Reads a record's value with JSON-P. */
    public static class JsonDeserializer implements Deserializer<JsonObject> {
        @Override
        public JsonObject deserialize(String topic, byte[] value) {
            try (JsonReader reader = Json.createReader(new ByteArrayInputStream(value))) {
                return reader.readObject();
            }
        }
    }
}
