package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.etcd.change.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in {@code recorded} has the facts that the probe printed on a lab host and, after a line of dashes, the
 * {@link MemberSummary} of that member.
 */
final class RecordedMembersTest {
    static Stream<Path> recordings() throws Exception {
        try (Stream<Path> files =
                Files.list(Path.of(Objects.requireNonNull(RecordedMembersTest.class.getResource("recorded"))
                        .toURI()))) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void the_facts_describe_the_member(Path recording) throws Exception {
        String[] parts = Files.readString(recording).split("(?m)^---\n", 2);

        Member member = TestMember.discovery().answer("etcd", new ScriptResult(0, parts[0], ""));

        assertThat(MemberSummary.of(member)).isEqualTo(parts[1]);
    }
}
