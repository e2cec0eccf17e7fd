package dev.rappel.engine.ssh.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.Test;

/** Each row of what OpenSSH does with a line of known_hosts. */
final class KnownHostsTest {
    private static final Path FILE = Path.of("/known_hosts");
    private static final PublicKeyBlob ED = key("ssh-ed25519", 1);
    private static final PublicKeyBlob OTHER = key("ssh-ed25519", 2);
    private static final PublicKeyBlob RSA = key("ssh-rsa", 3);

    private static PublicKeyBlob key(String type, int number) {
        byte[] body = new byte[32];
        body[0] = (byte) number;
        return new PublicKeyBlob(
                new Buffer.PlainBuffer().putString(type).putBytes(body).getCompactData());
    }

    private static String line(String hosts, PublicKeyBlob key) {
        return hosts + " " + key.type().orElseThrow() + " " + key.base64() + " comment\n";
    }

    private static KnownHosts.Verdict check(String text, String host, int port, PublicKeyBlob key) {
        return KnownHosts.of(FILE, text).check(KnownHosts.HostName.of(host, port), key);
    }

    private static void trusted(String text, String host, int port, PublicKeyBlob key) {
        assertThat(check(text, host, port, key)).isInstanceOf(KnownHosts.Verdict.Trusted.class);
    }

    private static void unknown(String text, String host, int port, PublicKeyBlob key) {
        assertThat(check(text, host, port, key)).isInstanceOf(KnownHosts.Verdict.Unknown.class);
    }

    @Test
    void a_plain_line_vouches_for_its_names_in_any_case() {
        trusted(line("web1,10.0.0.1", ED), "10.0.0.1", 22, ED);
        trusted(line("WEB1", ED), "Web1", 22, ED);
        unknown(line("web1", ED), "web2", 22, ED);
    }

    @Test
    void a_changed_key_is_reported_with_the_known_entry() {
        assertThat(check("# first\n" + line("web1", ED), "web1", 22, OTHER))
                .isInstanceOfSatisfying(
                        KnownHosts.Verdict.Changed.class,
                        c -> assertThat(c.known().get(0).at()).isEqualTo("/known_hosts:2"));
    }

    @Test
    void a_key_of_a_new_type_is_a_change_too() {
        assertThat(check(line("web1", RSA), "web1", 22, ED)).isInstanceOf(KnownHosts.Verdict.Changed.class);
    }

    @Test
    void a_host_with_a_port_is_bracketed() {
        trusted(line("[web1]:2222", ED), "web1", 2222, ED);
        unknown(line("[web1]:2222", ED), "web1", 2223, ED);
        unknown(line("[web1]:2222", ED), "web1", 22, ED);
    }

    @Test
    void an_entry_without_a_port_confirms_but_never_rejects_keys_on_other_ports() {
        trusted(line("web1", ED), "web1", 2222, ED);
        unknown(line("web1", ED), "web1", 2222, OTHER);
        assertThat(check(line("web1", ED) + line("[web1]:2222", OTHER), "web1", 2222, ED))
                .isInstanceOf(KnownHosts.Verdict.Changed.class);
    }

    @Test
    void a_hashed_name_is_found_with_and_without_port() {
        byte[] salt = "twentybytesofsalt...".getBytes(StandardCharsets.UTF_8);
        trusted(line(KnownHost.hashed(salt, "web1"), ED), "web1", 22, ED);
        trusted(line(KnownHost.hashed(salt, "[web1]:2222"), ED), "web1", 2222, ED);
        unknown(line(KnownHost.hashed(salt, "web1"), ED), "web2", 22, ED);
        unknown(line("|1|nonsense", ED), "web1", 22, ED);
    }

    @Test
    void hashing_matches_ssh_keygen() {
        // The example of sshd(8) for a hashed name is not given in full; this one is RFC 2202's.
        String hash = KnownHost.hashed("Jefe".getBytes(StandardCharsets.UTF_8), "what do ya want for nothing?");
        byte[] expected = java.util.HexFormat.of().parseHex("effcdf6ae5eb2fa2d27416d5f184df9c259a7c79");
        assertThat(hash).endsWith("|" + Base64.getEncoder().encodeToString(expected));
    }

    @Test
    void a_wildcard_stands_for_any_characters() {
        trusted(line("*.lan", ED), "web1.lan", 22, ED);
        trusted(line("web?", ED), "web1", 22, ED);
        unknown(line("web?", ED), "web10", 22, ED);
        unknown(line("web.", ED), "web1", 22, ED);
    }

    @Test
    void a_negation_excludes_in_any_position() {
        trusted(line("web1,!web2", ED), "web1", 22, ED);
        unknown(line("web1,!web2", ED), "web3", 22, ED);
        unknown(line("web*,!web2", ED), "web2", 22, ED);
        unknown(line("!web2,web*", ED), "web2", 22, ED);
    }

    @Test
    void a_revocation_wins_in_any_position() {
        assertThat(check(line("web1", ED) + line("@revoked *", ED), "web1", 22, ED))
                .isInstanceOf(KnownHosts.Verdict.Revoked.class);
        assertThat(check(line("@revoked web1", ED) + line("web1", ED), "web1", 2222, ED))
                .isInstanceOf(KnownHosts.Verdict.Revoked.class);
        trusted(line("@revoked web1", OTHER) + line("web1", ED), "web1", 22, ED);
    }

    @Test
    void a_ca_entry_applies_only_to_certificates() {
        unknown(line("@cert-authority *", ED), "web1", 22, ED);
        KnownHosts known = KnownHosts.of(FILE, line("@cert-authority *.lan", ED));
        assertThat(known.findCa(KnownHosts.HostName.of("web1.lan", 22), ED)).isPresent();
        assertThat(known.findCa(KnownHosts.HostName.of("web1", 22), ED)).isEmpty();
        assertThat(known.findCa(KnownHosts.HostName.of("web1.lan", 22), OTHER)).isEmpty();
    }

    @Test
    void the_known_key_type_is_preferred() {
        assertThat(KnownHosts.of(FILE, line("web1", RSA)).algorithms(KnownHosts.HostName.of("web1", 22)))
                .isEqualTo(List.of("ssh-rsa"));
        assertThat(KnownHosts.of(FILE, line("@cert-authority *", RSA) + line("web1", ED))
                        .algorithms(KnownHosts.HostName.of("web1", 22)))
                .startsWith("ssh-ed25519-cert-v01@openssh.com")
                .endsWith("ssh-ed25519");
    }

    @Test
    void malformed_lines_are_skipped() {
        String text = line("web1", ED)
                + "@strange "
                + line("web2", ED)
                + "web3 ssh-ed25519 no*base64\nweb4 ssh-rsa "
                + ED.base64()
                + "\nweb5\n\n";
        trusted(text, "web1", 22, ED);
        for (String host : List.of("web2", "web3", "web4", "web5")) {
            unknown(text, host, 22, ED);
        }
    }

    @Test
    void an_alias_has_no_port() {
        assertThat(KnownHosts.HostName.alias("Cluster").withPort()).isEqualTo("cluster");
    }
}
