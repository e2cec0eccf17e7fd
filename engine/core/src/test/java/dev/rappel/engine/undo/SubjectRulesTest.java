package dev.rappel.engine.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.Decision.Reason;
import dev.rappel.engine.undo.SubjectRules.Fact;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of {@code docs/reference/recovery.md} for paths, packages and accounts. */
final class SubjectRulesTest {
    private static Set<Fact> facts(String names) {
        return States.words(names).stream().map(Fact::valueOf).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                                  | REVERT    | NONE
        NEW                                                 | REVERT    | NONE
        AS_BEFORE CHANGED_SINCE BACKUP_MISSING              | NOTHING   | NONE
        RESTORED BACKUP_MISSING                             | REVERT    | NONE
        SKIP_GIVEN CHANGED_SINCE                            | SKIP      | SKIPPED
        BACKUP_MISSING OVERWRITE_GIVEN                      | OBSTACLE  | BACKUP_MISSING
        BACKUP_MISSING SECRET                               | GIVE_UP   | SECRET_DELETED
        CHANGED_SINCE                                       | CONFLICT  | CHANGED
        CHANGED_SINCE OVERWRITE_GIVEN                       | OVERWRITE | CHANGED
        HOLDS_LIVE_DATA DIRECTORY                           | CONFLICT  | LIVE_DATA
        HOLDS_LIVE_DATA DIRECTORY OVERWRITE_GIVEN           | OVERWRITE | LIVE_DATA
        EDITED_BY_RUN                                       | REVERT    | EDITED_BY_RUN
        NEW EDITED_BY_RUN                                   | KEEP      | ONLY_COPY
        NEW EDITED_BY_RUN CHANGED_REPEATEDLY                | REVERT    | EDITED_BY_RUN
        NEW IRREPLACEABLE                                   | KEEP      | ONLY_COPY
        NEW IRREPLACEABLE OVERWRITE_GIVEN                   | OVERWRITE | ONLY_COPY
        NEW SOURCE_MADE_BY_RUN                              | REVERT    | NONE
        NEW IRREPLACEABLE SOURCE_MADE_BY_RUN                | OVERWRITE | SOURCE_GONE
        NEW IRREPLACEABLE SOURCE_MADE_BY_RUN CHANGED_SINCE  | CONFLICT  | CHANGED
        NEW DIRECTORY GAINED_CONTENT OVERWRITE_GIVEN        | KEEP      | GAINED_CONTENT
        DIRECTORY GAINED_CONTENT                            | REVERT    | NONE
        REPOINTED EDITED_BY_RUN                             | OVERWRITE | REPOINTED
        REPOINTED CHANGED_SINCE                             | CONFLICT  | CHANGED
        ROLLBACK REPOINTED                                  | OVERWRITE | REPOINTED
        ROLLBACK CHANGED_SINCE HOLDS_LIVE_DATA              | REVERT    | NONE
        ROLLBACK NEW IRREPLACEABLE SOURCE_MADE_BY_RUN       | OVERWRITE | SOURCE_GONE
        """)
    void decides(String facts, Action action, Reason reason) {
        assertThat(SubjectRules.decide(facts(facts))).isEqualTo(new Decision(action, reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        NEEDED_BY_LINK         | ''              | CONFLICT
        TARGET_GONE            | OVERWRITE_GIVEN | OVERWRITE
        NEEDED_BY_LINK         | ROLLBACK        | SKIP
        NEEDED_BY_PACKAGE      | OVERWRITE_GIVEN | OBSTACLE
        NEEDED_BY_KEPT_PACKAGE | ''              | SKIP
        HAS_PROCESSES          | ''              | OBSTACLE
        HELD                   | ROLLBACK        | SKIP
        """)
    void decides_about_a_violation(Reason reason, String facts, Action action) {
        assertThat(SubjectRules.onViolation(reason, facts(facts))).isEqualTo(new Decision(action, reason));
    }

    @Test
    void whatever_the_facts_a_rollback_asks_nothing_and_an_undo_reverts_no_later_change_unasked() {
        Fact[] all = Fact.values();
        for (int bits = 0; bits < 1 << all.length; bits++) {
            Set<Fact> facts = EnumSet.noneOf(Fact.class);
            for (Fact fact : all) {
                if ((bits >> List.of(all).indexOf(fact) & 1) == 1) {
                    facts.add(fact);
                }
            }
            Action action = SubjectRules.decide(facts).action();
            boolean asks = action == Action.CONFLICT || action == Action.OBSTACLE;
            boolean reverts = action == Action.REVERT || action == Action.OVERWRITE;
            boolean changed = facts.contains(Fact.CHANGED_SINCE) || facts.contains(Fact.HOLDS_LIVE_DATA);
            boolean permitted = facts.contains(Fact.OVERWRITE_GIVEN) || facts.contains(Fact.RESTORED);
            boolean wrong = facts.contains(Fact.ROLLBACK) ? asks : changed && reverts && !permitted;
            assertThat(wrong || (facts.contains(Fact.SKIP_GIVEN) && action != Action.SKIP))
                    .as(() -> facts + " → " + action)
                    .isFalse();
        }
    }
}
