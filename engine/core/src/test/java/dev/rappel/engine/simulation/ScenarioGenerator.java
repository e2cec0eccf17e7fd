package dev.rappel.engine.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Derives a {@link Scenario} from a seed. */
final class ScenarioGenerator {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3");

    /** The cost of a scenario grows with the square of its tasks, and most faults need only a few. */
    private static final int SMALL_PLAYBOOK = 7;

    private static final int LARGE_PLAYBOOK = 16;

    /** The seeds from this one on have a service that rewrites its configuration, and edit it more often. */
    private static final long FIRST_REWRITING_SEED = 1_000_001;

    private final long seed;
    private final boolean rewritesConfig;
    private final SplittableRandom random;
    private int taskCount;

    /** The conditions on results that the current play has registered so far. */
    private final List<String> conditions = new ArrayList<>();

    /** The names of the current play's handlers. */
    private List<String> handlerNames = List.of();

    private ScenarioGenerator(long seed) {
        this.seed = seed;
        this.rewritesConfig = seed >= FIRST_REWRITING_SEED;
        this.random = new SplittableRandom(seed);
    }

    static Scenario generate(long seed) {
        ScenarioGenerator generator = new ScenarioGenerator(seed);
        int maxTasks = generator.chance(4) ? LARGE_PLAYBOOK : SMALL_PLAYBOOK;
        Scenario scenario;
        do {
            scenario = generator.scenario();
        } while (generator.taskCount > maxTasks);
        return generator.withLateEvents(scenario);
    }

    /** Sometimes adds soak times, and the crash of a member that has already been checked. */
    private Scenario withLateEvents(Scenario scenario) {
        List<Scenario.PlaySpec> plays = scenario.plays().stream()
                .map(play -> chance(25) ? play.withSoak() : play)
                .toList();
        if (!chance(20)) {
            return scenario.with(plays, scenario.faults());
        }
        String task = pick(plays.getLast().calls().toList()).name();
        Fault crash = new Fault(
                oneOf(Fault.Kind.LATE_CRASH, Fault.Kind.LATE_RESPAWN),
                task,
                scenario.hosts().getFirst(),
                "");
        // Another fault would mostly end the run first.
        return scenario.with(plays, chance(75) ? List.of(crash) : Lists.append(scenario.faults(), crash));
    }

    private Scenario scenario() {
        taskCount = 0;
        List<String> hosts = new ArrayList<>(HOSTS);
        Collections.shuffle(hosts, random);
        List<Scenario.PlaySpec> plays =
                Stream.generate(this::play).limit(oneOf(1, 1, 1, 1, 2, 2)).toList();
        List<String> tasks = plays.stream()
                .flatMap(Scenario.PlaySpec::calls)
                .map(TaskSpec.Call::name)
                .toList();
        return new Scenario(
                seed, List.copyOf(hosts), pick(HOSTS), chance(70), chance(92), rewritesConfig, plays, faults(tasks));
    }

    private List<Fault> faults(List<String> tasks) {
        List<Fault> faults = new ArrayList<>();
        String host = pick(HOSTS);
        if (chance(65)) {
            // A late failure leaves more to roll back.
            int first = random.nextInt(tasks.size());
            String task = tasks.get(Math.max(first, random.nextInt(tasks.size())));
            faults.add(new Fault(oneOf(Fault.Kind.TASK_FAILS, Fault.Kind.TASK_FAILS_ONCE), task, host, ""));
        }
        if (chance(45)) {
            List<Fault.Kind> kinds = Stream.of(Fault.Kind.values())
                    .filter(kind -> !kind.isLate())
                    .toList();
            faults.add(new Fault(pick(kinds), pick(tasks), chance(60) ? host : pick(HOSTS), file()));
        }
        return List.copyOf(faults);
    }

    private Scenario.PlaySpec play() {
        conditions.clear();
        List<TaskSpec> handlers = new ArrayList<>();
        if (chance(rewritesConfig ? 80 : 50)) {
            handlers.add(service("restarted"));
            if (chance(30)) {
                handlers.add(command());
            }
        }
        handlerNames = TaskSpec.names(handlers);
        return new Scenario.PlaySpec(oneOf(0, 0, 1, 1, 2), tasks(oneOf(1, 2, 2, 3, 3, 4, 5), 0), List.copyOf(handlers));
    }

    private List<TaskSpec> tasks(int count, int depth) {
        List<TaskSpec> tasks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int roll = random.nextInt(100);
            if (roll < 14 && depth < 2) {
                tasks.add(block(depth + 1));
            } else if (roll < 22 && depth == 0) {
                tasks.add(service("stopped"));
                tasks.addAll(Stream.generate(() -> chance(70) ? write() : command())
                        .limit(random.nextInt(3))
                        .toList());
                tasks.add(service(oneOf("started", "started", "restarted")));
            } else if (roll < 27 && depth == 0 && !handlerNames.isEmpty()) {
                tasks.add(new TaskSpec.Flush());
            } else if (roll >= 92) {
                tasks.addAll(secretInterruption());
            } else {
                tasks.add(task(depth == 0));
            }
        }
        return tasks.stream().anyMatch(task -> !(task instanceof TaskSpec.Flush))
                ? List.copyOf(tasks)
                : List.of(write());
    }

    private TaskSpec block(int depth) {
        Optional<String> when = chance(30) ? Optional.of(when()) : Optional.empty();
        List<TaskSpec> body = tasks(oneOf(1, 2, 2), depth);
        List<TaskSpec> rescue = chance(45) ? tasks(1, depth) : List.of();
        List<TaskSpec> always = chance(45) ? List.of(chance(70) ? command() : write()) : List.of();
        return new TaskSpec.Block(when, body, rescue, always);
    }

    /** @param mayRegister whether the task always runs, so that later tasks can rely on its result */
    private TaskSpec.Call task(boolean mayRegister) {
        TaskSpec.Call call = switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> write();
            case 4, 5 -> command();
            case 6, 7 -> service("restarted");
            case 8 -> service("current");
            case 9 -> call("query", "path: " + file());
            case 10 -> call("probe", "as_act: " + random.nextBoolean());
            default -> loop();
        };
        if (chance(20)) {
            return call.with(when());
        }
        boolean isLoop = call.keywords().stream().anyMatch(keyword -> keyword.startsWith("loop"));
        if (mayRegister && !isLoop && (call.module().equals("query") || chance(25))) {
            String result = "r_" + call.name();
            conditions.add(
                    switch (call.module()) {
                        case "query", "exec" -> result + ".content " + oneOf("==", "!=") + " 'old'";
                        default -> result + ".changed";
                    });
            return call.with("register: " + result);
        }
        return call;
    }

    private TaskSpec.Call write() {
        String file = chance(15) ? HostState.BINARY : file();
        String content = file.equals(HostState.BINARY)
                ? HostState.NEW_BINARY
                : chance(12) ? oneOf(HostState.FAILS_TO_START, HostState.NEVER_SERVES) : oneOf("one", "two", "old");
        return notifying(call("put", "path: " + file + ", content: " + content));
    }

    private TaskSpec.Call command() {
        return call("exec", chance(25) ? "writes: " + file() : "item: once");
    }

    /** Returns commands that restart the member, stop it, or stop it until a later task, without declaring it. */
    private List<TaskSpec> secretInterruption() {
        if (chance(40)) {
            return List.of(call("exec", "secretly: restart"));
        }
        TaskSpec stop = call("exec", "secretly: stop");
        return chance(25)
                ? List.of(stop)
                : List.of(stop, chance(50) ? call("exec", "secretly: start") : service("started"));
    }

    private TaskSpec.Call loop() {
        TaskSpec.Call call = chance(50)
                ? notifying(call("put", "path: '{{item}}', content: " + oneOf("one", "two")))
                : call("exec", "item: '{{item}}'");
        return call.with("loop: [a, b]");
    }

    private TaskSpec.Call service(String state) {
        return call("unit", "state: " + state);
    }

    private TaskSpec.Call notifying(TaskSpec.Call call) {
        return !handlerNames.isEmpty() && chance(60) ? call.with("notify: " + pick(handlerNames)) : call;
    }

    private TaskSpec.Call call(String module, String arguments) {
        return new TaskSpec.Call("t" + ++taskCount, module, arguments, List.of());
    }

    private String when() {
        String condition = !conditions.isEmpty() && chance(75)
                ? pick(conditions)
                : "inventory_hostname " + oneOf("==", "!=") + " '" + pick(HOSTS) + "'";
        return "when: \"" + condition + "\"";
    }

    private String file() {
        return rewritesConfig && chance(50) ? HostState.CONFIG : oneOf("a", "a", "b", "b", HostState.NEW_FILE);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
