package dev.rappel.engine.ssh.keys;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.transport.cipher.BlockCiphers;
import com.hierynomus.sshj.transport.cipher.ChachaPolyCiphers;
import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import com.hierynomus.sshj.transport.kex.DHGroups;
import com.hierynomus.sshj.transport.mac.Macs;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.signature.SignatureRSA;
import net.schmizz.sshj.transport.cipher.Cipher;
import net.schmizz.sshj.transport.kex.Curve25519SHA256;
import net.schmizz.sshj.transport.kex.DHGexSHA256;
import net.schmizz.sshj.transport.kex.ECDHNistP;
import net.schmizz.sshj.transport.kex.MLKEM768X25519SHA256;
import net.schmizz.sshj.transport.mac.MAC;
import net.schmizz.sshj.transport.random.SingletonRandomFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** The supported algorithms, as one SSHJ configuration shared by all connections of a run. */
public final class SshAlgorithms {
    private static final String KEX_OPTION = "kexalgorithms";
    public static final String CIPHER_OPTION = "ciphers";
    private static final String MAC_OPTION = "macs";
    private static final String HOST_KEY_OPTION = "hostkeyalgorithms";

    /** The options of ssh_config that restrict the algorithms, as {@code ssh -G} prints them. */
    public static final List<String> OPTIONS = List.of(KEX_OPTION, CIPHER_OPTION, MAC_OPTION, HOST_KEY_OPTION);

    private static final List<Factory.Named<Cipher>> CIPHERS = List.of(
            GcmCiphers.AES128GCM(),
            GcmCiphers.AES256GCM(),
            BlockCiphers.AES128CTR(),
            BlockCiphers.AES256CTR(),
            ChachaPolyCiphers.CHACHA_POLY_OPENSSH());

    /**
     * Host certificate algorithms in order of preference. SSHJ's own RSA variants only use SHA-1.
     */
    private static final List<Factory.Named<KeyAlgorithm>> CERTIFICATES = List.of(
            KeyAlgorithms.EdDSA25519CertV01(),
            KeyAlgorithms.ECDSASHANistp256CertV01(),
            KeyAlgorithms.ECDSASHANistp384CertV01(),
            KeyAlgorithms.ECDSASHANistp521CertV01(),
            new KeyAlgorithms.Factory(
                    "rsa-sha2-512-cert-v01@openssh.com", new SignatureRSA.FactoryRSASHA512(), KeyType.RSA_CERT),
            new KeyAlgorithms.Factory(
                    "rsa-sha2-256-cert-v01@openssh.com", new SignatureRSA.FactoryRSASHA256(), KeyType.RSA_CERT));

    private static final List<Factory.Named<MAC>> MACS =
            List.of(Macs.HMACSHA2256Etm(), Macs.HMACSHA2512Etm(), Macs.HMACSHA2256(), Macs.HMACSHA2512());

    /**
     * MACs that are advertised but not implemented. Negotiation requires a common MAC even for ciphers that do not
     * use one (AES-GCM and ChaCha20-Poly1305; see sections 1.6 and 1.7 of OpenSSH's PROTOCOL). Advertising these MACs
     * makes it possible to connect with such a cipher to hosts that allow no other MAC.
     */
    private static final List<String> UNUSED_MACS = List.of(
            "umac-128-etm@openssh.com",
            "umac-64-etm@openssh.com",
            "umac-128@openssh.com",
            "umac-64@openssh.com",
            "hmac-sha1-etm@openssh.com",
            "hmac-sha1");

    /** A MAC that can be negotiated but not used. */
    private record UnusedMac(String getName) implements Factory.Named<MAC> {
        @Override
        public MAC create() {
            throw new SSHRuntimeException(AlgorithmMismatch.FORM.formatted(
                    "MACAlgorithms", Factory.Named.Util.getNames(MACS), List.of(getName)));
        }
    }

    private static final Map<Map<String, List<String>>, Config> CONFIGS = new ConcurrentHashMap<>();

    private SshAlgorithms() {}

    /** Returns the key types of host certificates. */
    static List<String> certificates() {
        return CERTIFICATES.stream()
                .map(algorithm -> algorithm.create().getKeyFormat().toString())
                .distinct()
                .toList();
    }

    /**
     * Returns the shared configuration, which must not be modified. The first call in a process takes tens of milliseconds.
     *
     * <p>AES-GCM is preferred because CPUs accelerate it. SHA-1 is never used.
     */
    public static Config offered() {
        return offered(Map.of());
    }

    /** Returns a configuration that keeps to the user's lists, which are keyed by {@link #OPTIONS}. */
    public static Config offered(Map<String, List<String>> lists) {
        return CONFIGS.computeIfAbsent(lists, SshAlgorithms::restricted);
    }

    private static Config restricted(Map<String, List<String>> lists) {
        DefaultConfig config = supported();
        // The order of key exchanges says whether a post-quantum one is worth its time. Elsewhere, ours is faster.
        List<String> order = lists.getOrDefault(KEX_OPTION, List.of());
        config.setKeyExchangeFactories(among(lists.get(KEX_OPTION), config.getKeyExchangeFactories()).stream()
                .sorted(Comparator.comparingInt(exchange -> order.indexOf(exchange.getName())))
                .toList());
        config.setCipherFactories(among(lists.get(CIPHER_OPTION), config.getCipherFactories()));
        config.setMACFactories(among(lists.get(MAC_OPTION), config.getMACFactories()));
        config.setKeyAlgorithms(among(lists.get(HOST_KEY_OPTION), config.getKeyAlgorithms()));
        return config;
    }

    private static <T> List<Factory.Named<T>> among(@Nullable List<String> allowed, List<Factory.Named<T>> supported) {
        return supported.stream()
                .filter(one -> allowed == null || allowed.contains(one.getName()))
                .toList();
    }

    /** Returns an option whose list has no supported algorithm. */
    public static Optional<String> unsupported(Map<String, List<String>> lists) {
        if (lists.isEmpty()) {
            return Optional.empty();
        }
        Config config = offered(lists);
        return Stream.of(
                        Map.entry(
                                "KexAlgorithms",
                                config.getKeyExchangeFactories().size()),
                        Map.entry("Ciphers", config.getCipherFactories().size()),
                        Map.entry("MACs", config.getMACFactories().size()),
                        Map.entry("HostKeyAlgorithms", config.getKeyAlgorithms().size()))
                .filter(count -> count.getValue() == 0)
                .map(count -> "the list in " + count.getKey())
                .findFirst();
    }

    private static DefaultConfig supported() {
        SshCryptoProvider.use();
        DefaultConfig config = new DefaultConfig() {
            // The default implementation probes every cipher, which takes 0.1 s.
            @Override
            protected void initCipherFactories() {
                setCipherFactories(CIPHERS);
            }
        };
        config.setLoggerFactory(NO_OP);
        config.setRandomFactory(new SingletonRandomFactory(RandomPadding::new));
        config.setVersion("Rappel");
        config.setKeyExchangeFactories(List.of(
                new MLKEM768X25519SHA256.Factory(),
                new Curve25519SHA256.Factory(),
                new Curve25519SHA256.FactoryLibSsh(),
                new ECDHNistP.Factory256(),
                new ECDHNistP.Factory384(),
                new ECDHNistP.Factory521(),
                DHGroups.Group16SHA512(),
                DHGroups.Group18SHA512(),
                DHGroups.Group14SHA256(),
                new DHGexSHA256.Factory(),
                // Slower, so only chosen for hosts that accept nothing else.
                SntrupKeyExchange.STANDARD,
                SntrupKeyExchange.OPENSSH));
        config.setMACFactories(Stream.concat(MACS.stream(), UNUSED_MACS.stream().map(UnusedMac::new))
                .toList());
        config.setKeyAlgorithms(Stream.concat(
                        Stream.of(
                                KeyAlgorithms.EdDSA25519(),
                                KeyAlgorithms.ECDSASHANistp256(),
                                KeyAlgorithms.ECDSASHANistp384(),
                                KeyAlgorithms.ECDSASHANistp521(),
                                KeyAlgorithms.RSASHA512(),
                                KeyAlgorithms.RSASHA256()),
                        CERTIFICATES.stream())
                .toList());
        // HostKeyCheck verifies certificates, including their type.
        config.setVerifyHostKeyCertificates(false);
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        return config;
    }

    /** Silences SSHJ, which logs a stack trace for every failure that it also throws. */
    private static final LoggerFactory NO_OP = new LoggerFactory() {
        @Override
        public Logger getLogger(String name) {
            return NOPLogger.NOP_LOGGER;
        }

        @Override
        public Logger getLogger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };
}
