package dev.rappel.engine.plan.planner;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says in a plan which backups will be deleted at the end of the run, because they hold secrets. */
final class SecretBackups {
    /** Prints a private key at or below a path. The search gives up after two seconds. */
    private static final String FIND_KEY =
            "timeout 2 grep -rlsIE -D skip 'BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----.?$' -- \"$1\" | head -n 1\n";

    private SecretBackups() {}

    static List<Act> withNotes(List<Act> acts, Undo undo, TaskEvaluation task, HostObserver.Host host)
            throws Failure, InterruptedException {
        if (!(undo instanceof Undo.Steps steps) || steps.tidy().isEmpty() || areKept(task)) {
            return acts;
        }
        List<Act> noted = new ArrayList<>();
        for (Act act : acts) {
            Optional<String> secret = Optional.empty();
            if (UndoInspection.deletesSecret(undo)) {
                boolean replaces = act.kind() == Act.Kind.CHANGE || act.kind() == Act.Kind.REMOVE;
                secret = Optional.of("it").filter(_ -> replaces && act.place().matches("(/|user ).*"));
            } else if (act.kind() == Act.Kind.REMOVE && act.place().startsWith("/")) {
                secret = findKey(host.get(), act.place())
                        .map(key -> key.equals(act.place()) ? "it" : "private keys such as " + key);
            }
            noted.add(secret.map(what -> act.withNote(
                            "`rappel undo` cannot restore " + what + " without " + RetentionPolicy.SECRETS + "=true"))
                    .orElse(act));
        }
        return noted;
    }

    private static Optional<String> findKey(HostAccess host, String path) throws Failure, InterruptedException {
        Script search = Script.of(FIND_KEY, Duration.ofMinutes(1), new Value.Text(path));
        return host.run(search.withImpact(Script.Impact.NONE)).out().lines().findFirst();
    }

    private static boolean areKept(TaskEvaluation task) {
        return task.names().find(RetentionPolicy.SECRETS) instanceof NameBindings.Known(Value.Scalar value)
                && value.written().matches("(?i)true|yes|on");
    }
}
