package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An absolute path on a host, without a trailing slash or {@code .} and {@code ..} components. It
 * may contain any other character, including spaces and newlines.
 */
public record HostPath(String text) {
    /**
     * The maximum length of a file name. Leaves space for Rappel's backup and temporary suffixes within the usual
     * limit of 255 bytes.
     */
    private static final int MAX_NAME_BYTES = 230;

    private static final Pattern SLASHES = Pattern.compile("/{2,}");

    public HostPath {
        if (!text.equals("/") && (!text.startsWith("/") || text.endsWith("/"))) {
            throw new IllegalArgumentException("invalid host path: " + text);
        }
    }

    /**
     * Validates and normalizes a path from a playbook.
     *
     * @param argument the argument's name, for messages
     */
    public static HostPath of(String argument, String written) {
        if (!written.startsWith("/")) {
            throw new IllegalArgumentException("`"
                    + argument
                    + "` must be an absolute path, starting with `/`"
                    + (written.startsWith("~") ? "; replace `~` with the full path of the home directory" : ""));
        }
        if (written.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("`" + argument + "` contains a NUL character");
        }
        for (String name : written.split("/", -1)) {
            if (name.equals(".") || name.equals("..")) {
                throw new IllegalArgumentException("`" + argument + "` must not contain `" + name + "`");
            }
            if (name.getBytes(StandardCharsets.UTF_8).length > 255) {
                throw new IllegalArgumentException("`" + argument + "` has a path component longer than 255 bytes");
            }
        }
        String plain = SLASHES.matcher(written).replaceAll("/");
        return new HostPath(plain.length() > 1 && plain.endsWith("/") ? plain.substring(0, plain.length() - 1) : plain);
    }

    public boolean isRoot() {
        return text.equals("/");
    }

    public HostPath parent() {
        int slash = text.lastIndexOf('/');
        return new HostPath(slash <= 0 ? "/" : text.substring(0, slash));
    }

    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    /** Resolves a relative path against this directory. */
    public HostPath in(String relative) {
        return new HostPath((isRoot() ? "" : text) + "/" + relative);
    }

    /** Returns a path relative to this directory; the inverse of {@link #in}. */
    String nameOf(HostPath within) {
        return within.text.substring(isRoot() ? 1 : text.length() + 1);
    }

    /** Resolves the target of a link in this directory lexically. */
    public HostPath leadsTo(String target) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (target.startsWith("/") ? target : text + "/" + target).split("/", -1)) {
            switch (name) {
                case "", "." -> {}
                case ".." -> names.pollLast();
                default -> names.add(name);
            }
        }
        return new HostPath("/" + String.join("/", names));
    }

    /** Whether this path equals the given directory or is inside it. */
    public boolean isIn(HostPath directory) {
        return directory.isRoot() || equals(directory) || text.startsWith(directory.text + "/");
    }

    /** The number of path components; 0 for the root. */
    public int depth() {
        return isRoot() ? 0 : (int) text.chars().filter(c -> c == '/').count();
    }

    /**
     * Returns the temporary path where new content is staged for validation. The staged file is in the same directory
     * as this path, because the validator may read neighboring files. Its name ends in {@code ~}, so logrotate,
     * run-parts, sudo and systemd ignore it.
     */
    public HostPath stagingPath() {
        String name = name();
        String own = name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES
                ? Sha256.of(name.getBytes(StandardCharsets.UTF_8)).substring(0, 32)
                : name;
        return parent().in("." + own + ".rappel-new~");
    }

    /**
     * Returns the directories from this path up to but excluding {@code existing}, deepest first.
     */
    public List<HostPath> missing(HostPath existing) {
        List<HostPath> missing = new ArrayList<>();
        for (HostPath at = this; !at.equals(existing) && !at.isRoot(); at = at.parent()) {
            missing.add(at);
        }
        return missing;
    }
}
