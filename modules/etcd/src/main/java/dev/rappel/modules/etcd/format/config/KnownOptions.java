package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The options of the latest release of a minor version.
 *
 * @param flags the default and type of each flag, by name
 * @param keys the top-level keys of the configuration file
 * @param flagOfKey the flag for each nested or differently spelled key
 */
record KnownOptions(MinorVersion minor, Map<String, Option> flags, Set<String> keys, Map<String, String> flagOfKey) {

    record Option(String defaultValue, String type) {}

    /** Caches the loaded tables; the value is empty for a version without one. */
    private static final Map<MinorVersion, Optional<KnownOptions>> CACHE = new ConcurrentHashMap<>();

    /** Returns the options of a version. Those of the nearest known one stand in for an unknown one, so that it can be read. */
    static KnownOptions of(MinorVersion minor) {
        return find(minor)
                .or(() -> find(minor.compareTo(EtcdVersions.OLDEST) < 0 ? EtcdVersions.OLDEST : EtcdVersions.NEWEST))
                .orElseThrow();
    }

    private static Optional<KnownOptions> find(MinorVersion minor) {
        return CACHE.computeIfAbsent(minor, KnownOptions::read);
    }

    private static Optional<KnownOptions> read(MinorVersion minor) {
        String name = "options-" + minor + ".tsv";
        if (KnownOptions.class.getResource(name) == null) {
            return Optional.empty();
        }
        Map<String, Option> flags = new HashMap<>();
        Set<String> keys = new HashSet<>();
        Map<String, String> flagOfKey = new HashMap<>();
        for (String[] row : ResourceTable.rows(name, 4)) {
            switch (row[0]) {
                case "nested" -> flagOfKey.put(row[1], row[2]);
                case "file" -> keys.add(row[1]);
                case "flag" -> flags.put(row[1], new Option(row[2], row[3]));
                default -> {
                    flags.put(row[1], new Option(row[2], row[3]));
                    keys.add(row[1]);
                }
            }
        }
        return Optional.of(new KnownOptions(minor, Map.copyOf(flags), Set.copyOf(keys), Map.copyOf(flagOfKey)));
    }

    /**
     * Whether a flag is boolean in any minor version. A manually edited command line may already
     * use the next version's flags.
     */
    static boolean isBool(String flag) {
        return EtcdVersions.supported()
                .flatMap(minor -> Optional.ofNullable(of(minor).flags.get(flag)).stream())
                .anyMatch(option -> option.type().equals("bool"));
    }

    /** Whether any minor version has this flag. */
    static boolean isFlag(String flag) {
        return EtcdVersions.supported().anyMatch(minor -> of(minor).knowsFlag(flag));
    }

    /** Whether any minor version has this top-level key. etcd matches keys in any case. */
    static boolean isKey(String key) {
        return EtcdVersions.supported()
                .flatMap(minor -> of(minor).keys.stream())
                .anyMatch(key::equalsIgnoreCase);
    }

    /** Creates an option with this version's key and type. */
    ReplacementOption option(String name, Optional<String> value) {
        String type = Optional.ofNullable(flags.get(name)).map(Option::type).orElse("");
        return new ReplacementOption(name, keyOf(name).orElse(name), value, type);
    }

    boolean knowsFlag(String name) {
        return flags.containsKey(name);
    }

    /** Whether setting this value is equivalent to leaving the option unset. */
    boolean isDefault(String name, String value) {
        String byDefault =
                Optional.ofNullable(flags.get(name)).map(Option::defaultValue).orElse("");
        return value.isEmpty() || value.equals(byDefault) || (byDefault.isEmpty() && value.equals("false"));
    }

    /** Returns the flag that corresponds to a configuration file key. */
    String flagOf(String key) {
        return flagOfKey.getOrDefault(key, key);
    }

    /** Returns the configuration file key for a flag, if there is one. */
    Optional<String> keyOf(String flag) {
        if (keys.contains(flag)) {
            return Optional.of(flag);
        }
        return flagOfKey.entrySet().stream()
                .filter(e -> e.getValue().equals(flag))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
