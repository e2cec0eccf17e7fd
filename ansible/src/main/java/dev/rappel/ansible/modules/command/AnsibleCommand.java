package dev.rappel.ansible.modules.command;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.command.CommandDisruptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of one of Ansible's modules that run a user's command. */
public interface AnsibleCommand {
    /** Which module runs the command. */
    enum Style {
        COMMAND,
        SHELL,
        RAW,
        SCRIPT;

        /** Whether Ansible runs the command from a Python module, which determines its locale and its result. */
        boolean usesPython() {
            return this == COMMAND || this == SHELL;
        }
    }

    Style style();

    /** The program and its arguments. */
    List<String> commandLine();

    /** The command as written. */
    String text();

    Safety safety();

    default Context context() {
        return Context.NONE;
    }

    default Streams streams() {
        return Streams.UNCHANGED;
    }

    /** Whether variables and {@code ~} in the arguments are expanded. */
    default boolean expandsArguments() {
        return false;
    }

    /** Rappel's own arguments, which Ansible does not have. */
    record Safety(
            @Doc("How long the command may run before it is killed and the task fails.")
            @DefaultValue("24h")
            @ExampleValue("90s")
            Duration deadline,

            @Doc("Whether the command also runs during planning. Ignored if it interrupts something.")
            @DefaultValue("false")
            boolean readOnly,

            @Doc("The unit that the command may stop or restart, or `host`. Units that the command line names are"
                    + " guarded in any case. With `none`, it does not take turns on the members of a cluster.")
            @ExampleValue("etcd")
            Optional<String> disrupts) {
        public Safety {
            if (!deadline.isPositive()) {
                throw new IllegalArgumentException("`deadline` must be greater than 0");
            }
            CommandDisruptions.checkDeclared(disrupts);
        }

        boolean declaresInterruption() {
            return CommandDisruptions.interrupted(disrupts).isPresent();
        }
    }

    /** Where and whether the command runs. An empty path counts as absent. */
    record Context(
            @Doc("The working directory. Default: the login user's home directory.")
            @DefaultValue("''")
            @ExampleValue("/srv/app")
            String chdir,

            @Doc("A path; if it exists, the command is skipped.")
            @DefaultValue("''")
            @ExampleValue("/srv/app/.initialised")
            String creates,

            @Doc("A path; if it does not exist, the command is skipped.")
            @DefaultValue("''")
            @ExampleValue("/srv/app/old.lock")
            String removes,

            @Doc("Environment variables for the command.") @DefaultValue("{}") @ExampleValue("{APP_HOME: /srv/app}")
            Map<String, String> environment) {
        static final Context NONE = new Context("", "", "", Map.of());

        public Context {
            EnvironmentNames.check(environment.keySet());
        }

        boolean isConditional() {
            return !creates.isEmpty() || !removes.isEmpty();
        }

        /** Resolves the path in {@code creates} or {@code removes} against {@code chdir}; empty if there is none. */
        Optional<String> resolve(String path) {
            if (path.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(path.matches("(?s)[/~$].*") || chdir.isEmpty() ? path : chdir + "/" + path);
        }
    }

    /** The command's input and output. */
    record Streams(
            @Doc("The standard input of the command.") @DefaultValue("''") @ExampleValue("yes")
            String stdin,

            @Doc("Whether a line break is appended to `stdin`.") @DefaultValue("true")
            boolean stdinAddNewline,

            @Doc("Whether line breaks are removed from the end of `stdout` and `stderr`.") @DefaultValue("true")
            boolean stripEmptyEnds) {
        static final Streams UNCHANGED = new Streams("", false, false);

        String input() {
            return stdinAddNewline && !stdin.isEmpty() ? stdin + "\n" : stdin;
        }
    }
}
