package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.Plan;
import java.nio.file.Path;

/** Plans for the tests of other packages. */
public final class TrialPlans {
    private TrialPlans() {}

    /** Returns the plan of a play that h1 already fulfils, and that changes h2 and h3. */
    public static Plan of(Path directory, String strategy) throws Exception {
        Trial trial = new Trial(directory);
        trial.modules = KeepModule.ALL;
        trial.hosts.of("h1").put("conf", "new");
        assertThat(trial.run(PlayYaml.play(strategy, "keep: {key: conf, value: new, mode: shown}"))
                        .failure())
                .isEmpty();
        return trial.plans.getFirst();
    }
}
