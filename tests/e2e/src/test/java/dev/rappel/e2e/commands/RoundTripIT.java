package dev.rappel.e2e.commands;

import static dev.rappel.e2e.commands.HostDescription.belongsToAny;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.commands.RoundTripScenario.Ending;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs seeded plays on a real host and takes them back, by a rollback, by an {@code undo} after later changes, or by both.
 * An independent {@link HostDescription} must then show that
 *
 * <ul>
 *   <li>the host is as before, apart from the later changes and from what Rappel has listed;
 *   <li>no link has lost its target;
 *   <li>each service runs with the files on disk;
 *   <li>the undo has done what its plan listed, and nothing else.
 * </ul>
 *
 * <p>{@code -Dround.trips=FIRST-LAST} selects the seeds of the slow test.
 */
@LabTest
@Tag("commands")
final class RoundTripIT {
    private static final String SCRIPT = ShellResource.text(RoundTripIT.class, "round-trip.sh");
    private static final String SUBJECT = "((?:package |user |group )?[/\\w][^\\s,]*)";
    private static final int SAMPLE = 36;
    private static final int MAX_ATTEMPTS = 5;

    @TempDir
    private static Path directory;

    private static Site site;

    private final StringBuilder story = new StringBuilder();

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("round-trip"), RoundTripScenario.Family.values().length, directory);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** These seeds have Debian's packages, so that dnf need not be installed. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void the_host_is_as_before(long seed) throws Exception {
        RoundTripScenario scenario = RoundTripScenario.of(seed);
        story.append("seed ").append(seed).append('\n');
        roundTrip(scenario, reset(scenario));
    }

    private void roundTrip(RoundTripScenario scenario, HostDescription before) throws Exception {
        story.append(scenario.playbook());
        site.write("play.yml", scenario.playbook());
        LocalCommand.Result run = rappel(
                "run",
                "--ansible",
                "play.yml",
                "-i",
                "hosts.yml",
                scenario.ending() == Ending.FAILURE_WITHOUT_ROLLBACK ? "--no-rollback" : "-v");
        assertThat(run.status()).as("%s", story).isIn(exitCodes(scenario.ending(), run.out()));
        String name = String.valueOf(site.lastRun().getFileName());
        HostDescription left = describe(scenario);
        assertThat(left.having("usable"))
                .as("%s", story)
                .allMatch(link -> left.observed("usable", link).equals("yes"));
        if (scenario.ending() == Ending.ROLLBACK && scenario.plays().size() == 1) {
            requireAsBefore(scenario, before, Map.of(), left, run.out());
            requireCurrentServices(before, left, left);
            return;
        }
        boolean crashed = changeLater(scenario);
        HostDescription found = describe(scenario);
        String output = undo(name, scenario);
        HostDescription after = describe(scenario);
        Map<String, String> laterChanges =
                left.differences(found).stream().collect(Collectors.toMap(key -> key, found::get));
        // A service that has crashed is started if the run has restarted it. One that has been stopped never is.
        if (crashed
                && !left.observed("invocation", "rt-a.service").equals(before.observed("invocation", "rt-a.service"))) {
            laterChanges.remove("rt-a.service");
        }
        requireAsBefore(scenario, before, laterChanges, after, output);
        assertThat(after.having("usable"))
                .as("links that have lost their target\n%s", story)
                .noneMatch(link -> found.observed("usable", link).equals("yes")
                        && after.observed("usable", link).equals("no"));
        requireCurrentServices(before, found, after);
        requireAsPlanned(found, after, output);
    }

    static LongStream seeds() {
        long first = Seed.value() * SAMPLE;
        String[] range = System.getProperty("round.trips", first + "-" + (first + SAMPLE - 1))
                .split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("seeds")
    void with_other_seeds_and_rpm_packages(long seed) throws Exception {
        the_host_is_as_before(seed);
    }

    @Tag("slow")
    @Test
    void a_hold_comes_back_and_a_package_of_another_architecture_stays() throws Exception {
        String tasks = "apt: {name: rt-db=3-1, allow_change_held_packages: true} | apt: {deb: /tmp/both-native.deb}";
        RoundTripScenario scenario = new RoundTripScenario(
                RoundTripScenario.Family.DEB,
                List.of(List.of(new RoundTripScenario.Step(tasks, List.of(), false))),
                Ending.SUCCESS,
                List.of());
        var _ = reset(scenario);
        site.host("host1").exec("""
            set -e; cd /tmp; mkdir -p both/DEBIAN; apt-mark hold rt-db; dpkg --add-architecture i386
            for kind in "native $(dpkg --print-architecture)" 'foreign i386'; do
              printf 'Package: both\\nVersion: 1\\nArchitecture: %s\\nMulti-Arch: same\\nMaintainer: none\\nDescription: a test\\n' \\
                "${kind#* }" >both/DEBIAN/control
              dpkg-deb -b both "both-${kind% *}.deb"
            done
            dpkg -i both-foreign.deb
            """).orFail("cannot prepare the host", 15);
        roundTrip(scenario, describe(scenario));
        assertThat(site.on("host1", "dpkg-query -W -f '${Architecture} ' both")).isEqualToIgnoringWhitespace("i386");
    }

    /** The journals are those of {@code released/play.yml}. Today's build makes the same changes to this host. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"908c501e, 20261231-114521-X8T, -v", "e2c3ee61, 20261231-114538-STW, --skip=machine"})
    void a_released_journal_with_packages_is_undone(String commit, String run, String option) throws Exception {
        RoundTripScenario scenario =
                new RoundTripScenario(RoundTripScenario.Family.DEB, List.of(), Ending.SUCCESS, List.of());
        HostDescription before = reset(scenario);
        site.write("play.yml", ShellResource.text(RoundTripIT.class, "released/play.yml"));
        assertThat(rappel("run", "--ansible", "play.yml", "-i", "hosts.yml").status())
                .as("%s", story)
                .isZero();
        site.write(commit + "/digest.key", ShellResource.text(RoundTripIT.class, "released/" + commit + "/digest.key"));
        try (InputStream journal = new GZIPInputStream(Objects.requireNonNull(
                RoundTripIT.class.getResourceAsStream("released/" + commit + "/journal.jsonl.gz")))) {
            site.write(
                    commit + "/runs/" + run + "/journal.jsonl",
                    new String(journal.readAllBytes(), StandardCharsets.UTF_8));
        }
        LocalCommand.Result undo = site.rappel("undo", "--yes", "-i", "hosts.yml", option)
                .with("RAPPEL_STATE", directory.resolve(commit).toString())
                .run();
        story.append(undo.out()).append(undo.err());
        assertThat(undo.status()).as("%s", story).isZero();
        HostDescription after = describe(scenario);
        assertThat(before.differences(after)).as("%s", story).isEmpty();
        requireCurrentServices(before, before, after);
    }

    private static HostDescription reset(RoundTripScenario scenario) throws Exception {
        site.host(scenario.family().host)
                .exec(SCRIPT, "reset", scenario.family().word())
                .orFail("cannot reset the host", 15);
        return describe(scenario);
    }

    /** A finished command cannot be rolled back, which needs attention. A play may also have found nothing to change. */
    private static List<Integer> exitCodes(Ending ending, String output) {
        return switch (ending) {
            case SUCCESS -> List.of(0);
            case ROLLBACK ->
                output.contains("some changes cannot be rolled back")
                        ? List.of(9)
                        : output.contains("rolling back") ? List.of(8) : List.of(3);
            case FAILURE_WITHOUT_ROLLBACK -> List.of(3, 9);
        };
    }

    private LocalCommand.Result rappel(String... arguments) throws Exception {
        String[] approved =
                Stream.concat(Stream.of(arguments), Stream.of("--yes")).toArray(String[]::new);
        LocalCommand.Result result = site.rappel(approved).run();
        story.append("\n$ rappel ")
                .append(String.join(" ", approved))
                .append('\n')
                .append(result.out())
                .append(result.err());
        return result;
    }

    private static HostDescription describe(RoundTripScenario scenario) throws Exception {
        return HostDescription.parse(site.host(scenario.family().host)
                .exec(SCRIPT, "describe", scenario.family().word())
                .out());
    }

    /** Returns whether the last thing that has happened to rt-a is a crash. */
    private boolean changeLater(RoundTripScenario scenario) throws Exception {
        for (String change : scenario.later()) {
            story.append("\nlater: ").append(change);
            if (change.startsWith(RoundTripScenario.ANOTHER_RUN)) {
                site.write("later.yml", scenario.play(change.substring(RoundTripScenario.ANOTHER_RUN.length())));
                assertThat(rappel("run", "--ansible", "later.yml", "-i", "hosts.yml")
                                .status())
                        .as("%s", story)
                        .isZero();
            } else {
                site.on(scenario.family().host, "{ " + change + "; } >/dev/null 2>&1 || :");
            }
        }
        return !scenario.later().isEmpty()
                && site.on(scenario.family().host, "systemctl is-active rt-a").startsWith("failed");
    }

    /** Follows the advice of a blocked plan until the undo runs, and returns its output. */
    private String undo(String run, RoundTripScenario scenario) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("undo", run, "--accept", "point-of-no-return"));
        for (int attempt = 1; ; attempt++) {
            LocalCommand.Result undo = rappel(arguments.toArray(String[]::new));
            if (undo.status() != 4 || attempt == MAX_ATTEMPTS) {
                if (undo.out().contains("Nothing to undo")) {
                    assertThat(undo.status()).as("%s", story).isIn(0, 10);
                } else {
                    assertThat(undo.status())
                            .as("%s", story)
                            .isEqualTo(undo.out().contains("not done:") ? 10 : 0);
                }
                return undo.out();
            }
            assertThat(!scenario.later().isEmpty() || scenario.steps().anyMatch(RoundTripScenario.Step::mayBlock))
                    .as("blocked without a reason\n%s", story)
                    .isTrue();
            for (String subject : matches("--skip '?" + SUBJECT + "(?<!')", undo.out())) {
                arguments.addAll(List.of("--skip", subject));
                // As the advice says for a key.
                if (subject.endsWith(".key")) {
                    arguments.addAll(List.of("--skip", subject.replace(".key", ".crt")));
                }
            }
        }
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns the subjects of the plan's acts that have one of these symbols. */
    private static List<String> planned(String output, String symbols) {
        return matches("  " + symbols + " " + SUBJECT + "  ", output.split("\nPlan: ", 2)[0]);
    }

    /** Adds the units and the files that come and go with the packages and the unit files. */
    private static List<String> withDependants(List<String> subjects) {
        return subjects.stream()
                .flatMap(subject -> subject.startsWith("package ")
                        ? Stream.of("package $1", "$1.service", "/etc/$1.conf")
                                .map(form -> subject.replaceFirst("package (.*)", form))
                        : Stream.of(subject))
                .toList();
    }

    private void requireAsBefore(
            RoundTripScenario scenario,
            HostDescription before,
            Map<String, String> laterChanges,
            HostDescription after,
            String output) {
        laterChanges.forEach((key, value) -> assertThat(after.get(key))
                .as("the later change of %s\n%s", key, story)
                .isEqualTo(value));
        List<String> excused = Stream.concat(
                        withDependants(matches("stays: " + SUBJECT, output)).stream(),
                        scenario.steps().flatMap(step -> step.lasting().stream()))
                .toList();
        assertThat(before.differences(after))
                .as("not as before\n%s\nbefore: %s\nafter: %s", story, before, after)
                .allMatch(key -> laterChanges.containsKey(key) || belongsToAny(key, excused));
    }

    /** A service may be left alone with a file that stays, if it had not loaded that file before the reversal either. */
    private void requireCurrentServices(HostDescription before, HostDescription found, HostDescription after) {
        assertThat(after.having("loaded"))
                .as("services that do not run with the files on disk\n%s", story)
                .allMatch(unit -> {
                    String loaded = after.observed("loaded", unit);
                    String disk = after.observed("disk", unit);
                    return loaded.equals(disk)
                            || (!disk.equals(before.observed("disk", unit))
                                    && loaded.equals(found.observed("loaded", unit)));
                });
    }

    private void requireAsPlanned(HostDescription found, HostDescription after, String output) {
        String plan = output.split("\nPlan: ", 2)[0];
        List<String> packages = matches("(rt-\\w+) \\d-1 (?:→|\\(installed again)", plan).stream()
                .map("package "::concat)
                .toList();
        List<String> listed = withDependants(Stream.concat(planned(output, "[-+~!]").stream(), packages.stream())
                .toList());
        Stream<String> restarted = after.having("invocation").stream()
                .filter(unit -> !after.observed("invocation", unit).equals(found.observed("invocation", unit)));
        assertThat(Stream.concat(found.differences(after).stream(), restarted))
                .as("changed without a line in the plan\n%s", story)
                .allMatch(key -> belongsToAny(key, listed));
        List<String> restored = planned(output, "\\+");
        assertThat(planned(output, "-"))
                .as("not removed, although the plan said so\n%s", story)
                .allMatch(subject ->
                        !subject.startsWith("/") || after.get(subject).isEmpty() || belongsToAny(subject, restored));
        assertThat(packages)
                .as("not changed, although the plan said so\n%s", story)
                .noneMatch(subject -> after.get(subject).equals(found.get(subject)));
        assertThat(matches("  ! (\\S+)  restart(?!, unless)", plan))
                .as("not restarted, although the plan said so\n%s", story)
                .noneMatch(unit -> after.observed("invocation", unit).equals(found.observed("invocation", unit)));
    }
}
