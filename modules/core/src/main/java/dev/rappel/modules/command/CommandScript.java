package dev.rappel.modules.command;

import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/** Builds the two scripts of a command task: one checks whether it is needed, the other runs it. */
final class CommandScript {
    private CommandScript() {}

    /**
     * Checks whether the command needs to run. Parameters: $1 working directory, $2 creates, $3 removes, $4 unless.
     * IFS is empty so that an unquoted glob is expanded without word splitting. {@code unless} never appears on a
     * command line, because it may contain a secret.
     */
    private static final String NEEDED = """
        folder=$1 creates=$2 removes=$3 unless=$4
        case $folder in '~/'*) folder=$HOME/${folder#??} ;; esac
        case $creates in '~/'*) creates=$HOME/${creates#??} ;; esac
        case $removes in '~/'*) removes=$HOME/${removes#??} ;; esac
        if [ -n "$folder" ]; then
          cd -- "$folder" 2>/dev/null || { echo folder; exit 0; }
        fi
        there() {
          pattern=$1 ifs=$IFS
          IFS=
          set -- $1
          IFS=$ifs
          for f do
            if [ -e "$f" ] || [ -L "$f" ]; then return 0; fi
          done
          case $(LC_ALL=C stat -- "$pattern" 2>&1) in *'Permission denied'*) echo denied; exit 0 ;; esac
          return 1
        }
        if [ -n "$creates" ] && there "$creates"; then echo creates; exit 0; fi
        if [ -n "$removes" ]; then there "$removes" || { echo removes; exit 0; }; fi
        if [ -n "$unless" ] && (use_host_locale; eval "$unless") < /dev/null > /dev/null 2>&1; then
          echo unless
          exit 0
        fi
        echo needed
        """;

    /**
     * Runs the command. Parameters: $1 working directory, $2 whether there is standard input, $3 the input, then the
     * command. A final newline is appended to the input, because line-oriented programs require one.
     */
    private static final String RUN = """
        case $1 in
        '') ;;
        '~/'*) cd -- "$HOME/${1#??}" || exit 126 ;;
        *) cd -- "$1" || exit 126 ;;
        esac
        use_host_locale
        if [ "$2" = 1 ]; then
          input=$3
          shift 3
          end='
        '
          case $input in '' | *"$end") end= ;; esac
          printf '%s' "$input$end" | "$@"
        else
          shift 3
          exec "$@" < /dev/null
        fi
        """;

    static Script needed(ModuleCall<? extends CommandOrShellArguments> call) {
        CommandOptions args = call.args().options();
        return new Script(
                        HostLocale.script(args.environment().keySet()) + NEEDED,
                        List.of(
                                call.text("chdir", args.chdir().orElse("")),
                                call.text("creates", args.creates().orElse("")),
                                call.text("removes", args.removes().orElse("")),
                                call.text("unless", args.unless().orElse(""))),
                        environment(call),
                        args.deadline().compareTo(Duration.ofMinutes(10)) < 0
                                ? args.deadline()
                                : Duration.ofMinutes(10))
                .running(args.unless().map(test -> call.text("unless", test)).stream()
                        .toList());
    }

    static Script run(ModuleCall<? extends CommandOrShellArguments> call) {
        CommandOptions args = call.args().options();
        List<Value> parameters = new ArrayList<>();
        parameters.add(call.text("chdir", args.chdir().orElse("")));
        parameters.add(new Value.Text(args.stdin().isPresent() ? "1" : "0"));
        parameters.add(call.text("stdin", args.stdin().orElse("")));
        List<Value> words = call.args().commandLine().stream()
                .map(word -> call.text(call.args().source(), word))
                .toList();
        parameters.addAll(words);
        return new Script(
                        HostLocale.script(args.environment().keySet()) + RUN,
                        parameters,
                        environment(call),
                        args.deadline())
                .running(words);
    }

    private static SequencedMap<String, Value> environment(ModuleCall<? extends CommandOrShellArguments> call) {
        return call.texts("environment", call.args().options().environment());
    }

    static CommandState.Need read(CommandOptions args, ScriptResult reply) throws Failure {
        String word = reply.ok() ? reply.out().strip() : "";
        return switch (word) {
            case "needed" -> new CommandState.Need.Yes();
            case "folder" -> new CommandState.Need.MissingDirectory(args.chdir().orElse(""));
            case "creates", "removes", "unless" -> new CommandState.Need.No();
            case "denied" ->
                throw Failure.of(Failure.Kind.REFUSED, "cannot determine whether the command is needed")
                        .why("permission denied on the path in `creates` or `removes`")
                        .help("add `become: true` to the task");
            default ->
                throw Failure.of(Failure.Kind.FAILED, "cannot determine whether the command is needed")
                        .why("unexpected output from the host (status " + reply.status() + ")")
                        .evidence(CommandResultFormat.last(reply.err()));
        };
    }
}
