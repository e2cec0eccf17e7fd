package dev.rappel.engine.playbook.check;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns about commands that interrupt a service without declaring {@code disrupts}. The guards then know
 * only what their text shows.
 */
public record UnguardedCommandCheck(DiagnosticCollector problems) {
    private static final String DISRUPTS = "disrupts";
    private static final List<String> COMMAND = List.of("cmd", "argv");

    private static final Pattern INTERRUPTS = Pattern.compile(
            "(?<![\\w/.-])(?:/\\S*bin/)?(?:(?:try-|force-|reload-or-)?restart|stop|stop_app|reboot|shutdown|poweroff)(?![\\w/.=-])");

    /** Warns if the command explicitly stops a systemd unit or shuts down the host. Applies to every play. */
    public void checkDeclared(Task task) {
        if (!takesDisrupts(task) || task.arguments().containsKey(DISRUPTS)) {
            return;
        }
        for (String name : COMMAND) {
            TemplatedValue command = task.arguments().get(name);
            if (command != null) {
                plainTarget(command)
                        .ifPresent(target -> problems.add(Diagnostic.warning(
                                        PlaybookErrorCode.UNDECLARED_DISRUPTION,
                                        "this command interrupts "
                                                + (target.equals("host") ? "the host" : "a service")
                                                + " without declaring it",
                                        command.span())
                                .label("the guards know only what its text shows")
                                .help("add `disrupts: "
                                        + target
                                        + "`, or use the `"
                                        + (target.equals("host") ? "reboot" : "systemd")
                                        + "` module")));
            }
        }
    }

    /**
     * Returns the {@code disrupts} value to suggest for a command line that plainly stops or restarts something:
     * {@code host}, a unit name, or the placeholder {@code UNIT} if the unit name is not a literal.
     */
    private static Optional<String> plainTarget(TemplatedValue command) {
        List<DisruptingCommand> found =
                DisruptingCommand.inSource(command.span().text());
        if (found.stream().anyMatch(each -> each.action() == DisruptingCommand.Action.SHUTDOWN)) {
            return Optional.of("host");
        }
        return found.stream()
                .filter(each -> each.action() == DisruptingCommand.Action.STOP
                        || each.action() == DisruptingCommand.Action.RESTART)
                .findFirst()
                .map(each -> each.unit().orElse("UNIT"));
    }

    /**
     * Warns about commands that appear to interrupt a service. This broader heuristic applies only to plays with a
     * {@code guard}.
     */
    public void check(Task task) {
        if (isReadOnly(task) || task.arguments().containsKey(DISRUPTS)) {
            return;
        }
        COMMAND.stream()
                .flatMap(name -> Stream.ofNullable(task.arguments().get(name)))
                .filter(command -> !takesDisrupts(task) || plainTarget(command).isEmpty())
                .filter(command -> INTERRUPTS.matcher(command.span().text()).find())
                .findFirst()
                .ifPresent(command -> problems.add(Diagnostic.warning(
                                PlaybookErrorCode.STRATEGY,
                                "the play's `guard` does not run before this command",
                                command.span())
                        .label("this command appears to interrupt a service")
                        .help("add `disrupts: UNIT` or `disrupts: host`, or use `systemd` or `reboot`")));
    }

    private static boolean isReadOnly(Task task) {
        return Optional.ofNullable(task.arguments().get("read_only"))
                .filter(value -> value.span().text().matches("(?i)true|yes|on"))
                .isPresent();
    }

    private static boolean takesDisrupts(Task task) {
        return task.module().argument(DISRUPTS).isPresent();
    }
}
