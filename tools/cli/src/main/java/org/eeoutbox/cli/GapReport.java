package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonValue;
import java.io.PrintWriter;
import java.util.List;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.NullMarked;

/** What {@code status} says about the events that consumers have missed. */
@NullMarked
record GapReport(List<ConsumerGap> gaps) {

    void print(PrintWriter out) {
        for (ConsumerGap gap : gaps) {
            out.println(Texts.cell(gap.explanation(), Integer.MAX_VALUE));
            gap.command().ifPresent(line -> out.println("  " + ShellWord.printable(line)));
        }
    }

    JsonArrayBuilder json() {
        JsonArrayBuilder all = jsonp().createArrayBuilder();
        for (ConsumerGap gap : gaps) {
            all.add(jsonp().createObjectBuilder()
                    .add("channel", gap.channel())
                    .add("consumer", gap.consumer())
                    .add("type", gap.type().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL))
                    .add("from", gap.from().toString())
                    .add("until", gap.until().toString())
                    .add("explanation", gap.explanation())
                    .add(
                            "command",
                            gap.command().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL)));
        }
        return all;
    }
}
