package dev.rappel.modules.etcd.job.creation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.job.creation.CreationRules.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CreationRulesTest {
    /** What may have become of a host. The cluster that is being created has the token {@code a}. */
    enum History {
        EMPTY(false, false, false, "", false),
        INSTALLED(false, false, false, "a", true),
        STARTING(false, false, true, "a", true),
        KILLED_AFTER_START(false, true, true, "a", true),
        MEMBER(false, true, true, "a", false),
        STOPPED(false, true, false, "a", false),
        WIPED(false, false, false, "a", false),
        INSTALLED_FOR_ANOTHER(false, false, false, "b", true),
        MEMBER_OF_ANOTHER(false, true, true, "b", false),
        FOREIGN_DATA(true, true, false, "", false),
        FOREIGN_UNIT(true, false, false, "", false);

        private final boolean foreign;
        private final boolean hasData;
        private final boolean runs;
        private final String token;
        private final boolean isNew;

        History(boolean foreign, boolean hasData, boolean runs, String token, boolean isNew) {
            this.foreign = foreign;
            this.hasData = hasData;
            this.runs = runs;
            this.token = token;
            this.isNew = isNew;
        }

        Host host(String name) {
            return new Host(
                    name,
                    Optional.of("it has another etcd").filter(_ -> foreign),
                    hasData,
                    runs,
                    Optional.of(new BootstrapFile(token, isNew)).filter(_ -> !token.isEmpty()));
        }
    }

    private static CreationRules.Verdict decide(List<History> histories) {
        List<Host> hosts = new ArrayList<>();
        histories.forEach(history -> hosts.add(history.host("host" + hosts.size())));
        return CreationRules.decide(hosts);
    }

    @Test
    void a_creation_proceeds_only_before_any_start_or_with_its_own_hosts() {
        List<History> unstarted = List.of(History.EMPTY, History.INSTALLED, History.INSTALLED_FOR_ANOTHER);
        List<History> own = List.of(
                History.INSTALLED, History.STARTING, History.KILLED_AFTER_START, History.MEMBER, History.STOPPED);
        List<History> others = List.of(History.INSTALLED_FOR_ANOTHER, History.MEMBER_OF_ANOTHER);
        for (History first : History.values()) {
            for (History second : History.values()) {
                for (History third : History.values()) {
                    List<History> hosts = List.of(first, second, third);
                    assertThat(decide(hosts) instanceof CreationRules.Refused)
                            .as("%s is refused", hosts)
                            .isEqualTo(Stream.of(unstarted, own, others).noneMatch(kind -> kind.containsAll(hosts)));
                }
            }
        }
    }

    @Test
    void an_unfinished_creation_keeps_its_token() {
        assertThat(decide(List.of(History.MEMBER, History.INSTALLED, History.INSTALLED)))
                .isEqualTo(new CreationRules.Proceed(Optional.of("a")));
        assertThat(decide(List.of(History.MEMBER, History.STOPPED))).isEqualTo(new CreationRules.Finished());
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER, WIPED, 'add a host, or replace'",
        "MEMBER, EMPTY, 'add a host, or replace'",
        "WIPED, WIPED, 'if a cluster has lost its data, restore'",
        "WIPED, EMPTY, 'if a cluster has lost its data, restore'",
        "MEMBER, MEMBER_OF_ANOTHER, check them"
    })
    void a_refusal_names_the_remedy(History first, History second, String help) {
        assertThat(decide(List.of(first, second)))
                .isInstanceOfSatisfying(
                        CreationRules.Refused.class,
                        refused -> assertThat(refused.problem().help()).startsWith(help));
    }
}
