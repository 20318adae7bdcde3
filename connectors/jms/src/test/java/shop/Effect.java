package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** A row that a consumer writes in its transaction. */
@Entity
public class Effect {
    @Id
    public String id = UUID.randomUUID().toString();

    public String consumer = "";
    public String detail = "";
    public long nanos = System.nanoTime();

    static Effect of(String consumer, String detail) {
        Effect effect = new Effect();
        effect.consumer = consumer;
        effect.detail = detail;
        return effect;
    }
}
