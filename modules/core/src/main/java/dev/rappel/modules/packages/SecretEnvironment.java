package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Passes secret variables, such as a proxy's password, from an act to its undo. The journal omits secrets, so they wait
 * in the host's memory until the end of the run.
 */
final class SecretEnvironment {
    private static final String SAVE = ScriptFactory.text(SecretEnvironment.class, "save-environment.sh");
    private static final String FILE = "\"/run/rappel/environment/${rappel_change:-0}\"";
    private static final String LOAD = "[ ! -f " + FILE + " ] || . " + FILE + "\n";
    private static final Step DELETE = ScriptFactory.step("rm -f " + FILE);

    private SecretEnvironment() {}

    /** Saves the secret variables of an act that changes packages on the host, if it has any. */
    static void save(HostAccess host, Act act) throws Failure, InterruptedException {
        if (act.effects(PlannedPackageChanges.class).findAny().isPresent()
                && act.steps().getFirst() instanceof Step.Run(Script script)
                && !secretNames(script).isEmpty()) {
            List<Value> names = List.of(ScriptFactory.values(secretNames(script).stream()));
            Step save = new Step.Run(new Script(SAVE, names, script.environment(), script.deadline()));
            StepRunner.run(host, "cannot save the environment for the rollback", List.of(save));
        }
    }

    /** Returns an undo with these steps, which read their secret variables from the host. */
    static Undo.Steps undo(List<Step> steps) {
        List<Step> converted = new ArrayList<>(steps);
        converted.replaceAll(SecretEnvironment::withoutSecrets);
        if (converted.equals(steps)) {
            return new Undo.Steps(steps);
        }
        converted.add(DELETE);
        return new Undo.Steps(converted, List.of(), List.of(DELETE));
    }

    /** Returns a step that uses the saved variables, if there are any, instead of its secret ones. */
    static Step withoutSecrets(Step step) {
        if (!(step instanceof Step.Run(Script script)) || secretNames(script).isEmpty()) {
            return step;
        }
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        secretNames(script).forEach(environment::remove);
        return new Step.Run(new Script(LOAD + script.text(), script.parameters(), environment, script.deadline()));
    }

    private static List<String> secretNames(Script script) {
        return script.environment().keySet().stream()
                .filter(name -> script.environment().get(name) instanceof Value.Secret)
                .toList();
    }
}
