package org.eeoutbox.examples.recipes;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** One row for each response that stops requests, so that concurrent calls never update the same row. */
@Entity
@Table(name = "webhook_hold")
public class WebhookHold {

    @Id
    String id = UUID.randomUUID().toString();

    @Column(length = 2000)
    String url = "";

    @Column(name = "until_millis")
    long untilMillis;
}
