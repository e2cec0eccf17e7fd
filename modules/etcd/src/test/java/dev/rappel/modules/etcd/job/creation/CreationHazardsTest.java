package dev.rappel.modules.etcd.job.creation;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CreationHazardsTest {
    @Test
    void peers_without_a_name_of_their_own_are_a_hazard_unless_the_operator_has_decided() {
        Hazard hazard = CreationHazards.ofPeerName(settings(true, Map.of()), Optional.empty())
                .orElseThrow();
        assertOpenUntilAccepted(List.of(hazard), "etcd-create-client-as-peer");

        assertThat(CreationHazards.ofPeerName(settings(true, Map.of()), Optional.of("etcd-peer")))
                .isEmpty();
        assertThat(CreationHazards.ofPeerName(settings(true, Map.of("peer-cert-allowed-cn", "")), Optional.empty()))
                .isEmpty();
        assertThat(CreationHazards.ofPeerName(settings(false, Map.of()), Optional.empty()))
                .isEmpty();
    }

    @Test
    void only_a_release_that_any_crash_can_corrupt_is_a_hazard() {
        assertOpenUntilAccepted(Notices.of(ofRelease("3.5.2").orElseThrow()).hazards(), "etcd-create-faulty-release");
        assertThat(ofRelease("3.5.5")).containsInstanceOf(Note.class);
        assertThat(ofRelease("3.5.33")).isEmpty();
    }

    private static Optional<Notice> ofRelease(String version) {
        return CreationHazards.ofRelease(VersionNumber.parse(version).orElseThrow());
    }

    private static NewMemberSettings settings(boolean tls, Map<String, String> options) {
        return new NewMemberSettings(
                tls,
                Path.of("unused"),
                Optional.of(options),
                2379,
                2380,
                new MemberLayout("/opt/etcd/bin", "/etc/etcd"),
                new AddressSettings(Optional.empty(), Optional.empty(), Optional.empty()));
    }
}
