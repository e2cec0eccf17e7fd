package dev.rappel.engine.ledger;

import dev.rappel.engine.module.PackageChange;
import java.util.stream.Stream;

/** Something on a host that a change affects, and that a rollback or an {@code undo} reverts as a whole. */
public sealed interface Subject {
    /** Returns the form in which plans show it, options name it and journals store it. */
    String text();

    /** A file, link or directory. */
    record FilePath(String text) implements Subject {
        /** Whether another path is below this one. */
        public boolean contains(FilePath other) {
            return !equals(other) && other.text.startsWith(prefix());
        }

        /** Returns the text with which the paths below this one begin. */
        public String prefix() {
            return text.endsWith("/") ? text : text + "/";
        }

        public FilePath child(String name) {
            return new FilePath(prefix() + name);
        }

        public String name() {
            return text.substring(text.lastIndexOf('/') + 1);
        }

        /** Returns the directories above it, nearest first. */
        public Stream<FilePath> ancestors() {
            return Stream.iterate(this, path -> path.text.length() > 1, FilePath::parent)
                    .map(FilePath::parent);
        }

        private FilePath parent() {
            return new FilePath(text.substring(0, Math.max(1, text.lastIndexOf('/'))));
        }
    }

    /** A directory with everything in it. */
    record Tree(FilePath root) implements Subject {
        @Override
        public String text() {
            return root.prefix();
        }
    }

    /** A package of the host's package manager. */
    record OsPackage(String name) implements Subject {
        public static OsPackage of(PackageChange change) {
            return new OsPackage(change.name());
        }

        @Override
        public String text() {
            return "package " + name;
        }
    }

    /** A systemd unit. */
    record Unit(String text) implements Subject {}

    /** A user or a group. */
    sealed interface Account extends Subject {}

    /** A local user. */
    record User(String name) implements Account {
        @Override
        public String text() {
            return "user " + name;
        }
    }

    /** A local group. */
    record Group(String name) implements Account {
        @Override
        public String text() {
            return "group " + name;
        }
    }

    /** Anything whose state only its module can observe, such as a kernel parameter. */
    record Other(String text) implements Subject {}

    /** The inverse of {@link #text}. */
    static Subject parse(String text) {
        if (text.startsWith("/")) {
            return text.endsWith("/")
                    ? new Tree(new FilePath(text.substring(0, Math.max(1, text.length() - 1))))
                    : new FilePath(text);
        }
        int space = text.indexOf(' ');
        String name = text.substring(space + 1);
        return switch (text.substring(0, space + 1)) {
            // apt's lists and marks are shown like packages.
            case "package " -> name.equals("lists") || name.equals("marks") ? new Other(text) : new OsPackage(name);
            case "user " -> new User(name);
            case "group " -> new Group(name);
            case "" -> text.matches(".+\\.(service|socket|timer|path|target|mount)") ? new Unit(text) : new Other(text);
            default -> new Other(text);
        };
    }

    /** Returns the directory of a tree, and any other subject as it is. */
    default Subject withoutContents() {
        return this instanceof Tree(FilePath root) ? root : this;
    }

    /** Whether an option names it. Its kind may be left out, as in {@code nginx} for {@code package nginx}. */
    default boolean isNamedBy(String given) {
        return switch (this) {
            case FilePath _, Tree _ -> parse(given).withoutContents().equals(withoutContents());
            case Unit(String name) -> name.equals(given) || name.equals(given + ".service");
            case OsPackage _, Account _, Other _ -> text().equals(given) || text().endsWith(" " + given);
        };
    }
}
