package enterprise.core;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
public class JournalEntry {
    @Id
    String id = UUID.randomUUID().toString();

    String purchase = "";
    String description = "";
}
