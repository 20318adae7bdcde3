package org.eeoutbox.relay.consumer;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.Upcaster;

/** What every call needs of the application: its beans, the inbox, and how to decode payloads and redact failures. Thread-safe. */
record ConsumerContext(
        BeanManager beans,
        RequestContexts requests,
        ConsumerSupport support,
        PayloadDecoder decoder,
        Redaction redaction,
        Optional<Tenancy> tenancy,
        Supplier<NodeDirectory> nodes) {

    static ConsumerContext of(Instance<Object> beans, Config config) {
        if (beans.select(ConsumerSupport.class).isUnsatisfied()) {
            throw new OutboxConfigurationException("Typed consumers need outbox-jpa. Add it to the application.");
        }
        ConsumerSupport support = beans.select(ConsumerSupport.class).get();
        RequestContexts requests = new RequestContexts(beans);
        List<PayloadProtector> protectors = Stream.concat(
                        beans.select(PayloadProtector.class).stream(), AesGcmProtector.of(config).stream())
                .toList();
        Instance<PayloadDeserializer> custom = beans.select(PayloadDeserializer.class);
        PayloadDeserializer deserializer = custom.isUnsatisfied() ? support::fromJson : custom.get();
        Function<Type, ValueShape> shapes =
                custom.isUnsatisfied() ? support::shapeOf : PayloadDecoder.shapesOf(deserializer);
        PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(ConsumerContext.class));
        return new ConsumerContext(
                beans.select(BeanManager.class).get(),
                requests,
                support,
                new PayloadDecoder(protectors, beans.select(Upcaster.class), formats, deserializer, shapes),
                new Redaction(protectors),
                Tenancy.of(beans, requests),
                beans.select(NodeDirectory.class)::get);
    }
}
