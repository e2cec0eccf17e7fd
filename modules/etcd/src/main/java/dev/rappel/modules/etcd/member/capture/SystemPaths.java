package dev.rappel.modules.etcd.member.capture;

import java.util.regex.Pattern;

/** The paths that every host provides itself, and that must not be copied from another. */
final class SystemPaths {
    private static final Pattern SYSTEM = Pattern.compile("/(bin|sbin|lib|lib64|etc|usr|var|opt|srv|home|root|run|tmp)"
            + "|/var/(run|lock|tmp|log|lib)|/usr/(s?bin|lib|lib64|local|local/s?bin)|/(proc|sys|dev)(/.*)?"
            + "|/(usr/)?bin/(ba|da)?sh|/usr/lib/os-release|/etc/(passwd|group|g?shadow|hosts|hostname|resolv\\.conf"
            + "|machine-id|os-release|fstab|localtime|profile)");
    private static final Pattern COMMAND = Pattern.compile("/(usr/)?(s?bin|lib/systemd)/[^/]+");

    private SystemPaths() {}

    static boolean belongsToSystem(String path) {
        return SYSTEM.matcher(path).matches();
    }

    /** Whether a path is where distributions install their commands. */
    static boolean isPackagedCommand(String path) {
        return COMMAND.matcher(path).matches();
    }
}
