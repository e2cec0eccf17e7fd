package dev.rappel.engine.plan;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ModuleUseErrorCode;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Playbook;
import dev.rappel.engine.playbook.PlaybookErrorCode;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.playbook.TemplatedValue;
import dev.rappel.engine.playbook.TemplatedValueEvaluator;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Works tasks out as far as files alone can tell, so that what cannot become a call is told before
 * any host is spoken to, and not in the middle of a run.
 */
public final class OfflineTaskCheck {
    /**
     * The number of hosts to check: mistakes are mostly the same on all, and the plan finds the
     * rest.
     */
    private static final int HOSTS = 20;

    private final CallResolver calls;
    private final Inventory inventory;
    private final KnownSecrets secrets;
    private final AssignedVariables told = new AssignedVariables();

    private OfflineTaskCheck(CallResolver calls, Inventory inventory, KnownSecrets secrets) {
        this.calls = calls;
        this.inventory = inventory;
        this.secrets = secrets;
    }

    /**
     * Diagnostics of tasks that fail whatever the hosts will say, each task once.
     *
     * @param secrets those that the calls learn of
     */
    public static List<Diagnostic> wrong(
            List<Playbook> playbooks,
            CallResolver calls,
            Inventory inventory,
            KnownSecrets secrets) {
        OfflineTaskCheck ahead = new OfflineTaskCheck(calls, inventory, secrets);
        List<Diagnostic> wrong = new ArrayList<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                ahead.told.learn(play);
                play.tasks().stream()
                        .filter(task -> !takesFile(task))
                        .forEach(task -> ahead.wrong(play, task).ifPresent(wrong::add));
                play.strategy().guard().stream()
                        .flatMap(task -> ahead.changes(play, task).stream())
                        .forEach(wrong::add);
            }
        }
        return wrong;
    }

    /** The diagnostic of a guard's task that would change a host. */
    private Optional<Diagnostic> changes(Play play, Task task) {
        return play.hosts().stream()
                .limit(1)
                .flatMap(name -> inventory.host(name).stream())
                .flatMap(host ->
                        calls.turns(play, task, host, told.on(host.name())).stream()
                                .map(turn -> turn.prepare(told.on(host.name()))))
                .filter(call -> call instanceof CallResolution.Ready<?, ?> r && r.mayChangeHost())
                .findFirst()
                .map(_ ->
                        Diagnostic.error(
                                        PlaybookErrorCode.STRATEGY,
                                        "a guard only reads, and this task may change the host",
                                        task.span())
                                .help(
                                        "use `uri`, `assert` or `stat`, or `command` with"
                                                + " `read_only: true`"));
    }

    /**
     * Whether a task sends a file. These are left out: reading a large one takes longer than all
     * else, and another check looks whether it exists.
     */
    private static boolean takesFile(Task task) {
        return task.arguments().keySet().stream()
                .flatMap(name -> task.module().argument(name).stream())
                .map(DeclaredArgument::meaning)
                .anyMatch(ArgumentTextKind.FILE::equals);
    }

    private Optional<Diagnostic> wrong(Play play, Task task) {
        return Planner.doing(play, task, inventory).stream()
                .limit(HOSTS)
                .flatMap(host -> wrong(play, task, host).stream())
                .findFirst();
    }

    private Optional<Diagnostic> wrong(Play play, Task task, Host host) {
        NameBindings seen = told.on(host.name());
        return calls.turns(play, task, host, seen).stream()
                .map(turn -> turn.prepare(seen))
                .filter(CallResolution.Wrong.class::isInstance)
                .map(wrong -> ((CallResolution.Wrong) wrong).diagnostic())
                .filter(diagnostic -> diagnostic.code() != ModuleUseErrorCode.LOCAL_FILE)
                // Where it is shown nothing is masked; the plan tells it too.
                .filter(d -> !secrets.occurIn(d.title()))
                .findFirst()
                .map(diagnostic -> on(play, task, host, diagnostic));
    }

    private Diagnostic on(Play play, Task task, Host host, Diagnostic wrong) {
        NameBindings names = play.names().bindings(host, task.vars(), told.on(host.name()));
        Set<String> used = new TreeSet<>();
        task.conditions().forEach(condition -> used.addAll(condition.names()));
        task.arguments().values().stream()
                .filter(input -> !(input instanceof TemplatedValue.Offered))
                .forEach(input -> used.addAll(TemplatedValueEvaluator.names(input)));
        Diagnostic noted = wrong.note("on `" + host.name() + "`");
        for (String name : used) {
            if (names.find(name) instanceof NameBindings.Absent && !name.equals("item")) {
                String who = calls.publisher(name).map(m -> ": `" + m + "` does").orElse("");
                noted = noted.note("no selected task sets `" + name + "` there" + who);
            }
        }
        return noted;
    }
}
