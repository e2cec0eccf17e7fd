package dev.rappel.lab.host;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of a host's processes, mounts, memory, network, names and files.
 *
 * @param sections the text of each section that {@code state.sh} prints, except for the file listing
 * @param files the metadata of the root file system
 */
record HostStateSnapshot(Map<String, String> sections, FileMetadataSnapshot files) {
    static final List<String> SECTIONS = List.of("units", "mounts", "memory", "network", "names");

    /** Captures the host's current state. */
    static HostStateSnapshot of(LabHost host) throws Failure, InterruptedException {
        return parse(
                host.execChecked(script("state") + "state; echo @@files; files").out());
    }

    /** Reads a script resource from {@code clean/}. */
    static String script(String name) {
        return ShellResource.text(HostStateSnapshot.class, "clean/" + name + ".sh") + "\n";
    }

    static HostStateSnapshot parse(String output) {
        int files = output.indexOf("@@files\n");
        Map<String, String> sections = new LinkedHashMap<>();
        String name = "";
        StringBuilder text = new StringBuilder();
        for (String line : output.substring(0, files).lines().toList()) {
            if (line.startsWith("@@")) {
                sections.put(name, text.toString());
                text.setLength(0);
                name = line.substring(2);
            } else {
                text.append(line).append('\n');
            }
        }
        sections.put(name, text.toString());
        return new HostStateSnapshot(
                sections, FileMetadataSnapshot.parse(output.substring(files + "@@files\n".length())));
    }

    String section(String name) {
        return sections.getOrDefault(name, "").stripTrailing();
    }

    /** Returns the differences from the clean state; empty if there are none. */
    List<String> differencesFrom(HostStateSnapshot clean) {
        List<String> all = new ArrayList<>();
        for (String section : SECTIONS) {
            List<String> before = clean.section(section).lines().toList();
            List<String> after = section(section).lines().toList();
            after.stream().filter(l -> !before.contains(l)).forEach(l -> all.add(section + ": + " + l));
            before.stream().filter(l -> !after.contains(l)).forEach(l -> all.add(section + ": - " + l));
        }
        FileMetadataSnapshot.Difference difference = files.differencesFrom(clean.files);
        if (!difference.none()) {
            all.add("files: " + difference);
        }
        return all;
    }
}
