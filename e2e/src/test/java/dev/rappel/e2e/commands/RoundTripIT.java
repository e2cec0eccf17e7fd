package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a seeded play on a real host and takes it back, by a rollback or by {@code undo} after later changes. A
 * description of the host that shares no code with Rappel must then be as before, apart from the later changes and from
 * what Rappel has listed. {@code -Dround.trips=FIRST-LAST} selects other seeds.
 */
@LabTest
@Tag("commands")
final class RoundTripIT {
    private static final String SCRIPT = ShellResource.text(RoundTripIT.class, "round-trip.sh");

    /** Groups of tasks, where {@code @} is the directory of the files and {@code #} a random digit. */
    private static final List<String> TASKS = List.of(
            "copy: {dest: @/a.conf, content: \"old=#\\n\"}, notify: a",
            "copy: {dest: @/a.conf, content: \"old=#\\n\", mode: '06#0'}, notify: a by command",
            "lineinfile: {path: @/a.conf, line: key=#}, notify: a",
            "lineinfile: {path: @/b.conf, line: key=#}",
            "lineinfile: {path: @/b.conf, line: key=#} | command: sed -i s/old/edited/ @/b.conf",
            "copy: {dest: @/new.conf, content: '#'}",
            "copy: {dest: @/c.conf, content: '#'} | file: {path: @/c.conf, mode: '064#'}",
            "file: {path: @/b.conf, mode: '060#', owner: daemon}",
            "file: {path: @/c.conf, state: absent}",
            "file: {path: @/conf.d, state: directory} | copy: {dest: @/conf.d/#.conf, content: x}",
            "file: {path: @/data, state: absent} | file: {path: @/data, state: directory}",
            "file: {path: @/releases/2, state: directory} | unarchive: {src: /opt/rt/release.tgz, dest: @/releases/2, remote_src: true}",
            "unarchive: {src: /opt/rt/release.tgz, dest: @/app, remote_src: true}",
            "file: {path: @/current, src: @/app, state: link}",
            "apt: {deb: /opt/rt/rt-library.deb}",
            "apt: {deb: /opt/rt/rt-cache.deb} | lineinfile: {path: /etc/rt-cache.conf, line: size=#}, notify: cache",
            "copy: {src: /opt/rt/rt-new.service, dest: /etc/systemd/system/, remote_src: true} | systemd: {name: rt-new, state: started, enabled: true, daemon_reload: true}",
            "systemd: {name: rt-a, state: stopped} | lineinfile: {path: @/a.conf, line: key=#} | systemd: {name: rt-a, state: started}",
            "systemd: {name: rt-a, enabled: true}",
            "systemd: {name: rt-b, state: restarted}",
            "group: {name: rt-group} | user: {name: rt-user, group: rt-group, create_home: false} | file: {path: @/home, state: directory, owner: rt-user}");

    private static final List<String> LATER_CHANGES = List.of(
            "echo later >> @/a.conf",
            "echo later >> @/b.conf",
            "echo later >> @/new.conf",
            "chmod 755 @/a.conf",
            "chown nobody @/c.conf",
            "echo later > @/data/db",
            "echo later > @/conf.d/later.conf",
            "echo later > @/app/VERSION",
            "install -o rt-user /dev/null @/home/later",
            "dpkg -s rt-library && dpkg -i /opt/rt/rt-program.deb",
            "systemctl stop rt-a",
            "pkill -KILL -f 'sleep 9999$'; sleep 0.5",
            "another run");

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("round-trip"), 1, directory);
        site.write("hosts.yml", site.inventory());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    static LongStream seeds() {
        String[] range = System.getProperty("round.trips", "1-8").split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_host_is_as_before(long seed) throws Exception {
        Random random = new Random(new Random(seed).nextLong());
        site.on("host1", "set -- reset\n" + SCRIPT);
        Map<String, String> before = describe();
        boolean fails = random.nextInt(4) == 0;
        String tasks = random.ints(2 + random.nextInt(5), 0, TASKS.size()).boxed().toList().stream()
                .map(index -> TASKS.get(index).replace("#", "" + (2 + random.nextInt(5))))
                .collect(Collectors.joining(" | ", "", fails ? " | meta: flush_handlers | command: /bin/false" : ""));
        LocalCommand.Result run = run(tasks);
        StringBuilder story = new StringBuilder("seed " + seed + ": " + tasks + "\n" + run.out() + run.err());
        // A finished command cannot be rolled back, which needs attention.
        assertThat(run.status())
                .as("%s", story)
                .isEqualTo(!fails ? 0 : run.out().contains("some changes cannot be rolled back") ? 9 : 8);
        if (fails) {
            compare(before, Map.of(), run.out(), story);
            return;
        }
        String name = String.valueOf(site.lastRun().getFileName());
        Map<String, String> left = describe();
        boolean crashed = false;
        for (int i = random.nextInt(4); i > 0; i--) {
            String change = LATER_CHANGES.get(random.nextInt(LATER_CHANGES.size()));
            story.append("\nlater: ").append(change);
            crashed |= change.startsWith("pkill") && "active".equals(describe().get("rt-a.service"));
            if (change.equals("another run")) {
                story.append(run("file: {path: @/current, src: releases/2, state: link, force: true, follow: false}")
                        .out());
            } else {
                site.on("host1", "{ " + change.replace("@", "/srv/rt") + "; } >/dev/null 2>&1 || :");
            }
        }
        Map<String, String> later = describe();
        Map<String, String> mustStay = new TreeMap<>();
        // A service that has crashed is started, and one that has been stopped is not.
        for (String key : differing(left, later)) {
            if (!crashed || key.startsWith("/") || key.startsWith("package")) {
                mustStay.put(key, later.getOrDefault(key, ""));
            }
        }
        String output = undo(name, story);
        if (later.containsKey("/srv/rt/releases/2/VERSION")
                && later.getOrDefault("/srv/rt/current", "").contains("releases/2")) {
            assertThat(describe()).as("%s", story).containsKey("/srv/rt/releases/2/VERSION");
        }
        compare(before, mustStay, output, story);
    }

    private static LocalCommand.Result run(String tasks) throws Exception {
        site.write("play.yml", """
                - hosts: all
                  become: true
                  gather_facts: false
                  handlers:
                    - {name: a, service: {name: rt-a, state: restarted}}
                    - {name: a by command, command: systemctl restart rt-a}
                    - {name: cache, service: {name: rt-cache, state: restarted}}
                  tasks:
                    - {%s}
                """.formatted(tasks.replace("@", "/srv/rt").replace(" | ", "}\n    - {")));
        return site.rappel("run", "--ansible", "--yes", "play.yml", "-i", "hosts.yml")
                .run();
    }

    /** Follows the advice of a blocked plan until the undo runs, and returns its output. */
    private static String undo(String run, StringBuilder story) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("undo", "--yes", run));
        for (int attempt = 1; ; attempt++) {
            LocalCommand.Result undo =
                    site.rappel(arguments.toArray(String[]::new)).run();
            story.append("\n").append(arguments).append("\n").append(undo.out()).append(undo.err());
            if (undo.status() != 4 || attempt == 3) {
                assertThat(undo.status()).as("%s", story).isZero();
                return undo.out();
            }
            assertThat(story).as("blocked without a later change: %s", story).contains("\nlater: ");
            Pattern.compile("--skip (?:'([^']+)'|(\\S+))")
                    .matcher(undo.out())
                    .results()
                    .forEach(advice -> arguments.addAll(
                            List.of("--skip", Objects.requireNonNullElse(advice.group(1), advice.group(2)))));
        }
    }

    private static void compare(
            Map<String, String> before, Map<String, String> mustStay, String output, StringBuilder story)
            throws Exception {
        Map<String, String> after = describe();
        mustStay.forEach((key, value) -> assertThat(after.getOrDefault(key, ""))
                .as("the later change of %s\n%s", key, story)
                .isEqualTo(value));
        List<String> listed = Pattern.compile("stays: ((?:package |user |group )?\\S+)")
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .toList();
        Set<String> differing = differing(before, after);
        differing.removeAll(mustStay.keySet());
        differing.removeIf(key -> listed.stream().anyMatch(subject -> (key + "/").startsWith(subject + "/")));
        // A service may have loaded a file that stays.
        differing.removeIf(key -> key.equals("loaded by rt-a")
                && !Objects.equals(before.get("/srv/rt/a.conf"), after.get("/srv/rt/a.conf")));
        assertThat(differing)
                .as("%s\nbefore: %s\nafter: %s", story, before, after)
                .isEmpty();
    }

    private static Map<String, String> describe() throws Exception {
        return site.on("host1", "set -- describe\n" + SCRIPT)
                .lines()
                .map(line -> line.split("\t", 2))
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1], (first, _) -> first, TreeMap::new));
    }

    private static Set<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
