package dev.rappel.engine.plan;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardKind.Harm;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards of a run whose inputs are not what the operator has meant. */
public final class InputHazards implements HazardSource {
    public static final HazardKind UNDECRYPTED_VARIABLES = new HazardKind(
            "undecrypted-variables",
            Harm.WRONG_RESULT,
            "A file in `group_vars` or `host_vars` was not decrypted, and a run with changes uses a variable that it may set",
            "pass the vault password, with `--vault-password-file FILE` or `--ask-vault-pass`");

    public static final HazardKind MISSPELLED_SETTING = new HazardKind(
            "misspelled-setting",
            Harm.WRONG_RESULT,
            "A variable is one typo away from a `rappel_` setting, such as `rappel_guards`, so a run with changes would go without that setting",
            "correct the variable's name");

    public static final HazardKind MISSPELLED_EXCLUSION = new HazardKind(
            "misspelled-exclusion",
            Harm.WRONG_RESULT,
            "`-l` or a host pattern excludes an unknown name, and the run would change a host or group with a similar one",
            "correct the name");

    public static final HazardKind MISSPELLED_TAG = new HazardKind(
            "misspelled-tag",
            Harm.WRONG_RESULT,
            "`--skip-tags` has an unknown tag, and a task with a similar one would change a host",
            "correct the tag");

    @Override
    public List<HazardKind> hazards() {
        return List.of(UNDECRYPTED_VARIABLES, MISSPELLED_SETTING, MISSPELLED_EXCLUSION, MISSPELLED_TAG);
    }
}
