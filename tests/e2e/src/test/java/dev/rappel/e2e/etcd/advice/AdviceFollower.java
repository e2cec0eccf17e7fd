package dev.rappel.e2e.etcd.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.lab.host.LabHost;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Runs {@code etcd-health}, and executes the help that it prints, until the cluster is healthy. */
public final class AdviceFollower {
    private static final int MAX_STEPS = 4;
    private static final Pattern ON_HOST = Pattern.compile("on (\\S+) as root: (.*)");
    private static final Pattern INPUT = Pattern.compile("where (\\S+) is (.*)");

    private static final Pattern OTHER_WAY = Pattern.compile("(undo|roll back|plan again):");
    private static final String RESUME = "resume:";
    private static final String BY_HAND = "by hand: ";
    private static final String HELP = "  help: ";

    /** What the operator knows and can do. By default, that is nothing. */
    public interface Person {
        /** Follows an instruction below this finding. */
        default void follow(String finding, String instruction) throws Exception {
            throw new AssertionError("no person should be needed: " + finding + " " + instruction);
        }

        default String supply(String placeholder) throws Exception {
            throw new AssertionError("no " + placeholder + " should be needed");
        }

        /** Whether the condition of a fallback holds. */
        default boolean confirms(String condition) {
            return false;
        }
    }

    private record Advice(String heading, List<String> lines) {
        boolean isFallback() {
            return heading.startsWith("only if ");
        }
    }

    private final TestRoll roll;
    private final Command rappel;
    private final Person person;
    private final boolean quorumHasData;
    private final Set<List<String>> followed = new HashSet<>();
    private List<String> health = List.of();

    public AdviceFollower(TestRoll roll, Command rappel, Person person, boolean quorumHasData) {
        this.roll = roll;
        this.rappel = rappel;
        this.person = person;
        this.quorumHasData = quorumHasData;
    }

    /** Returns the number of steps. */
    public int repair(List<String> options) throws Exception {
        health = Stream.concat(
                        Stream.of("run", "etcd-health", "-i", roll.inventory().toString()), options.stream())
                .toList();
        LocalCommand.Result result = rappel.run(health);
        while (!result.ok()) {
            if (quorumHasData) {
                assertThat(result.out() + result.err()).doesNotContain("etcd-restore");
            }
            List<Advice> advice = choose(parse(result.out() + result.err()));
            List<String> lines =
                    advice.stream().flatMap(each -> each.lines.stream()).toList();
            assertThat(lines).as("the steps in: %s", result.err()).isNotEmpty();
            assertThat(followed.add(lines)).as("new advice: %s", result.err()).isTrue();
            assertThat(followed).hasSizeLessThanOrEqualTo(MAX_STEPS);
            Optional<LocalCommand.Result> next = follow(advice);
            result = next.isPresent() ? next.get() : rappel.run(health);
        }
        return followed.size();
    }

    private static List<Advice> parse(String output) {
        assertThat(output).contains(HELP);
        List<Advice> all = new ArrayList<>();
        output.substring(output.lastIndexOf(HELP))
                .lines()
                .filter(line -> line.length() > HELP.length())
                .map(line -> line.substring(HELP.length()))
                .forEach(line -> {
                    if (line.startsWith(" ")) {
                        all.getLast().lines.add(line.strip());
                    } else if (line.startsWith(RESUME)) {
                        all.add(new Advice(
                                RESUME,
                                new ArrayList<>(
                                        List.of(line.substring(RESUME.length()).strip()))));
                    } else if (!OTHER_WAY.matcher(line).lookingAt()) {
                        all.add(new Advice(line, new ArrayList<>()));
                    }
                });
        // Without a diagnosis, the help is a sentence for a person.
        all.stream()
                .filter(advice -> advice.lines.isEmpty())
                .forEach(advice -> advice.lines.add(BY_HAND + advice.heading));
        return all;
    }

    private List<Advice> choose(List<Advice> all) {
        return all.stream()
                .filter(advice -> advice.isFallback() && person.confirms(advice.heading))
                .findFirst()
                .map(List::of)
                .orElseGet(() ->
                        all.stream().filter(advice -> !advice.isFallback()).toList());
    }

    /** Returns the output that has the next advice, if a step was a health check or was refused. */
    private Optional<LocalCommand.Result> follow(List<Advice> all) throws Exception {
        boolean starting = false;
        for (Advice advice : all) {
            for (String line : advice.lines) {
                Matcher onHost = ON_HOST.matcher(line);
                if (onHost.matches()) {
                    LocalCommand.Result result = roll.host(onHost.group(1)).exec(onHost.group(2));
                    assertThat(result.ok()).as("%s: %s", line, result.err()).isTrue();
                    starting = true;
                } else if (line.startsWith(BY_HAND)) {
                    person.follow(advice.heading, line.substring(BY_HAND.length()));
                } else if (!INPUT.matcher(line).matches()) {
                    assertThat(line).startsWith("rappel ");
                    if (starting) {
                        awaitStart();
                    }
                    String typed = withInputs(line, advice);
                    if (line.contains("etcd-health") && !typed.equals(line)) {
                        health = arguments(typed); // The operator keeps what they had to supply, such as a login.
                    }
                    LocalCommand.Result result = rappel.run(arguments(typed));
                    if (!result.ok() || line.contains("etcd-health")) {
                        return Optional.of(result);
                    }
                    starting = false;
                }
            }
        }
        if (starting) {
            awaitStart();
        }
        return Optional.empty();
    }

    /** Splits a printed command line, and approves its plan. */
    public static List<String> arguments(String line) {
        List<String> words =
                ShellWords.split(line + " --yes", ShellWords.Dialect.POSIX).texts();
        return words.subList(1, words.size());
    }

    private void awaitStart() throws InterruptedException {
        // An operator needs a moment too. The kubelet takes longest to start a member.
        TimeUnit.SECONDS.sleep(roll.cluster().spec().style().isContainerized() ? 20 : 3);
    }

    private String withInputs(String command, Advice advice) throws Exception {
        String filled = command;
        for (String line : advice.lines) {
            Matcher input = INPUT.matcher(line);
            if (input.matches() && command.contains(input.group(1))) {
                filled = filled.replace(input.group(1), ShellWords.quote(person.supply(input.group(1))));
            }
        }
        return filled;
    }

    /** Copies a file of a host to this machine. */
    static String copy(LabHost host, String path, Command rappel) throws Exception {
        byte[] bytes = Base64.getMimeDecoder()
                .decode(host.exec("gzip -1 < \"$1\" | base64", path).out());
        try (GZIPInputStream content = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return Files.write(rappel.directory().resolve("copy.db"), content.readAllBytes())
                    .toString();
        }
    }
}
