package dev.rappel.engine.playbook.check;

import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The keywords of Ansible that native playbooks do not have. */
public final class AnsibleKeywords {
    private static final String COMMON = """
        any_errors_fatal become_exe become_flags become_method check_mode collections connection debugger diff
        environment ignore_errors module_defaults no_log port remote_user throttle timeout
        """;
    private static final Set<String> OF_PLAYS = words(COMMON + """
        fact_path force_handlers gather_subset gather_timeout max_fail_percentage order post_tasks pre_tasks
        validate_argspec vars_prompt""");
    private static final Set<String> OF_TASKS = words(COMMON + """
        action args async changed_when delegate_facts failed_when import_role include_role include_vars
        local_action loop_control poll""");

    /** The keywords that are also refused with {@code --ansible}. */
    private static final Set<String> NEVER_SUPPORTED = words("async fact_path poll validate_argspec");

    private static final String ROLES = "list the role under the play's `roles`";
    private static final String DEADLINE = "set `deadline` on the module";
    private static final Map<String, String> REPLACEMENTS = Map.ofEntries(
            Map.entry(
                    "any_errors_fatal",
                    "remove it: the first failure stops the run and rolls back the change in progress"),
            Map.entry("async", DEADLINE),
            Map.entry("changed_when", "write `command: {cmd: …, read_only: true}`, or use `unless` or `creates`"),
            Map.entry("diff", "set it on a task or a block"),
            Map.entry("environment", "pass it to the module: `command: {environment: …}`"),
            Map.entry(
                    "failed_when", "add an `assert` task, or list the accepted exit statuses: `command: {ok: [0, 3]}`"),
            Map.entry("ignore_errors", "put the task in a `block` with a `rescue`"),
            Map.entry("import_role", ROLES),
            Map.entry("include_role", ROLES),
            Map.entry("include_vars", "write `vars_files` on the play"),
            Map.entry("no_log", "mark the value with `!secret`, or list the variable in the play's `secrets`"),
            Map.entry("order", "write `strategy: {order: EXPRESSION}`"),
            Map.entry("post_tasks", "put these tasks at the end of `tasks`, or in a later play"),
            Map.entry("pre_tasks", "put these tasks at the start of `tasks`, or in an earlier play"),
            Map.entry("throttle", "write `strategy: {serial: N}` on the play"),
            Map.entry("timeout", DEADLINE));

    private AnsibleKeywords() {}

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    /** Whether the entry is {@code any_errors_fatal: true}, which requests what Rappel always does. */
    public static boolean isRedundant(YamlNode.Entry entry) {
        return entry.key().text().equals("any_errors_fatal")
                && UntypedDecoder.fromNode(entry.value()) instanceof Value.Bool(boolean truth, var _)
                && truth;
    }

    /** Whether {@code --ansible} refuses the keyword too. */
    public static boolean isNeverSupported(String keyword) {
        return NEVER_SUPPORTED.contains(keyword);
    }

    /** Returns the error for a key of a play, if it is one of these keywords. */
    public static Optional<Diagnostic> onPlay(YamlNode.Scalar key) {
        return OF_PLAYS.contains(key.text())
                ? Optional.of(error(PlaybookErrorCode.ANSIBLE_PLAY_WORD, key))
                : Optional.empty();
    }

    /** Returns the error for a key of a task or block, if it is one of these keywords. */
    public static Optional<Diagnostic> onTask(YamlNode.Scalar key) {
        return OF_TASKS.contains(Modules.plainName(key.text())) || key.text().startsWith("with_")
                ? Optional.of(error(PlaybookErrorCode.ANSIBLE_TASK_WORD, key))
                : Optional.empty();
    }

    private static Diagnostic error(PlaybookErrorCode code, YamlNode.Scalar key) {
        String keyword = Modules.plainName(key.text());
        String where = isNeverSupported(keyword) ? "Rappel does" : "native playbooks do";
        return Diagnostic.error(code, "`" + key + "` is an Ansible keyword that " + where + " not support", key.span())
                .help(
                        keyword.startsWith("with_")
                                ? "write `loop:` with a list; each element is `{{item}}`"
                                : REPLACEMENTS.getOrDefault(keyword, "remove it"));
    }
}
