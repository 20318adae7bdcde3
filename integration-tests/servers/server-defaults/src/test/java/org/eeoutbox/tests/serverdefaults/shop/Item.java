package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

@Entity
@Table(name = "item")
public class Item {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private int article;

    @ManyToOne(fetch = FetchType.LAZY)
    private Basket basket;

    protected Item() {}

    Item(Basket basket, int article) {
        this.basket = basket;
        this.article = article;
    }

    public int getArticle() {
        return article;
    }

    public Basket getBasket() {
        return basket;
    }
}
