package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.command.CommandState;
import dev.rappel.modules.command.LocalScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the calls of {@code ansible-command.sh}. */
final class AnsibleCommandScript {
    private static final String SCRIPT = ScriptFactory.text(AnsibleCommandScript.class, "ansible-command.sh")
            .replaceFirst("\n", Matcher.quoteReplacement("\n" + HostLocale.SCRIPT));
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(10);

    /** The script's output and status if it did not start the command. */
    private static final Pattern NOT_STARTED = Pattern.compile("rappel: cannot start: (chdir|[0-9]{1,3})\n");

    private static final int NOT_STARTED_STATUS = 127;

    private AnsibleCommandScript() {}

    /** Returns the script that prints {@code creates=PATH} or {@code removes=PATH} if the command is not needed. */
    static Script check(ModuleCall<? extends AnsibleCommand> call) {
        return new Script(SCRIPT, parameters("check", call), new LinkedHashMap<>(), CHECK_TIMEOUT, Script.Impact.NONE);
    }

    static Script run(ModuleCall<? extends AnsibleCommand> call, Optional<LocalScript> file) {
        List<Value> parameters = parameters("run", call);
        file.ifPresent(script -> {
            parameters.add(commandText(call, script.name()));
            parameters.add(call.text("content", script.text()));
        });
        List<Value> words = call.args().commandLine().stream()
                .map(word -> commandText(call, word))
                .toList();
        parameters.addAll(words);
        return new Script(
                        SCRIPT,
                        parameters,
                        new LinkedHashMap<>(),
                        call.args().safety().deadline())
                .running(words);
    }

    private static List<Value> parameters(String mode, ModuleCall<? extends AnsibleCommand> call) {
        AnsibleCommand args = call.args();
        List<Value> parameters = new ArrayList<>(List.of(
                new Value.Text(mode),
                new Value.Text(args.style().name().toLowerCase(Locale.ROOT)),
                call.text("chdir", args.context().chdir()),
                call.text("creates", args.context().creates()),
                call.text("removes", args.context().removes()),
                call.text("stdin", args.streams().input()),
                new Value.Text(Boolean.toString(args.expandsArguments()))));
        new TreeMap<>(args.context().environment())
                .forEach((name, value) -> parameters.add(call.text("environment", name + "=" + value)));
        parameters.add(new Value.Text("--"));
        return parameters;
    }

    static boolean isSecret(ModuleCall<? extends AnsibleCommand> call) {
        return Stream.of("cmd", "argv", "executable").anyMatch(call.secret()::contains);
    }

    /** Wraps a string derived from the command, as a secret if the command contains one. */
    static Value commandText(ModuleCall<? extends AnsibleCommand> call, String text) {
        return isSecret(call) ? new Value.Secret(new Value.Text(text)) : new Value.Text(text);
    }

    /** Returns {@code chdir} or the errno of {@code exec} if the command was not started. */
    static Optional<String> whyNotStarted(CommandState.Ran ran) {
        Matcher marker = NOT_STARTED.matcher(ran.err());
        return ran.status() == NOT_STARTED_STATUS && marker.matches() ? Optional.of(marker.group(1)) : Optional.empty();
    }
}
