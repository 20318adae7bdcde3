package org.eeoutbox.bench.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.kit.Stage;
import org.jspecify.annotations.NullMarked;

/** Commits events at a steady rate, through the outbox or with a send straight after the commit, and answers with their stages. */
@WebServlet({"/stages/outbox", "/stages/direct", "/stages/times"})
@NullMarked
@SuppressWarnings("NullAway.Init") // The container injects and initializes it.
public class StagesServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    transient Writer writer;

    @Resource
    transient ManagedThreadFactory threads;

    private transient KafkaProducer<String, byte[]> producer;

    @Override
    public void init() {
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        System.getProperty("kafka.bootstrap.servers"),
                        "linger.ms",
                        0,
                        "interceptor.classes",
                        StageTimes.Sends.class.getName()),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (request.getServletPath().endsWith("times")) {
            response.getWriter().print(StageTimes.lines());
            return;
        }
        int events = Integer.parseInt(request.getParameter("events"));
        Pacer.Pace pace = new Pacer.Pace(0, events, Integer.parseInt(request.getParameter("rate")), 1);
        StageTimes.reset(events);
        try {
            response.getWriter()
                    .print(Pacer.run(
                            threads,
                            pace,
                            request.getServletPath().endsWith("direct")
                                    ? this::sendDirectly
                                    : one -> commit(one, writer::write)));
        } catch (ExecutionException e) {
            throw new ServletException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }

    private void sendDirectly(List<Pacer.Event> one) {
        Pacer.Event event = one.get(0);
        var record = new ProducerRecord<>(
                System.getProperty("bench.topic"),
                event.aggregate(),
                event.payload().getBytes(StandardCharsets.UTF_8));
        commit(one, writer::writeForDebezium);
        var unused = producer.send(record);
    }

    private static void commit(List<Pacer.Event> one, Consumer<List<Pacer.Event>> transaction) {
        StageTimes.begin(one.get(0).number(), Stage.COMMIT, StageTimes.now());
        transaction.accept(one);
        StageTimes.begin(one.get(0).number(), Stage.WAKE_UP, StageTimes.now());
    }

    @Override
    public void destroy() {
        producer.close();
    }
}
