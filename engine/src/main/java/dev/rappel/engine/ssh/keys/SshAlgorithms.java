package dev.rappel.engine.ssh.keys;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.transport.cipher.BlockCiphers;
import com.hierynomus.sshj.transport.cipher.ChachaPolyCiphers;
import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import com.hierynomus.sshj.transport.kex.DHGroups;
import com.hierynomus.sshj.transport.mac.Macs;
import java.util.List;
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
import net.schmizz.sshj.transport.mac.MAC;
import net.schmizz.sshj.transport.random.SingletonRandomFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** The supported algorithms, as one SSHJ configuration shared by all connections of a run. */
public final class SshAlgorithms {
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

    private SshAlgorithms() {}

    /** Returns the host certificate algorithm names, in order of preference. */
    static List<String> certificates() {
        return Factory.Named.Util.getNames(CERTIFICATES);
    }

    /**
     * Builds the configuration. The first call in a process takes tens of milliseconds.
     *
     * <p>AES-GCM is preferred because CPUs accelerate it. SHA-1 is never used.
     */
    public static Config offered() {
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
                HybridKeyExchange.MLKEM768,
                HybridKeyExchange.SNTRUP761,
                HybridKeyExchange.SNTRUP761_OPENSSH));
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
