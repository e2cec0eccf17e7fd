package dev.rappel.modules.packages;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Builds the calls of {@code apt.sh}. */
public record AptScripts(ModuleCall<AptArguments> call) {
    private static final String SCRIPT = PackageTransaction.FUNCTIONS + ScriptFactory.text(AptScripts.class, "apt.sh");

    /** Returns an operation that needs none of the {@code apt} module's arguments. */
    public static Script operation(SequencedMap<String, Value> environment, Duration deadline, Value... parameters) {
        return new Script(SCRIPT, List.of(parameters), environment, deadline);
    }

    Script refresh() {
        return script(
                List.of(),
                "refresh",
                "" + options().updateCacheRetries(),
                "" + options().updateCacheRetryMaxDelay());
    }

    /** Returns the simulation; unless {@code refreshAttempts} is 0, it uses a refreshed copy of the package lists. */
    Script simulate(AptRequest request, int refreshAttempts) {
        String attempts = "" + refreshAttempts;
        String maxDelay = "" + options().updateCacheRetryMaxDelay();
        boolean downgrade = options().force() || call.args().selection().allowDowngrade();
        Script script = options().deb().isPresent()
                ? script(
                        AptRequest.options(call.args()),
                        "simulate-deb",
                        attempts,
                        maxDelay,
                        options().deb().get(),
                        extraField(),
                        "" + downgrade)
                : script(request.arguments(call.args()), "simulate", attempts, maxDelay);
        return script.withImpact(Script.Impact.NONE);
    }

    Script apply(AptRequest request) {
        String policy = options().policyRcD().map(String::valueOf).orElse("");
        String dpkgOptions =
                "--" + options().dpkgOptions().replace(",", " --") + (options().force() ? " --force-all" : "");
        return options().deb().isPresent()
                ? script(
                        AptRequest.options(call.args()),
                        "apply-deb",
                        policy,
                        options().deb().get(),
                        extraField(),
                        dpkgOptions)
                : script(request.arguments(call.args()), "apply", policy);
    }

    Script clean() {
        return script(List.of("clean"), "apply", "");
    }

    Script restorePolicy() {
        return script(List.of(), "restore-policy");
    }

    SequencedMap<String, Value> environment() {
        return call.texts("environment", call.args().selection().environment());
    }

    Duration deadline() {
        return call.args().selection().deadline();
    }

    private String extraField() {
        return options().installRecommends().orElse(false) ? "Recommends" : "";
    }

    private AptOptions options() {
        return call.args().options();
    }

    private Script script(List<String> aptArguments, String... parameters) {
        List<Value> values = Stream.concat(Stream.of(parameters), aptArguments.stream())
                // The URL of a package file may contain a password.
                .map(word -> options().deb().equals(Optional.of(word)) ? call.text("deb", word) : new Value.Text(word))
                .toList();
        return new Script(SCRIPT, values, environment(), deadline());
    }
}
