package dev.rappel.ansible.modules.host;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** The text of a sysctl.conf(5) file, read and rewritten as by Ansible. */
record SysctlFile(String text) {
    private static Optional<Map.Entry<String, String>> setting(String line) {
        int equals = line.indexOf('=');
        return equals < 0 || line.matches("\\s*[#;].*")
                ? Optional.empty()
                : Optional.of(Map.entry(
                        line.substring(0, equals).strip(),
                        line.substring(equals + 1).strip()));
    }

    /** Returns the parameters; the last line for a name wins. */
    SequencedMap<String, String> settings() {
        SequencedMap<String, String> settings = new LinkedHashMap<>();
        text.lines().flatMap(line -> setting(line).stream()).forEach(one -> settings.put(one.getKey(), one.getValue()));
        return settings;
    }

    /** Sets or removes a parameter. Every parameter keeps only its first line, written as {@code name=value}. */
    SysctlFile with(String name, Optional<String> value) {
        Set<String> seen = new HashSet<>();
        StringBuilder edited = new StringBuilder();
        for (String line : Stream.concat(text.lines(), Stream.of(name + "=")).toList()) {
            Optional<Map.Entry<String, String>> setting = setting(line);
            if (setting.isEmpty()) {
                edited.append(line.strip()).append('\n');
            } else if (seen.add(setting.get().getKey())) {
                String key = setting.get().getKey();
                (key.equals(name) ? value : Optional.of(setting.get().getValue()))
                        .ifPresent(one -> edited.append(key + "=" + one + "\n"));
            }
        }
        return new SysctlFile(edited.toString());
    }
}
