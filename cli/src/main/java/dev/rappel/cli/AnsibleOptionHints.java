package dev.rappel.cli;

import java.util.List;
import java.util.Optional;

/** Maps {@code ansible-playbook} options to their Rappel equivalents. */
final class AnsibleOptionHints {
    private AnsibleOptionHints() {}

    /**
     * Returns a hint for the first unrecognised argument.
     *
     * @param unmatched the arguments that matched no command or option
     */
    static Optional<String> hintFor(List<String> unmatched) {
        return unmatched.stream().findFirst().flatMap(AnsibleOptionHints::hintFor);
    }

    private static Optional<String> hintFor(String argument) {
        String option = argument.replaceFirst("=.*", "");
        return Optional.ofNullable(
                switch (option) {
                    case "--check", "-C" -> "`rappel plan` shows what a run would do";
                    case "apply" -> "`rappel run` applies a plan or a playbook";
                    case "--diff", "-D" -> "omit it: file diffs are always shown";
                    case "--syntax-check" -> "`rappel check` validates the files without connecting";
                    case "--list-tasks", "--list-tags" ->
                        "`rappel plan` shows the tasks that would make changes; add `-v` to see all tasks";
                    case "--list-hosts" -> "`rappel inventory --list-hosts` shows the hosts";
                    case "--start-at-task", "--step" ->
                        "run the whole playbook: hosts that are up to date are left unchanged";
                    case "-m", "--module-name", "-a", "--args" ->
                        "`rappel exec PATTERN -m MODULE -a ARGS` runs one task";
                    case "--become-user" -> "set `become_user` on the play, or pass `-e ansible_become_user=USER`";
                    case "--connection", "-c" -> "pass `-e ansible_connection=local`; SSH is the default";
                    case "--timeout", "-T" -> "pass `-e ansible_timeout=SECONDS`";
                    case "--ssh-common-args", "--ssh-extra-args" ->
                        "set `ansible_ssh_common_args`, or use ~/.ssh/config";
                    default ->
                        argument.endsWith(".yml") || argument.endsWith(".yaml")
                                ? "specify a command: `rappel plan " + argument + "`"
                                : null;
                });
    }
}
