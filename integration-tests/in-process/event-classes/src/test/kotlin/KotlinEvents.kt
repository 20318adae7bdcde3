package org.eeoutbox.it.classes

import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.module.kotlin.registerKotlinModule
import jakarta.enterprise.context.Dependent
import jakarta.enterprise.inject.Produces
import java.math.BigDecimal
import org.eeoutbox.AggregateId
import org.eeoutbox.EventHeader
import org.eeoutbox.Outboxed
import org.eeoutbox.jackson.JacksonPayloads

@Outboxed(aggregate = "order", type = "kotlin.record", channel = "orders")
@JvmRecord
data class KotlinRecord(@AggregateId @EventHeader val orderId: String, val total: BigDecimal)

@Outboxed(aggregate = "order", type = "kotlin.data", channel = "orders")
data class KotlinData(@AggregateId val orderId: String, val total: BigDecimal, val isGift: Boolean = false) {
    val label by lazy { "$orderId: $total" }
}

@Outboxed(aggregate = "order", type = "kotlin.single", channel = "orders")
data class KotlinSingle(@AggregateId val orderId: String)

@Dependent
class KotlinMapper {
    @Produces
    fun mapper(): ObjectMapper = JacksonPayloads.defaultMapper().registerKotlinModule()
}
