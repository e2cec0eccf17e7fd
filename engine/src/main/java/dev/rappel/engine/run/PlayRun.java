package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Strategy;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One play: its parts side by side, the batches of each part one after the other. When one part
 * fails, the others finish the batch they are at.
 */
final class PlayRun {
    /**
     * The hosts of earlier batches whose services are looked at before the next one. A service that
     * falls mostly does so soon after its start; at the end of the play all of them are looked at.
     */
    private static final int RECENT = 20;

    private final RunContext context;
    private final List<Play> plays;
    private final Play play;
    private final PlayPlan plan;
    private final PlannedInterruptions planned;
    private final HostPartitions parts;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicInteger batches = new AtomicInteger();

    /**
     * @param plays those up to this one, this one included
     */
    PlayRun(RunContext context, List<Play> plays, PlayPlan plan) {
        this.context = context;
        this.plays = List.copyOf(plays);
        this.play = plays.getLast();
        this.plan = plan;
        this.planned = new PlannedInterruptions(play, plan, context.calls().modules());
        this.parts = HostPartitions.of(play, context.inventory(), context.values());
    }

    /** The end of a partition. */
    private record PartEnd(List<HostFailure> wrong, boolean stopped) {}

    List<HostFailure> run() throws InterruptedException {
        context.tell(
                new Event.PlayStarted(
                        context.now(), plan.number(), plan.title(), play.hosts(), plan.rolls()));
        List<PartEnd> ends =
                new Parallel(play.strategy().parallel()).each(parts.names(), this::part);
        List<HostFailure> wrong = ends.stream().flatMap(e -> e.wrong().stream()).toList();
        if (wrong.isEmpty() && ends.stream().anyMatch(PartEnd::stopped)) {
            throw new InterruptedException();
        }
        return wrong.isEmpty() ? ended(play.hosts()) : wrong;
    }

    private PartEnd part(String part) {
        try {
            List<HostFailure> wrong = batches(part);
            if (!wrong.isEmpty()) {
                failed.set(true);
            }
            return new PartEnd(wrong, false);
        } catch (Failure undecided) {
            failed.set(true);
            Failure shown = context.settings().secrets().mask(undecided);
            return new PartEnd(
                    List.of(new HostFailure(name(part), shown, Optional.empty(), false)), false);
        } catch (InterruptedException stopped) {
            return new PartEnd(List.of(), true);
        }
    }

    private String name(String part) {
        return part.isEmpty() ? plan.title() : part;
    }

    private List<HostFailure> batches(String part) throws Failure, InterruptedException {
        try (EarlyUpload early = new EarlyUpload(context, play, plan)) {
            return batches(part, early);
        }
    }

    private List<HostFailure> batches(String part, EarlyUpload early)
            throws Failure, InterruptedException {
        List<String> all = parts.hosts(part);
        PlayGuards guards = guards(all);
        LeaderLastOrder leaderLast = new LeaderLastOrder(guards);
        List<String> left = new ArrayList<>(plan.rolls() ? leaderLast.initial(all) : all);
        List<String> done = new ArrayList<>();
        Strategy strategy = play.strategy();
        HostOrderFactsRefresh facts = new HostOrderFactsRefresh(context, plays, parts);
        for (int number = 0; !left.isEmpty(); number++) {
            context.stop().check();
            if (failed.get()) {
                return List.of();
            }
            int size = strategy.next(number, all.size(), left.size());
            List<String> order =
                    strategy.rolls() ? decide(part, left, facts, leaderLast, size) : left;
            List<String> batch = List.copyOf(order.subList(0, size));
            if (number > 0 && strategy.confirm()) {
                confirm(batch);
            }
            early.end(batch);
            early.begin(after(order, number, batch.size(), all.size()));
            List<HostFailure> wrong = batch(guards, part, batch);
            if (!wrong.isEmpty()) {
                return wrong;
            }
            left.removeAll(batch);
            done.addAll(batch);
            wrong = soak(batch);
            if (wrong.isEmpty() && !left.isEmpty()) {
                int looks = Math.max(batch.size(), RECENT);
                wrong = ended(done.subList(Math.max(0, done.size() - looks), done.size()));
            }
            if (!wrong.isEmpty()) {
                return wrong;
            }
        }
        return List.of();
    }

    /**
     * Waits for trouble to show, also after the last batch: one host may be all there are. Where
     * nothing was changed none can come of it, and a roll that goes on is soon where it stopped.
     *
     * @return the hosts that were lost
     */
    private List<HostFailure> soak(List<String> batch) throws InterruptedException {
        Duration soak = play.strategy().soak();
        return soak.isZero() || batch.stream().noneMatch(this::isChanged)
                ? List.of()
                : new SoakTime(context, plan.number()).watch(batch, soak);
    }

    private boolean isChanged(String host) {
        return context.changes().settled(host).stream()
                .anyMatch(change -> change.place().play() == plan.number());
    }

    private List<HostFailure> ended(List<String> hosts) throws InterruptedException {
        return new BatchRun(guards(hosts), hosts).ended();
    }

    private PlayGuards guards(List<String> partition) {
        return new PlayGuards(
                context, play, plan, planned, parts, play.strategy().isSerial(partition.size()));
    }

    /** The batch that comes after one, unless the order changes. */
    private List<String> after(List<String> order, int number, int size, int all) {
        int left = order.size() - size;
        return order.subList(size, size + play.strategy().next(number + 1, all, left));
    }

    private List<String> decide(
            String part,
            List<String> left,
            HostOrderFactsRefresh facts,
            LeaderLastOrder leaderLast,
            int batchSize)
            throws Failure, InterruptedException {
        facts.refresh(left);
        StrategyHostSorter.Decided decided = context.order().decide(play, left, context.values());
        List<String> order = leaderLast.apply(decided, batchSize);
        context.tell(
                new Event.OrderDecided(
                        context.now(), plan.number(), shown(part), order, decided.last()));
        return order;
    }

    private static Optional<String> shown(String part) {
        return part.isEmpty() ? Optional.empty() : Optional.of(part);
    }

    private List<HostFailure> batch(PlayGuards guards, String part, List<String> hosts)
            throws InterruptedException {
        int number = batches.getAndIncrement();
        TimeSource.Stopwatch watch = context.time().stopwatch();
        Instant start = context.now();
        context.tell(new Event.BatchStarted(start, plan.number(), shown(part), number, hosts));
        List<HostFailure> wrong = List.of();
        boolean well = false;
        try {
            wrong = new BatchRun(guards, hosts).run();
            well = wrong.isEmpty();
        } finally {
            besides();
            context.tell(
                    new Event.BatchEnded(
                            context.now(), plan.number(), number, hosts, watch.elapsed(), well));
        }
        return wrong;
    }

    /** Reports the state of the background tasks, once for each batch. */
    private void besides() {
        context.background()
                .lines()
                .forEach((name, line) ->
                        context.tell(
                                new Event.Progress(
                                        context.now(),
                                        new Event.TaskPlace(plan.number(), 0, 0, "", name),
                                        context.settings().secrets().mask(line))));
    }

    private void confirm(List<String> batch) throws Failure, InterruptedException {
        Optional<String> answer =
                context.stop()
                        .breakable(() ->
                                context.settings()
                                        .prompt()
                                        .answer(
                                                "Go on with "
                                                        + String.join(", ", batch)
                                                        + "? [y/N]",
                                                Optional.empty()));
        String said = answer.orElse("").strip().toLowerCase(java.util.Locale.ROOT);
        context.tell(new Event.BatchConfirmed(context.now(), plan.number(), batch, isYes(said)));
        if (!isYes(said)) {
            throw Failure.of(
                    Failure.Kind.INTERRUPTED,
                    "stopped before " + String.join(", ", batch) + ", as answered");
        }
    }

    private static boolean isYes(String said) {
        return said.equals("y") || said.equals("yes");
    }
}
