package dev.rappel.engine.run.turn;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The only sequence of {@linkplain Stage stages} around the work on a {@link Group}.
 *
 * <p>The algorithm: {@link TurnRules} says which stages are due, and they run in their declared order until one ends
 * the turn. The caller forms the groups, and supplies the work and the reaction to a crash.
 *
 * <p>Its invariants, which the simulator checks:
 *
 * <ol>
 *   <li>A run pauses or asks only before a turn or a play, when the checks of the previous one are over. No member that
 *       it has interrupted is down then.
 *   <li>A turn counts from its beginning, so parallel partitions cannot exceed {@code --stop-after} together. It stops
 *       counting if it ends without a change.
 *   <li>Once one partition has halted, no other begins a turn that may pause or asks.
 *   <li>The {@code after} hook follows the committed work, so its failure rolls nothing back.
 *   <li>Each interruption is followed by one soak, also across a kill or a failure: a resumed run repeats the soak that
 *       has failed or may have been cut short.
 *   <li>No turn begins while the soak of the previous one in its partition has not passed.
 * </ol>
 */
public final class Turns {
    /** What the caller does in a turn. */
    public interface Work {
        Ending run() throws InterruptedException;

        /** Looks for crashed services on hosts that are being watched, and handles them. */
        default Ending checkCrashes(List<String> hosts) throws InterruptedException {
            return Ending.NEXT;
        }

        /** Returns the hosts to check once more before the next turn. */
        default List<String> recentHosts() {
            return List.of();
        }
    }

    /** Runs the hooks of the plays. Each method returns the hosts whose hook has failed. */
    public interface Hooks {
        List<HostFailure> beforeUndo(String host) throws InterruptedException;

        List<HostFailure> after(Group group) throws InterruptedException;
    }

    private final RunPlaybook playbook;
    private final TurnRules rules;
    private final TurnCounter counter;
    private final TurnQuestion question;
    private final Soak soak;
    private final Hooks hooks;

    /** The interruptions that a wave's soak has followed in this run. */
    private final Set<Long> soaked = ConcurrentHashMap.newKeySet();

    public Turns(
            RunLog log, RunControl control, RunPlaybook playbook, RunHosts hosts, ServiceStates services, Hooks hooks) {
        this.playbook = playbook;
        this.rules = new TurnRules(playbook.plan(), control.settings().pace(), log.ledger());
        this.counter = new TurnCounter(log, playbook.plan(), control.settings().pace());
        this.question = new TurnQuestion(log, control, playbook, services, counter);
        this.soak = new Soak(log, control, hosts);
        this.hooks = hooks;
    }

    public TurnRules rules() {
        return rules;
    }

    /** Journals the pace, so that a resumed run keeps it. */
    public void recordPace() {
        counter.recordPace();
    }

    /** Returns the hosts that go next, cut short where the run is to pause. */
    public List<String> limit(Group.Kind kind, int play, List<String> hosts) {
        // A wave within a roll cannot pause.
        return kind == Group.Kind.WAVE && playbook.plan(play).rolls()
                ? hosts
                : counter.limit(play, hosts, withTurn(kind, play, hosts));
    }

    /** Every host of a wave has a turn, also one whose member was down when the plan was made. */
    private List<String> withTurn(Group.Kind kind, int play, List<String> hosts) {
        return kind == Group.Kind.WAVE ? hosts : counter.planned(play, hosts);
    }

    public Ending beforePlay(int play) {
        return rules.mayPauseBefore(play) && counter.hasTurnFrom(play) ? counter.pauseIfDue(play) : Ending.NEXT;
    }

    public Ending take(Group group, Work work) throws InterruptedException {
        Strategy strategy = playbook.play(group.play()).strategy();
        List<String> changing = withTurn(group.kind(), group.play(), group.hosts());
        Set<Stage> due = rules.due(group, strategy, changing);
        for (Stage stage : due) {
            Ending ending = switch (stage) {
                case PAUSE -> counter.begin(group.play(), changing);
                case CONFIRM -> confirm(group.play(), changing, due.contains(Stage.PAUSE));
                case CONFIRM_BATCH ->
                    question.ask(group.play(), group.hosts(), () -> TurnCounter.declined(group.hosts()));
                case BEFORE_HOOK -> Ending.of(hooks.beforeUndo(group.hosts().getFirst()));
                case WORK -> work.run();
                case AFTER_HOOK -> Ending.of(hooks.after(group));
                case SOAK -> {
                    counter.end(group.play(), group.hosts());
                    yield group.kind() == Group.Kind.WAVE
                            ? soakAfter(rules.interruptions(group), group, work)
                            : soakBatch(group, strategy, work);
                }
                case CRASH_CHECK -> work.recentHosts().isEmpty() ? Ending.NEXT : work.checkCrashes(work.recentHosts());
            };
            if (!ending.goesOn()) {
                return ending;
            }
        }
        return Ending.NEXT;
    }

    /** Repeats the soak of an earlier run's last wave among these hosts, unless it is known to have passed. */
    public Ending catchUp(Group hosts, Work work) throws InterruptedException {
        return soakAfter(rules.unsoakedInterruption(hosts).stream().toList(), hosts, work);
    }

    private Ending confirm(int play, List<String> changing, boolean mayPause) throws InterruptedException {
        counter.count(play, changing);
        if (!counter.needsConfirmation() || changing.isEmpty()) {
            return Ending.NEXT;
        }
        return question.ask(play, changing, () -> {
            counter.withdraw(play, changing);
            // Without `serial`, the remaining hosts may have edits that wait for their restart.
            return mayPause && playbook.plan(play).rolls()
                    ? counter.paused(play, "at your request")
                    : TurnCounter.declined(changing);
        });
    }

    private Ending soakBatch(Group batch, Strategy strategy, Work work) throws InterruptedException {
        Duration time = rules.pace().soak().orElse(strategy.soak());
        return time.isPositive() && rules.needsSoak(batch, soaked)
                ? soak.watch(batch.play(), batch.hosts(), time, work)
                : Ending.NEXT;
    }

    private Ending soakAfter(List<Entry> interruptions, Group wave, Work work) throws InterruptedException {
        Duration time = rules.pace().soak().orElse(Duration.ZERO);
        List<String> hosts = interruptions.stream()
                .filter(entry -> soaked.add(entry.id()))
                .map(entry -> entry.place().host())
                .distinct()
                .toList();
        if (hosts.isEmpty() || !time.isPositive()) {
            return Ending.NEXT;
        }
        return soak.watch(wave.play(), hosts, time, work);
    }
}
