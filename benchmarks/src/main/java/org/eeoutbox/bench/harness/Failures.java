package org.eeoutbox.bench.harness;

import java.util.ArrayList;
import java.util.List;

/** What has gone wrong. Whoever fails does so alone: the others are measured all the same. Safe for use by several threads. */
public final class Failures {

    private final List<String> sentences = new ArrayList<>();

    /** Something that may fail. */
    public interface Attempt {
        void run() throws Exception;
    }

    /**
     * Notes a failure instead of throwing it.
     *
     * @param who fails then
     * @return whether it went well
     */
    public boolean alone(String who, Attempt attempt) throws InterruptedException {
        try {
            attempt.run();
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            add(who + " failed: " + (e instanceof IllegalStateException ? e.getMessage() : e));
            return false;
        }
    }

    /** Tells at once, too, for a run takes long. */
    public synchronized void add(String sentence) {
        System.err.println("bench: " + sentence);
        sentences.add(sentence);
    }

    public synchronized List<String> sentences() {
        return List.copyOf(sentences);
    }
}
