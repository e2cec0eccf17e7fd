package dev.rappel.engine.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.undo.UnitRules.Fact;
import dev.rappel.engine.undo.UnitRules.Goal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of {@code docs/reference/recovery.md} for units. */
final class UnitRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RAN_BEFORE STARTED_WITH_CHANGE                             | UNTOUCHED         |
        DOWN_BEFORE                                                | UNTOUCHED         |
        RAN_BEFORE DOWN FAILED                                     | RUNNING           | START
        RAN_BEFORE DOWN FAILED SURVIVED_RUN                        | FAILED_SINCE      |
        CONTROLLED RAN_BEFORE DOWN FAILED SURVIVED_RUN             | RUNNING           | START
        CONTROLLED RAN_BEFORE                                      | RUNNING           |
        CONTROLLED RAN_BEFORE RELOADED_WITH_CHANGE                 | RUNNING           | RELOAD
        CONTROLLED RAN_BEFORE RELOADED_WITH_CHANGE STARTED_WITH_CHANGE | RUNNING       | RESTART
        CONTROLLED RAN_BEFORE DOWN STOPPED_SINCE                   | STOPPED_SINCE     |
        CONTROLLED RAN_BEFORE DOWN NO_UNIT_FILE                    | WITHOUT_UNIT_FILE |
        CONTROLLED RAN_BEFORE DOWN NO_UNIT_FILE SKIP_GIVEN         | SKIPPED           |
        CONTROLLED DOWN_BEFORE ON_DEMAND                           | NOT_RUNNING       |
        CONTROLLED RAN_BEFORE UNKNOWN                              | AS_RECORDED       |
        CONTROLLED                                                 | AS_RECORDED       |
        STARTED_SINCE_EDIT RAN_BEFORE                              | RUNNING           | RESTART
            STARTED_SINCE_EDIT RAN_BEFORE DOWN FAILED SURVIVED_RUN     | RUNNING           | START
            STARTED_SINCE_EDIT RAN_BEFORE RELOADED_WITH_CHANGE         | RUNNING           | RESTART
            STARTED_SINCE_EDIT RAN_BEFORE DOWN STOPPED_SINCE           | STOPPED_SINCE     |
            STARTED_SINCE_EDIT DOWN_BEFORE                             | NOT_RUNNING       |
            SOURCE_REVERTED RAN_BEFORE NO_UNIT_FILE                    | RUNNING           |
        SOURCE_REVERTED RAN_BEFORE ON_DEMAND STARTED_WITH_CHANGE   | RUNNING           | RESTART
        SOURCE_REVERTED RAN_BEFORE ON_DEMAND DOWN                  | UNTOUCHED         |
        SOURCE_REVERTED DOWN_BEFORE                                | NOT_RUNNING       |
        SOURCE_REVERTED DOWN_BEFORE ON_DEMAND                      | UNTOUCHED         |
        SOURCE_REVERTED DOWN_BEFORE ON_DEMAND GOES_AWAY            | NOT_RUNNING       |
        """)
    void decides(String names, Goal goal, @Nullable UnitVerb load) {
        Set<Fact> facts = States.words(names).stream().map(Fact::valueOf).collect(Collectors.toSet());
        assertThat(UnitRules.goal(facts)).isEqualTo(goal);
        assertThat(UnitRules.load(facts).filter(_ -> goal == Goal.RUNNING)).isEqualTo(Optional.ofNullable(load));
    }

    @ParameterizedTest
    @CsvSource({
        "RESTART, RESTART, true",
        "RESTART, START, true",
        "START, RESTART, false",
        "RELOAD, RESTART, false",
        "RESTART, STOP, false"
    })
    void a_plan_approves_no_more_of_an_interruption_than_it_shows(UnitVerb planned, UnitVerb needed, boolean approved) {
        Reversal.Line line = new Reversal.Line(
                new Place(0, 0, 0, "h1", "Restart"),
                new PlannedOutcome.Acts(List.of(needed.act("app.service", "")), Optional.empty(), new TreeSet<>()));
        Reversal reversal = new Reversal(
                RollbackScope.everything(List.of()),
                Set.of(),
                List.of(),
                List.of(line),
                new LinkedHashMap<>(),
                Set.of(),
                List.of());
        assertThat(reversal.findUnapproved(List.of(planned.shown("app.service", "")))
                        .isEmpty())
                .isEqualTo(approved);
    }
}
