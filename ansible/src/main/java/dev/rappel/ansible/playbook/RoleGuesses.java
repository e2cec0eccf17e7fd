package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Refusal;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the roles that an {@code include_role} may choose, if its name or its {@code tasks_from} depends on the run. */
record RoleGuesses(StaticValues statics, RoleFinder finder, Invocation task) {
    /** Each guess is expanded, and a name that matches more says too little. */
    private static final int MAX_GUESSES = 50;

    private static final int MAX_REPEATED_GUESSES = 10;

    /** The guess of a role, and of the file that its tasks come from. */
    record Guess(String role, String tasks) {}

    /**
     * Returns the existing roles and files that the two arguments can match, or empty if they are too many.
     *
     * @param isRepeated whether each is expanded many times, for a list that is known later
     */
    Optional<List<Guess>> matching(YamlNode.Scalar name, YamlNode.Scalar tasksFrom, boolean isRepeated) {
        PartialName role = task.partialName(name, statics);
        if (task.place().isGuess() && role.matchesAnyFile()) {
            return Optional.empty(); // Otherwise, such roles would be expanded in every possible order.
        }
        PartialName tasks = task.partialName(tasksFrom, statics);
        Optional<Role> user = task.place().role().map(RoleUse::role);
        List<Guess> guesses = Stream.concat(role.knownForms(), role.directoriesIn(finder.roleDirectories(user)))
                .distinct()
                .flatMap(candidate -> find(candidate, user).stream()
                        .flatMap(RoleGuesses::taskFiles)
                        .filter(tasks::matches)
                        .map(file -> new Guess(candidate, file)))
                .toList();
        return Optional.of(guesses).filter(all -> all.size() <= (isRepeated ? MAX_REPEATED_GUESSES : MAX_GUESSES));
    }

    private Optional<Role> find(String name, Optional<Role> user) {
        try {
            return Optional.of(finder.find(
                    name, user, task.place().collections(), task.action().span()));
        } catch (Refusal missing) {
            return Optional.empty();
        }
    }

    /** Returns the names of a role's task files, with and without their extensions. */
    private static Stream<String> taskFiles(Role role) {
        Path directory = role.path().resolve("tasks");
        Stream<String> files = YamlFiles.under(directory, 2).stream()
                .map(file -> directory.relativize(file).toString())
                .flatMap(file -> Stream.of(file.replaceFirst("\\.\\w+$", ""), file));
        // A role may consist of dependencies or variables only.
        boolean hasOtherParts = Stream.of("meta", "defaults", "vars")
                .anyMatch(part -> role.file(part, RoleUse.EntryFiles.MAIN).isPresent());
        return Stream.concat(hasOtherParts ? Stream.of(RoleUse.EntryFiles.MAIN) : Stream.empty(), files)
                .distinct();
    }
}
