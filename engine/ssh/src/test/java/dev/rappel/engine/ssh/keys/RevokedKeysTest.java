package dev.rappel.engine.ssh.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RevokedKeysTest {
    private static final PublicKeyBlob AUTHORITY =
            key("AAAAC3NzaC1lZDI1NTE5AAAAIHMup7T+TUoF+EUgr3cULW594lvbAhJWHA3yTlJw//Lk");
    private static final PublicKeyBlob BY_KEY =
            key("AAAAC3NzaC1lZDI1NTE5AAAAIC6J9jUFgaF0IrosczPgjzsbt83FXb43XEutiKRCotlD");
    private static final PublicKeyBlob BY_SHA1 =
            key("AAAAC3NzaC1lZDI1NTE5AAAAIBKFwrRDC/1XBL23gEWB6KCsgtYmLGX2pv25R6MdFsGW");
    private static final PublicKeyBlob BY_SHA256 =
            key("AAAAC3NzaC1lZDI1NTE5AAAAICS24hCKCmP/v4UI5gHQKCPg0E5mKkdMU0Vt1Fkh9fKP");
    private static final PublicKeyBlob GOOD =
            key("AAAAC3NzaC1lZDI1NTE5AAAAIKhZ8ZASzl/BDGFKOkIQmfyy52jG/wEDUIqyW6qUCuvk");

    /**
     * As {@code ssh-keygen -k -s ca.pub} of OpenSSH 9.2 writes it for serial 5, 100-2000, 3000,
     * 3002, 3004 and 3007, and id host-x.
     */
    private static final String CERTIFICATES =
            "U1NIS1JMCgAAAAABAAAAAAAAAAAAAAAAaywS9wAAAAAAAAAAAAAAAAAAAAABAAAAfwAAADMA"
                    + "AAALc3NoLWVkMjU1MTkAAAAgcy6ntP5NSgX4RSCvdxQtbn3iW9sCElYcDfJOUnD/8uQAAAAA"
                    + "IAAAAAgAAAAAAAAABSEAAAAQAAAAAAAAAGQAAAAAAAAH0CIAAAAOAAAAAAAAC7gAAAACAJUj"
                    + "AAAACgAAAAZob3N0LXg=";

    /** The same with {@code key:}, {@code sha1:} and {@code sha256:}. */
    private static final String KEYS = "U1NIS1JMCgAAAAABAAAAAAAAAAAAAAAAaywS9wAAAAAAAAAAAAAAAAAAAAACAAAANwAAADMA"
            + "AAALc3NoLWVkMjU1MTkAAAAgLon2NQWBoXQiuixzM+CPOxu3zcVdvjdcS62IpEKi2UMDAAAA"
            + "GAAAABSokUvPd14P1rPBaANmyIPTqIBOmwUAAAAkAAAAIH8whxuEzWYBL1icSxCHl6AG2UA3"
            + "pvpj5zJcMDH5C3F6";

    @TempDir
    private Path directory;

    private static PublicKeyBlob key(String base64) {
        return new PublicKeyBlob(Base64.getDecoder().decode(base64));
    }

    private RevokedKeys read(byte[] bytes) throws IOException {
        return RevokedKeys.read(Files.write(directory.resolve("revoked"), bytes));
    }

    private static RevokedKeys.Issued issued(PublicKeyBlob by, int serial, String id) {
        return new RevokedKeys.Issued(by, BigInteger.valueOf(serial), id);
    }

    @Test
    void keys_are_revoked_by_themselves_and_by_their_hashes() throws Exception {
        RevokedKeys revoked = read(Base64.getDecoder().decode(KEYS));
        assertThat(Arrays.asList(BY_KEY, BY_SHA1, BY_SHA256)).allMatch(revoked::has);
        assertThat(revoked.has(GOOD)).isFalse();
    }

    @Test
    void certificates_are_revoked_by_serial_and_key_id_per_ca() throws Exception {
        RevokedKeys revoked = read(Base64.getDecoder().decode(CERTIFICATES));
        assertThat(IntStream.range(0, 4000)
                        .filter(i -> i < 100 || i > 2000)
                        .filter(i -> revoked.has(issued(AUTHORITY, i, "x")))
                        .toArray())
                .containsExactly(5, 3000, 3002, 3004, 3007);
        assertThat(IntStream.rangeClosed(100, 2000)).allMatch(i -> revoked.has(issued(AUTHORITY, i, "x")));
        assertThat(revoked.has(issued(AUTHORITY, 1, "host-x"))).isTrue();
        assertThat(revoked.has(issued(GOOD, 5, "host-x"))).isFalse();
    }

    @Test
    void a_key_list_may_contain_only_keys_and_comments() throws Exception {
        String lines = "# old\n\nssh-ed25519 " + GOOD.base64() + " host\n";
        assertThat(read(lines.getBytes(StandardCharsets.US_ASCII)).has(GOOD)).isTrue();
        assertThatThrownBy(() -> read((lines + "ssh-ed25519 AAAA\n").getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(IOException.class);
        byte[] whole = Base64.getDecoder().decode(KEYS);
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 9))).isInstanceOf(IOException.class);
    }
}
