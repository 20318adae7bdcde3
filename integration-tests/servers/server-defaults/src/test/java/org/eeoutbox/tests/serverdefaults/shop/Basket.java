package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Table;
import java.util.ArrayList;
import java.util.List;

@Entity
@Table(name = "basket")
public class Basket {
    @Id
    private int id;

    private int visits;

    @OneToMany(mappedBy = "basket", cascade = CascadeType.ALL, orphanRemoval = true)
    @OrderBy("article")
    private List<Item> items = new ArrayList<>();

    public List<Item> getItems() {
        return items;
    }

    public int visit() {
        return ++visits;
    }
}
