package dev.rappel.cli;

import dev.rappel.engine.plan.PlanDirectory;
import java.util.List;
import java.util.Optional;

/** Maps the options of {@code ansible-playbook} and {@code ansible} that a command lacks to their Rappel equivalents. */
final class AnsibleOptionHints {
    private AnsibleOptionHints() {}

    /**
     * Returns a hint for each option that has one.
     *
     * @param command the name of the command that has rejected the arguments
     * @param unmatched the arguments that matched none of its options
     */
    static List<String> hintsFor(String command, List<String> unmatched) {
        return unmatched.stream()
                .filter(argument -> argument.matches("(?s)-.+"))
                // The value may be attached, as in `--timeout=30` and `-T30`.
                .map(argument -> argument.startsWith("--") ? argument.split("=", 2)[0] : argument.substring(0, 2))
                .flatMap(option -> ofCommand(command, option).or(() -> general(option)).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> ofCommand(String command, String option) {
        return Optional.ofNullable(
                switch (command + " " + option) {
                    case "plan --check", "plan -C", "plan --dry-run" ->
                        "omit `" + option + "`: `rappel plan` changes nothing";
                    case "exec --check",
                            "exec -C",
                            "exec --dry-run",
                            "resume --check",
                            "resume -C",
                            "resume --dry-run",
                            "undo --check",
                            "undo -C",
                            "undo --dry-run" ->
                        "without `--yes`, `rappel " + command + "` shows its plan and asks before it changes anything";
                    case "exec --list-hosts" -> "`rappel inventory -i INVENTORY --list-hosts PATTERN` shows the hosts";
                    case "exec -t", "exec --tree", "exec -o", "exec --one-line" ->
                        "`--json` prints each result on one line";
                    case "exec -B", "exec --background", "exec -P", "exec --poll" ->
                        "write a playbook whose task has `async` and `poll`, and run it with `--ansible`";
                    default -> null;
                });
    }

    private static Optional<String> general(String option) {
        return Optional.ofNullable(
                switch (option) {
                    case "--check",
                            "-C",
                            "--dry-run",
                            "--syntax-check",
                            "--list-hosts",
                            "--list-tasks",
                            "--list-tags" ->
                        "`rappel run PLAYBOOK " + option + "` takes this option, and changes nothing";
                    case "--step" ->
                        "`rappel run --confirm` asks before each further host; `rappel plan` shows all steps first";
                    case "--start-at-task" ->
                        "`rappel resume` continues a stopped run where it stopped; to run only some tasks, select them"
                                + " with `--tags`";
                    case "-m", "--module-name", "-a", "--args" ->
                        "`rappel exec PATTERN -m MODULE -a ARGS` runs one task";
                    case "--become-user" -> "set `become_user` on the play, or pass `-e ansible_become_user=USER`";
                    case "--become-method" -> "omit `--become-method`: Rappel always uses sudo";
                    case "--become-password-file", "--become-pass-file" ->
                        "pass `-K`, or `-e @FILE` with a file that sets `ansible_become_password`";
                    case "--connection-password-file", "--conn-pass-file" ->
                        "pass `-k`, or `-e @FILE` with a file that sets `ansible_password`";
                    case "--connection", "-c" -> "pass `-e ansible_connection=local`; SSH is the default";
                    case "--timeout", "-T" -> "pass `-e ansible_timeout=SECONDS`";
                    case "--task-timeout" -> "set ANSIBLE_TASK_TIMEOUT, and pass `--ansible`";
                    case "--ssh-common-args", "--ssh-extra-args" ->
                        "set `ansible_ssh_common_args`, or use ~/.ssh/config";
                    case "--scp-extra-args", "--sftp-extra-args" ->
                        "omit `" + option + "`: files are copied through the host's SSH connection";
                    case "--inventory-file" -> "pass the inventory with `-i`";
                    case "--playbook-dir" ->
                        "`" + PlanDirectory.OPTION + " DIR` resolves relative paths in another directory";
                    case "--module-path", "-M" ->
                        "put the modules into `library/` beside the playbook, and pass `--ansible`";
                    case "--flush-cache" -> "omit `--flush-cache`: facts are never cached between runs";
                    case "--force-handlers" ->
                        "omit `--force-handlers`: a failed host is rolled back, and `rappel resume` runs the handlers that are still due";
                    default -> null;
                });
    }
}
