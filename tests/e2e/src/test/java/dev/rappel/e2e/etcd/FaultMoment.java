package dev.rappel.e2e.etcd;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The moment at which a fault is injected: shortly after the nth event of a kind. Counting events
 * makes it independent of the machine's speed.
 *
 * @param name a label for the test's output
 */
public record FaultMoment(String name, Predicate<JsonNode> kind, int number, int millis) {
    /** A random moment in a three-member run, biased towards restarts. */
    public static FaultMoment any(Random random) {
        int millis = random.nextInt(800);
        int member = 1 + random.nextInt(3);
        return List.of(
                        new FaultMoment("event", _ -> true, 1 + random.nextInt(110), millis),
                        new FaultMoment("act", event -> is(event, "act_started"), 1 + random.nextInt(12), millis),
                        new FaultMoment("restart", FaultMoment::restarts, member, millis),
                        new FaultMoment("guard passed", FaultMoment::allowed, member, millis))
                .get(random.nextInt(4));
    }

    public static FaultMoment beginning() {
        return new FaultMoment("event", _ -> true, 1, 0);
    }

    /** Right after the guard has allowed a restart. */
    public static FaultMoment allowed(Random random) {
        return new FaultMoment("guard passed", FaultMoment::allowed, 1 + random.nextInt(3), 0);
    }

    /** Waits for the moment, and returns whether the run is still in progress. */
    public boolean await(FaultedRun run) throws InterruptedException {
        if (run.await(kind, number).isEmpty()) {
            return false;
        }
        TimeUnit.MILLISECONDS.sleep(millis);
        return run.isAlive();
    }

    public static boolean is(JsonNode event, String name) {
        return event.path("event").asString("").equals(name);
    }

    private static boolean restarts(JsonNode event) {
        return is(event, "act_started") && disrupts(event);
    }

    private static boolean allowed(JsonNode event) {
        return is(event, "guarded") && event.path("allowed").asBoolean(false) && disrupts(event);
    }

    public static boolean disrupts(JsonNode event) {
        return event.path("act").path("disrupts").asBoolean(false);
    }

    @Override
    public String toString() {
        return "%s %d + %d ms".formatted(name, number, millis);
    }
}
