package dev.rappel.modules.etcd.member.discovery;

import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.DATA_MOUNT;
import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.IMAGE;
import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.ImageEdit;
import dev.rappel.modules.etcd.format.config.OptionSetter;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changing the image and the options of a member in a container, and the styles in which that is refused. */
final class ContainerVersionChangeTest {
    private static final MinorVersion FROM = new MinorVersion(3, 7);
    private static final MinorVersion TO = new MinorVersion(3, 6);
    private static final String NEW_IMAGE = "quay.io/coreos/etcd:v3.6.14";

    static Stream<Arguments> styles() {
        return Stream.of(
                arguments(ContainerStyles.handWritten(), ContainerStyles.UNIT, ContainerStyles.UNIT),
                arguments(ContainerStyles.kubespray(), ContainerStyles.SCRIPT, "/etc/etcd.env"),
                arguments(
                        ContainerStyles.flatcar(),
                        "/etc/systemd/system/etcd-member.service.d/zz-rappel-image.conf",
                        "/etc/systemd/system/etcd-member.service.d/20-site.conf"),
                arguments(ContainerStyles.quadlet(), ContainerStyles.QUADLET, ContainerStyles.QUADLET),
                arguments(ContainerStyles.sourcing(), "/etc/default/etcd", "/etc/etcd/etcd.yml"));
    }

    private static Member edited(Member member, FileChange change) {
        return ConfigFileInstaller.promised(
                member, new ConfigTranslation(List.of(), List.of(), List.of(change), List.of()));
    }

    private static String image(Member member) {
        return member.container().orElseThrow().next().orElseThrow().image();
    }

    private static String refusal(Member member) {
        return member.supervisor()
                .versionRefusal(member)
                .map(HostProblem::toString)
                .orElse("");
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("styles")
    void the_image_and_the_options_are_changed_where_they_are_written(
            Member member, String imageFile, String optionsFile) {
        assertThat(refusal(member)).isEmpty();
        assertThat(member.hasPendingRestart()).isFalse();

        ConfigTranslation translation = ConfigTranslator.translate(member.config(FROM), FROM, TO);
        assertThat(translation.files()).extracting(FileChange::path).containsExactly(optionsFile);
        Member translated = ConfigFileInstaller.promised(member, translation);
        FileChange edit = ImageEdit.of(translated.sources(), NEW_IMAGE).orElseThrow();
        Member changed = edited(translated, edit);

        assertThat(edit.path()).isEqualTo(imageFile);
        assertThat(image(changed)).isEqualTo(NEW_IMAGE);
        assertThat(changed.config(TO).value("feature-gates")).isEmpty();
        assertThat(changed.config(TO).value("experimental-initial-corrupt-check"))
                .isEmpty();
        assertThat(ContainerDataCheck.ofRestart(changed)).isEmpty();
        assertThat(OptionConflicts.rejectedBy(TO, changed.config(TO))).isEmpty();
        assertThat(image(edited(changed, ImageEdit.of(changed.sources(), IMAGE).orElseThrow())))
                .isEqualTo(IMAGE);
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("styles")
    void a_new_option_reaches_the_container(Member member) {
        ConfigTranslation translation =
                OptionSetter.set(member.config(FROM), FROM, Map.of("snapshot-count", "77"), "test");

        assertThat(ConfigFileInstaller.promised(member, translation)
                        .config(FROM)
                        .value("snapshot-count"))
                .hasValue("77");
    }

    @Test
    void a_pull_of_the_image_is_changed_with_it_but_not_a_comment() {
        assertThat(ImageEdit.of(ContainerStyles.handWritten().sources(), NEW_IMAGE)
                        .orElseThrow()
                        .after())
                .contains("# was " + IMAGE, "docker pull " + NEW_IMAGE);
    }

    @Test
    void only_the_image_is_replaced_where_its_name_or_tag_means_something_else_too() {
        String script = "docker pull busybox:latest\nTAG=latest\ndocker run --name etcd %s\ndocker stop etcd\n";

        assertThat(ImageEdit.of(ContainerStyles.script(script.formatted("etcd")).sources(), "etcd:v3.6.14")
                        .orElseThrow()
                        .after())
                .isEqualTo(script.formatted("etcd:v3.6.14"));
        assertThat(ImageEdit.of(
                                ContainerStyles.script(script.formatted("etcd:$TAG"))
                                        .sources(),
                                "etcd:v3.6.14")
                        .orElseThrow()
                        .after())
                .contains("busybox:latest", "TAG=v3.6.14");
    }

    @Test
    void an_edit_that_would_also_change_a_mount_is_not_made() {
        Member member = ContainerStyles.script("""
            V=v3.7.1
            docker run -v /var/lib/etcd:/data -v /srv/$V:/wal quay.io/coreos/etcd:$V etcd --data-dir /data
            """);

        assertThat(ImageEdit.of(member.sources(), NEW_IMAGE)).isEmpty();
        assertThat(refusal(member)).contains("is not named in a file that Rappel may edit");
    }

    @Test
    void the_previous_options_are_restored_in_a_file_that_names_another_image_by_now() {
        Member member = ContainerStyles.handWritten();
        FileChange translated = ConfigTranslator.translate(member.config(FROM), FROM, TO)
                .files()
                .getFirst();
        String now = ImageEdit.of(edited(member, translated).sources(), NEW_IMAGE)
                .orElseThrow()
                .after();
        String before = Base64.getEncoder().encodeToString(translated.before().getBytes(StandardCharsets.UTF_8));
        Member downgraded = running(
                TestMember.unit(now),
                "translation 3.7 3.6",
                "translated 3.7 " + FileRevert.digest(translated.after()) + " =" + before + " " + ContainerStyles.UNIT);

        Member restored =
                PreviousMinorConfig.of(downgraded, TO, FROM).orElseThrow().restored(downgraded);

        assertThat(restored.config(FROM).value("feature-gates")).hasValue("FastLeaseKeepAlive=true");
        assertThat(image(restored)).isEqualTo(NEW_IMAGE);
    }

    @Test
    void an_option_that_only_the_process_has_is_not_translated() {
        Member member = running(
                ContainerStyles.unit("-v /var/lib/etcd:/data", "--data-dir /data"),
                "environ ETCD_FEATURE_GATES=FastLeaseKeepAlive=true");

        ConfigTranslation translation = ConfigTranslator.translate(member.config(FROM), FROM, TO);

        assertThat(translation.files()).isEmpty();
        assertThat(translation.refusals().getFirst().why()).contains("from no place that can be edited");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker run -v /var/lib/etcd:/data $(cat /etc/image) etcd",
                "TAG=v3.7.1\nif [ -e /new ]; then TAG=v3.7.4; fi\ndocker run etcd:$TAG etcd",
                "docker run etcd:v3.7.1 etcd || docker run etcd:v3.6.1 etcd",
                "docker run etcd:v3.7.1 sh -c 'exec etcd'",
                "docker run --env-file /missing etcd:v3.7.1 etcd",
                "eval \"$OPTIONS\"\ndocker run etcd:v3.7.1 etcd",
                "cat <<X\ndocker run etcd:v3.7.1 etcd\nX"
            })
    void a_script_that_cannot_be_followed_is_refused(String script) {
        assertThat(refusal(ContainerStyles.script(script))).contains("how it creates etcd's container");
    }

    @Test
    void a_refusal_names_the_owner_of_the_version() {
        String attached = TestMember.unit(
                "[Service]\nExecStart=/usr/bin/docker start -a etcd\nExecStop=/usr/bin/docker stop etcd -t 60\n");

        assertThat(refusal(running("standalone yes", "container labels {\"com.docker.compose.project\":\"milvus\"}")))
                .contains("belongs to Compose", "docker compose up -d");
        assertThat(refusal(running(attached, "container labels {\"kolla_version\":\"19.1.0\"}")))
                .contains("belongs to kolla-ansible");
        assertThat(refusal(running(attached, "property Id=kolla-etcd-container.service")))
                .contains("belongs to kolla-ansible");
        assertThat(refusal(running(attached))).contains("belongs to whoever created the container etcd");
        assertThat(refusal(TestMember.of("property LoadState=not-found", "elsewhere managed k3s")))
                .contains("belongs to k3s");
        assertThat(refusal(TestMember.of("property LoadState=not-found", "elsewhere managed RKE2")))
                .contains("belongs to RKE2");
        assertThat(refusal(TestMember.of("property Id=k0scontroller.service", "pid 7")))
                .contains("belongs to k0s");
    }

    @Test
    void a_rollback_returns_only_to_a_replaced_image_that_the_host_still_has() {
        String unit = ContainerStyles.unit("-v /var/lib/etcd:/data", "--data-dir /data");
        Member member = running(
                unit,
                "image sha256:bb etcd:v3.6.14 -",
                "image sha256:cc etcd:v3.6.17 -",
                "image sha256:ee etcd:v3.6.12 -",
                "recorded replaced 3.6.14 bb etcd:v3.6.14",
                "recorded staged 3.6.17 cc etcd:v3.6.17",
                "recorded replaced 3.6.11 dd etcd:v3.6.11",
                "recorded replaced 3.6.12 ff etcd:v3.6.12");

        assertThat(member.etcd().orElseThrow().kept())
                .map(VersionNumber::written)
                .containsExactly("3.6.14");
        assertThat(member.installation().staged()).containsOnlyKeys("3.6.14", "3.6.17");
    }

    @Test
    void a_restart_is_blocked_if_its_image_is_missing_or_of_an_unknown_version() {
        String unit = "[Service]\nExecStart=docker run -v /var/lib/etcd:/data %s etcd --data-dir /data\n";

        assertThat(MemberContainer.imageProblem(running(DATA_MOUNT, TestMember.unit(unit.formatted("etcd:v3.7.4"))))
                        .orElseThrow()
                        .what())
                .contains("not on the host");
        assertThat(MemberContainer.imageProblem(running(
                                DATA_MOUNT,
                                TestMember.unit(unit.formatted("etcd")),
                                "image bb localhost/etcd:latest -"))
                        .orElseThrow()
                        .what())
                .contains("version is unknown");
        assertThat(MemberContainer.imageProblem(running(
                        DATA_MOUNT, TestMember.unit(unit.formatted("etcd")), "image aa localhost/etcd:latest -")))
                .isEmpty();
    }

    @Test
    void operations_on_the_files_of_the_host_are_refused() {
        assertThatThrownBy(() -> LimitedJob.ADD_MEMBER.requireSupported(ContainerStyles.kubespray()))
                .hasMessageContaining("adding a member is not supported");
    }
}
