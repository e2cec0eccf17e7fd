package dev.rappel.modules.packages;

import dev.rappel.engine.value.FlattenedRecord;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Arguments of Ansible's {@code apt}. */
public record AptArguments(
        @FlattenedRecord PackageSelection selection,
        @FlattenedRecord AptOptions options) {
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9*?][A-Za-z0-9+._:*?-]*(?<!-)(>?=[A-Za-z0-9+._:~*-]+)?");

    public AptArguments {
        String state = selection.state();
        List<String> names = selection.names();
        if (state.matches("installed|removed")) {
            throw new IllegalArgumentException("apt has no `state: " + state + "`; use `present` or `absent`");
        }
        if (Stream.of(selection.name().isPresent(), options.deb().isPresent(), options.upgrades())
                        .filter(set -> set)
                        .count()
                > 1) {
            throw new IllegalArgumentException("`name`, `deb` and `upgrade` are mutually exclusive");
        }
        if (options.deb().isPresent() && !state.equals("present")) {
            throw new IllegalArgumentException("`deb` needs `state: present`");
        }
        if (names.contains("*") && names.size() > 1 && state.equals("latest")) {
            throw new IllegalArgumentException("`*` must be the only name");
        }
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("`" + name + "` is not a valid package name");
            }
            if (name.matches("[^=]*[*?].*")
                    && !name.equals("*")
                    && !state.matches("absent|latest")
                    && !options.onlyUpgrade()) {
                throw new IllegalArgumentException("the wildcard in `" + name
                        + "` needs `state: absent` or `state: latest`; list the packages instead");
            }
        }
    }

    /** Whether the task keeps the package lists fresh. */
    boolean managesLists() {
        return selection.updateCache().orElse(false) || options.cacheValidTime() != 0;
    }

    /** Whether the task names no packages in any way. */
    boolean isBare() {
        return selection.names().isEmpty()
                && !options.upgrades()
                && options.deb().isEmpty();
    }

    boolean upgradesAll() {
        return options.upgrades()
                || (selection.state().equals("latest") && selection.names().contains("*"));
    }

    boolean removes() {
        return selection.state().equals("absent");
    }
}
