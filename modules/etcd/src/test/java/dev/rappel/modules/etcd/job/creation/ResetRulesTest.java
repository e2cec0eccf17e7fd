package dev.rappel.modules.etcd.job.creation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.config.BootstrapFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResetRulesTest {
    /** Each word is a host of a cluster of a, b and c: its WAL history, then any of /stopped, /wiped, /fresh, /other. */
    @ParameterizedTest
    @CsvSource({
        "EMPTY EMPTY EMPTY, '', abc",
        "NOT_JOINED NOT_JOINED NOT_JOINED, '', ''",
        "NOT_JOINED NOT_JOINED NOT_JOINED, b, abc",
        "UNWRITTEN UNWRITTEN NONE/fresh, '', ''",
        "UNWRITTEN UNWRITTEN EMPTY/stopped, '', abc",
        "NONE/fresh UNWRITTEN/stopped UNWRITTEN/stopped, '', bc",
        "USED USED EMPTY, abc, c",
        "USED USED UNWRITTEN/stopped, abc, ''",
        "USED NOT_JOINED NOT_JOINED, abc, ''",
        "USED/wiped USED/wiped EMPTY, abc, ''",
        "USED/wiped UNWRITTEN UNWRITTEN, abc, ''",
        "EMPTY, a, ''",
        "EMPTY EMPTY, '', ab",
        "EMPTY EMPTY EMPTY/other, abc, ''"
    })
    void only_members_without_a_write_are_reset(String hosts, String outdated, String reset) {
        List<ResetRules.Evidence> all = new ArrayList<>();
        for (String host : hosts.split(" ", -1)) {
            boolean hasData = !host.matches(".*/(wiped|fresh)");
            all.add(new ResetRules.Evidence(
                    new CreationRules.Host(
                            Character.toString('a' + all.size()),
                            Optional.empty(),
                            hasData,
                            hasData && !host.endsWith("/stopped"),
                            Optional.of(new BootstrapFile(
                                    host.endsWith("/other") ? "other" : "own", host.endsWith("/fresh")))),
                    WalHistory.valueOf(host.replaceFirst("/.*", "")),
                    Set.of("a", "b", "c")));
        }
        assertThat(String.join("", ResetRules.toReset(all, Set.of(outdated.split("", -1)))))
                .isEqualTo(reset);
    }
}
