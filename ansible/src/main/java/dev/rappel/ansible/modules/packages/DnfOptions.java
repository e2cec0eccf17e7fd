package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.modules.CommaSeparated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments that only dnf and yum take. */
public record DnfOptions(
        @Doc("Repositories to enable for this task.") @DefaultValue("[]")
        List<String> enablerepo,

        @Doc("Repositories to disable for this task.") @DefaultValue("[]")
        List<String> disablerepo,

        @Doc("Packages to ignore.") @DefaultValue("[]") List<String> exclude,

        @Doc("Whether to skip the signature check.") @DefaultValue("false")
        boolean disableGpgCheck,

        @Doc("Whether to install recommended packages.") Optional<Boolean> installWeakDeps) {
    public DnfOptions {
        enablerepo = CommaSeparated.split(enablerepo);
        disablerepo = CommaSeparated.split(disablerepo);
        exclude = CommaSeparated.split(exclude);
        if (Stream.of(enablerepo, disablerepo, exclude).flatMap(List::stream).anyMatch(name -> !name.matches("\\S+"))) {
            throw new IllegalArgumentException(
                    "separate the names in `enablerepo`, `disablerepo` and `exclude` with commas");
        }
    }

    /** Returns dnf's options. Repositories are disabled first, so that {@code enablerepo} wins. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        disablerepo.forEach(name -> words.add("--disablerepo=" + name));
        enablerepo.forEach(name -> words.add("--enablerepo=" + name));
        exclude.forEach(name -> words.add("--exclude=" + name));
        if (disableGpgCheck) {
            words.add("--nogpgcheck");
        }
        return words;
    }
}
