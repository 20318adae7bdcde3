package enterprise.core;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Purchase {
    @Id
    String id = "";

    private boolean reminded;

    void markReminded() {
        reminded = true;
    }
}
