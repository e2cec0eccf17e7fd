package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.engine.module.Act;
import dev.rappel.shards.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Stops the runs on one cluster at the engine's {@code TestHaltPoint}: after each distinct changing act on its first
 * host, and after each interruption on its last host too. The first run's plan says which of them must be reached.
 */
final class HaltPoints implements SweepMoment {
    /** Host numbers, versions, times and IDs, which differ between hosts and runs. */
    private static final Pattern VARYING = Pattern.compile("\\p{XDigit}*\\d[\\p{XDigit}.]*");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** How long a halt waits for the acts of other hosts, which may in turn be waiting for the halted host. */
    private static final Duration OTHER_ACTS_TIMEOUT = Duration.ofSeconds(15);

    /** @param host 1 for the first host on which the act occurs, and so on */
    private record Point(String act, int host) {
        @Override
        public String toString() {
            return act + ", host " + host;
        }
    }

    private final Path classPath;
    private final Path held;
    private final Set<Point> planned = new LinkedHashSet<>();
    private final Set<Point> reached = new HashSet<>();
    private final Map<String, List<String>> hostsByAct = new HashMap<>();
    private final int limit;
    private final Predicate<String> isRace;
    private boolean hasPlan;
    private boolean isSample;

    /**
     * @param directory an empty one
     * @param limit if the plan has more points, the seed chooses that many
     * @param isRace whether a run may pass a point by
     */
    HaltPoints(Path directory, int limit, Predicate<String> isRace) throws IOException {
        this.limit = limit;
        this.isRace = isRace;
        this.classPath = directory;
        this.held = Files.createDirectories(directory.resolve("dev/rappel/engine/run/state/halt-points"));
    }

    @Override
    public Optional<Path> prepareRun() throws IOException {
        for (String left : heldActs()) {
            Files.delete(held.resolve(left));
        }
        return Optional.of(classPath);
    }

    @Override
    public Optional<JsonNode> await(FaultedRun run) throws IOException, InterruptedException {
        if (!hasPlan) {
            hasPlan = true;
            run.await(event -> FaultMoment.is(event, "run_started"), 1).ifPresent(this::readPlan);
        }
        while (run.isAlive()) {
            Map<String, JsonNode> running = runningActs(run);
            for (String file : heldActs()) {
                // The file may be seen before the event is read.
                JsonNode act = running.get(file);
                if (act != null && isDue(pointOf(act))) {
                    haltOthers(run);
                    return Optional.of(act);
                } else if (act != null) {
                    Files.delete(held.resolve(file));
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    List<String> unreached() {
        return planned.stream()
                .filter(point -> !reached.contains(point))
                .map(Point::toString)
                .filter(isRace.negate())
                .toList();
    }

    private boolean isDue(Point point) {
        return !reached.contains(point) && (planned.contains(point) || (point.host() == 1 && !isSample));
    }

    /** Lets the acts that run on other hosts reach their halt points, so that the kill comes in the middle of none. */
    private void haltOthers(FaultedRun run) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OTHER_ACTS_TIMEOUT.toNanos();
        while (!heldActs().containsAll(runningActs(run).keySet()) && System.nanoTime() < deadline) {
            Thread.sleep(POLL_INTERVAL);
        }
        Map<String, JsonNode> running = runningActs(run);
        heldActs().stream().filter(running::containsKey).forEach(file -> reached.add(pointOf(running.get(file))));
    }

    private void readPlan(JsonNode runStarted) {
        for (JsonNode play : runStarted.at("/plan/plays")) {
            for (JsonNode task : play.path("tasks")) {
                Map<String, Set<String>> interrupted = new HashMap<>();
                for (JsonNode host : task.path("hosts")) {
                    host.findValues("acts").stream()
                            .flatMap(JsonNode::valueStream)
                            .filter(HaltPoints::changes)
                            .forEach(act -> {
                                String name = name(task, act);
                                planned.add(new Point(name, 1));
                                if (act.path("disrupts").asBoolean(false)) {
                                    interrupted
                                            .computeIfAbsent(name, _ -> new HashSet<>())
                                            .add(host.path("host").asString(""));
                                }
                            });
                }
                interrupted.forEach((name, hosts) -> planned.add(new Point(name, hosts.size())));
            }
        }
        isSample = planned.size() > limit;
        if (isSample) {
            planned.removeIf(point -> isRace.test(point.toString()));
            planned.retainAll(Seed.sample(limit, List.copyOf(planned)));
        }
    }

    private Point pointOf(JsonNode event) {
        String name = name(event, event.path("act"));
        String host = event.path("host").asString("");
        List<String> hosts = hostsByAct.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!hosts.contains(host)) {
            hosts.add(host);
        }
        return new Point(name, hosts.indexOf(host) + 1);
    }

    /** Of the description, only the first word is the same in the plan and in a resumed run: stop, start, restart. */
    private static String name(JsonNode task, JsonNode act) {
        String verb = act.path("description").asString("").split("[\\s:,;]", 2)[0];
        String name = "%s [%s] %s %s"
                .formatted(
                        task.path("title").asString(""),
                        act.path("kind").asString(""),
                        act.path("subject").asString(""),
                        verb);
        return VARYING.matcher(name).replaceAll("#");
    }

    /** Returns the changing acts that have started and not ended, by the name of their file. */
    private static Map<String, JsonNode> runningActs(FaultedRun run) {
        Map<String, JsonNode> running = new HashMap<>();
        for (JsonNode event : run.events()) {
            if (FaultMoment.is(event, "act_started") && changes(event.path("act"))) {
                running.put(file(event), event);
            } else if (FaultMoment.is(event, "act_ended")) {
                running.remove(file(event));
            }
        }
        return running;
    }

    private static String file(JsonNode event) {
        return "%s %s %s %s %s %s"
                .formatted(
                        event.path("play"),
                        event.path("task"),
                        event.path("turn"),
                        event.path("number"),
                        event.path("remedy").asBoolean(false),
                        event.path("host").asString(""));
    }

    private static boolean changes(JsonNode act) {
        return Act.Kind.valueOf(act.path("kind").asString("").toUpperCase(Locale.ROOT))
                .changes();
    }

    private List<String> heldActs() throws IOException {
        try (Stream<Path> files = Files.list(held)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
