package dev.rappel.modules.systemd;

import java.util.Arrays;
import java.util.stream.Stream;

/** Recognizes unit files and drop-ins by path. Lists of unit names are space-separated. */
public final class UnitFileMatcher {
    private static final String UNIT_DIRECTORY = "/systemd/system/";

    private UnitFileMatcher() {}

    /** Whether the path is the file of one of the units or of its template. */
    public static boolean isFile(String path, String units) {
        return names(units).anyMatch(name -> path.endsWith(UNIT_DIRECTORY + name));
    }

    /**
     * Whether the path is a drop-in for one of the units, its template, or all units of its type.
     */
    static boolean isDropIn(String path, String units) {
        return Stream.concat(names(units), names(units).map(n -> n.substring(n.lastIndexOf('.') + 1)))
                .anyMatch(name -> path.contains(UNIT_DIRECTORY + name + ".d/"));
    }

    private static Stream<String> names(String units) {
        return Arrays.stream(units.split(" "))
                .filter(name -> !name.isEmpty())
                .flatMap(name -> Stream.of(name, name.replaceFirst("@.*\\.", "@.")));
    }
}
