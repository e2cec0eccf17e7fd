package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.ansible.modules.file.download.AnsibleGetUrlModule;
import dev.rappel.modules.LoopbackServer;
import dev.rappel.modules.file.CopyModule;
import dev.rappel.modules.file.ansible.DefaultAcl;
import dev.rappel.modules.file.ansible.FetchModule;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import dev.rappel.testkit.Rounds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses tar to set and read ACLs, because setfacl is often not installed. */
@Tag("shell")
final class ExtendedAttributesTest extends FileModulesFixture {
    private final AnsibleCopyModule copy = new AnsibleCopyModule();
    private final AnsibleFileModule file = new AnsibleFileModule();

    private void setAcl(String name, String kind, String entries) throws Exception {
        sh("""
            tar --format=posix --pax-option='SCHILY.acl.%s:=%s' --no-recursion -cf - %s | tar --acls -xpf -
            """.formatted(kind, entries.replace(',', '\n') + "\n", name));
    }

    private String acl(String name) throws Exception {
        return sh("tar --acls -cf - " + name + " | grep -a -o 'user:4242:...' || :");
    }

    private void setNote(String name) throws Exception {
        Files.setAttribute(directory.resolve(name), "user:note", name.getBytes(StandardCharsets.UTF_8));
    }

    private String note(String name) throws Exception {
        return new String((byte[]) Files.getAttribute(directory.resolve(name), "user:note"), StandardCharsets.UTF_8);
    }

    @Test
    void a_replaced_file_keeps_its_attributes_and_acl() throws Exception {
        sh("echo old > f");
        setAcl("f", "access", "user::rw-,user:4242:r--,group::---,mask::r--,other::---");
        setNote("f");
        try (LoopbackServer server = new LoopbackServer()) {
            apply(copy, "dest: @/f, content: a");
            apply(copy, "dest: @/f, content: b, validate: 'grep -q b %s'");
            apply(new AnsibleEditModule<>(AnsibleEditModule.LINEINFILE), "path: @/f, line: c");
            apply(new AnsibleGetUrlModule(), "url: '" + server.serve("/f", "d") + "', dest: @/f, force: true");
        }
        assertThat(sh("cat f")).isEqualTo("d");
        assertThat(note("f")).isEqualTo("f");
        assertThat(acl("f")).isEqualTo("user:4242:r--");
        assertThat(modes(".")).isEqualTo("f:f640");
    }

    @Test
    void a_validated_native_copy_and_a_fetch_keep_the_acl_and_the_capabilities() throws Exception {
        sh("echo old > f; echo fetched > source");
        setAcl("f", "access", "user::rw-,user:4242:r--,group::---,mask::r--,other::---");
        assumeTrue(sh("setcap cap_net_bind_service=p f 2>/dev/null && echo set").equals("set"));

        run(new CopyModule(), "dest: @/f, content: b, validate: 'grep -q b %s'");
        run(new FetchModule(), "src: @/source, dest: @/f, flat: true");

        assertThat(sh("cat f; getcap f")).contains("fetched", "cap_net_bind_service");
        assertThat(acl("f")).isEqualTo("user:4242:r--");
    }

    @Test
    void a_copy_within_the_host_has_the_attributes_of_its_source() throws Exception {
        sh("echo old > f; echo new > source");
        setNote("f");
        setNote("source");
        Rounds.Round<?> round = run(copy, "src: @/source, dest: @/f, remote_src: true");
        assertThat(note("f")).isEqualTo("source");
        Rounds.undo(host(), round.undo());
        assertThat(note("f")).isEqualTo("f");
    }

    @Test
    void capabilities_are_kept_unless_the_owner_changes() throws Exception {
        assumeTrue(sh("echo old > f; setcap cap_net_bind_service=p f 2>/dev/null && echo set")
                .equals("set"));
        run(copy, "dest: @/f, content: a, mode: '0755'");
        assertThat(sh("getcap f")).contains("cap_net_bind_service");
        run(copy, "dest: @/f, content: b, owner: nobody");
        assertThat(sh("getcap f")).isEmpty();
    }

    @Test
    void a_default_acl_replaces_the_umask_except_for_written_files() throws Exception {
        sh("mkdir d");
        setAcl("d", "default", "user::rwx,user:4242:rwx,group::r-x,mask::rwx,other::---");
        apply(file, "path: @/d/a/b, state: directory");
        apply(file, "path: @/d/c, state: directory, mode: o+x");
        apply(file, "path: @/d/t, state: touch");
        apply(copy, "dest: @/d/w, content: x");
        assertThat(modes("d")).isEqualTo("a/b:d770 a:d770 c:d771 t:f660 w:f644");
    }

    @Test
    void a_replaced_file_does_not_gain_the_default_acl() throws Exception {
        sh("mkdir d; echo old > d/f");
        setAcl("d", "default", "user::rwx,user:4242:rwx,group::r-x,mask::rwx,other::---");
        apply(copy, "dest: @/d/f, content: x");
        assertThat(acl("d/f")).isEmpty();
    }

    @Test
    void a_default_acl_without_a_mask_uses_the_group() {
        assertThat(DefaultAcl.find("end\ndefault_acl user::rwx,group::r-x,other::--x\n"))
                .contains(new DefaultAcl(OptionalInt.of(0751)));
        assertThat(DefaultAcl.find("default_acl unreadable\n")).contains(new DefaultAcl(OptionalInt.empty()));
        assertThat(DefaultAcl.find("end\n")).isEmpty();
    }
}
