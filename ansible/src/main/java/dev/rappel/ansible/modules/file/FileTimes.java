package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The timestamps that {@code file} sets. */
public record FileTimes(
        @Doc("`now`, `preserve`, or a local time as `YYYYmmddHHMM.SS`. Default: `now` with `state: touch`.")
        @ExampleValue("preserve")
        Optional<String> modificationTime,

        @Doc("Like `modification_time`.") @ExampleValue("preserve")
        Optional<String> accessTime) {
    private static final String SET = ScriptFactory.text(FileTimes.class, "set-times.sh");
    private static final String NOW = "now";
    private static final String PRESERVE = "preserve";
    private static final Pattern TIMESTAMP = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)(\\d\\d)(\\d\\d)\\.(\\d\\d?)");

    public FileTimes {
        if (!Stream.concat(modificationTime.stream(), accessTime.stream())
                .allMatch(time -> time.equals(NOW)
                        || time.equals(PRESERVE)
                        || TIMESTAMP.matcher(time).matches())) {
            throw new IllegalArgumentException(
                    "`modification_time` and `access_time` must be `now`, `preserve` or a quoted `YYYYmmddHHMM.SS`");
        }
    }

    /** Returns the access time and the modification time. */
    private List<String> requested(boolean touch) {
        return Stream.of(accessTime, modificationTime)
                .map(time -> time.orElse(touch ? NOW : PRESERVE))
                .toList();
    }

    boolean setsAny(boolean touch) {
        return !requested(touch).stream().allMatch(PRESERVE::equals);
    }

    /** Returns the parameters of {@code file-details.sh} that concern times. */
    List<String> queryParameters(boolean touch) {
        Stream<String> dates = requested(touch).stream()
                .map(TIMESTAMP::matcher)
                .map(time -> time.matches() ? time.replaceFirst("$1-$2-$3 $4:$5:$6") : "");
        return Stream.concat(Stream.of(setsAny(touch) ? "1" : "0"), dates).toList();
    }

    /** @param current whether {@code now} is already satisfied, because this task has created or touched the path */
    void plan(PathPlan plan, PathQuery query, boolean touch, boolean current) throws BlockedException {
        List<String> requested = requested(touch);
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            String kind = i == 0 ? "a" : "m";
            Optional<String> actual = plan.snapshot().value(kind).map(FileTimes::date);
            Optional<String> wanted = plan.snapshot().value("wanted_" + kind).map(FileTimes::date);
            before.add(actual.orElse(""));
            after.add(
                    requested.get(i).equals(NOW) && !current
                            ? NOW
                            : wanted.filter(_ -> !wanted.equals(actual)).orElse(""));
        }
        if (after.stream().allMatch(String::isEmpty)) {
            return;
        }
        PathState state = plan.state(query);
        String path = query.path().text();
        String description = "access time " + requested.get(0) + ", modification time " + requested.get(1);
        plan.add(
                state.placed(Act.quiet(
                                Act.Kind.CHANGE,
                                path,
                                description,
                                PathChangeSteps.run(SET, path, after.get(0), after.get(1)))
                        .withEffects(List.of(new FileEffect.PermissionsSet(
                                query.path(), state.at().permissions().orElseThrow())))
                        .withDetails(Map.of("atime", requested.get(0), "mtime", requested.get(1)))),
                new Undo.Steps(List.of(PathChangeSteps.run(SET, path, before.get(0), before.get(1)))));
    }

    /** Converts seconds since 1970 to ISO 8601, because the {@code touch} of uutils rejects {@code @1.5}. */
    private static String date(String seconds) {
        BigDecimal[] parts = new BigDecimal(seconds).divideAndRemainder(BigDecimal.ONE);
        return Instant.ofEpochSecond(
                        parts[0].longValue(), parts[1].movePointRight(9).longValue())
                .toString();
    }
}
