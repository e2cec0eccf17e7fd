package dev.rappel.engine.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The user's home directory. Java takes {@code user.home} from the account database, where a service account often has
 * none that exists.
 */
public final class HomeDirectory {
    private static final String HOME = "user.home";
    private static final String ACCOUNT_HOME = "rappel.account.home";

    private HomeDirectory() {}

    /** Points {@code user.home} at {@code HOME}. Called once, before anything reads it. */
    public static void honourEnvironment() {
        Path account = ofAccount();
        System.setProperty(ACCOUNT_HOME, account.toString());
        System.setProperty(HOME, choose(System.getenv(), account).toString());
    }

    /** Returns the directory in the account database, which ssh uses whatever {@code HOME} is. */
    public static Path ofAccount() {
        return Path.of(System.getProperty(ACCOUNT_HOME, System.getProperty(HOME, "/")));
    }

    static Path choose(Map<String, String> environment, Path account) {
        String given = environment.getOrDefault("HOME", "");
        if (!given.startsWith("/") || given.equals(account.toString())) {
            return account;
        }
        try {
            Path home = Path.of(given);
            boolean unusable = !isWritable(home) || isOwnedBy(home, environment.getOrDefault("SUDO_USER", ""));
            return unusable && isWritable(account) ? account : home;
        } catch (InvalidPathException notInThisLocale) {
            return account;
        }
    }

    /** Whether the directory can be written to, or created. */
    private static boolean isWritable(Path directory) {
        Path parent = directory.getParent();
        return Files.exists(directory) ? Files.isWritable(directory) : parent != null && isWritable(parent);
    }

    /** Under {@code sudo -E}, root's files in the caller's home would break the caller's own runs. */
    private static boolean isOwnedBy(Path home, String caller) {
        try {
            return !caller.equals("root") && Files.getOwner(home).getName().equals(caller);
        } catch (IOException missing) {
            return false;
        }
    }
}
