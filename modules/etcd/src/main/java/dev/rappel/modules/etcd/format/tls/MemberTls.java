package dev.rappel.modules.etcd.format.tls;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.KeyPairCheck;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The certificates, keys and CAs of one member, and what is wrong with them. A running member, its next start, a new
 * member and a renewal differ only in their {@link Source}.
 */
public final class MemberTls {
    /** Finds the file that an option names. */
    @FunctionalInterface
    public interface Source {
        /** Returns empty if the option is not set, or the file is missing or not to be read. */
        Optional<TlsFile> file(String option) throws Failure, InterruptedException;

        /** Returns a source that reads only the files of some options. */
        default Source only(Predicate<String> options) {
            return option -> options.test(option) ? file(option) : Optional.empty();
        }
    }

    private final Map<String, TlsFile> files;
    private final Map<TlsRole, List<X509Certificate>> chains = new EnumMap<>(TlsRole.class);
    private final Map<TlsRole, TlsIdentity> identities = new EnumMap<>(TlsRole.class);
    private final Map<TlsSide, List<X509Certificate>> cas = new EnumMap<>(TlsSide.class);
    private final List<TlsFault> flaws = new ArrayList<>();

    private MemberTls(Map<String, TlsFile> files) {
        this.files = files;
    }

    public static MemberTls read(Source source) throws Failure, InterruptedException {
        Map<String, TlsFile> files = new HashMap<>();
        for (String option : fileOptions()) {
            source.file(option).ifPresent(file -> files.put(option, file));
        }
        return of(files);
    }

    /** @param files by the options that name them */
    public static MemberTls of(Map<String, TlsFile> files) {
        MemberTls tls = new MemberTls(Map.copyOf(files));
        for (TlsRole role : TlsRole.values()) {
            tls.file(role.certificateOption()).ifPresent(file -> tls.loadIdentity(role, file));
        }
        for (TlsSide side : TlsSide.values()) {
            tls.file(side.caOption()).ifPresent(file -> tls.loadCas(side, file));
        }
        return tls;
    }

    /** Returns every option that names a certificate, key or CA file. */
    public static List<String> fileOptions() {
        return Stream.of(TlsSide.values())
                .flatMap(side -> side.fileOptions().stream())
                .toList();
    }

    private void loadIdentity(TlsRole role, TlsFile certificate) {
        String option = role.certificateOption();
        try {
            chains.put(role, certificate.chain());
        } catch (Failure flaw) {
            add(TlsFault.Kind.UNUSABLE, role.side(), option, flaw);
            return;
        }
        List<X509Certificate> chain = chain(role);
        Optional<Failure> skipped = certificate.skippedBlock();
        Optional<TlsFile> keyFile = file(role.keyOption());
        try {
            if (keyFile.isPresent()) {
                PrivateKey key = keyFile.get().privateKey();
                if (KeyPairCheck.of(key, chain.getFirst().getPublicKey())) {
                    identities.put(role, new TlsIdentity(chain, key));
                } else if (skipped.isPresent()) {
                    // What etcd takes for the member's certificate is then its issuer's.
                    add(TlsFault.Kind.UNUSABLE, role.side(), option, skipped.get());
                    return;
                } else {
                    flaws.add(fault(
                            TlsFault.Kind.UNUSABLE,
                            role.side(),
                            role.keyOption(),
                            "does not match the certificate " + certificate.name(),
                            "install a matching certificate and key"));
                }
            }
        } catch (Failure flaw) {
            add(TlsFault.Kind.UNUSABLE, role.side(), role.keyOption(), flaw);
        }
        skipped.ifPresent(block -> addSkipped(role.side(), option, block));
        checkSerials(role.side(), option, chain);
    }

    private void loadCas(TlsSide side, TlsFile file) {
        try {
            cas.put(side, file.cas());
        } catch (Failure flaw) {
            add(TlsFault.Kind.UNUSABLE, side, side.caOption(), flaw);
            return;
        }
        List<X509Certificate> own = chain(side.serving());
        boolean lacksOwnCa =
                !own.isEmpty() && Validity.issuersOf(own, cas(side)).isEmpty();
        file.skippedBlock().ifPresent(block -> {
            if (lacksOwnCa) {
                add(TlsFault.Kind.UNUSABLE, side, side.caOption(), block);
            } else {
                addSkipped(side, side.caOption(), block);
            }
        });
        checkSerials(side, side.caOption(), cas(side));
    }

    private void checkSerials(TlsSide side, String option, List<X509Certificate> certificates) {
        if (certificates.stream().anyMatch(each -> each.getSerialNumber().signum() < 0)) {
            flaws.add(fault(
                    TlsFault.Kind.NEGATIVE_SERIAL,
                    side,
                    option,
                    "has a certificate with a negative serial number, which etcd rejects since 3.4.36 and 3.5.19",
                    "issue that certificate again"));
        }
    }

    private void addSkipped(TlsSide side, String option, Failure block) {
        flaws.add(fault(
                TlsFault.Kind.PARTLY_SKIPPED, side, option, "is loaded only in part: " + block.why(), block.help()));
    }

    private void add(TlsFault.Kind kind, TlsSide side, String option, Failure flaw) {
        flaws.add(new TlsFault(kind, side, option, path(option), flaw.getMessage(), flaw.help()));
    }

    private TlsFault fault(TlsFault.Kind kind, TlsSide side, String option, String flaw, String help) {
        return new TlsFault(kind, side, option, path(option), path(option) + " " + flaw, help);
    }

    private Optional<TlsFile> file(String option) {
        return Optional.ofNullable(files.get(option));
    }

    private String path(String option) {
        return file(option).orElseThrow().name();
    }

    /** Returns the name of the file with the certificate that the member uses in a role. */
    public Optional<String> certificatePath(TlsRole role) {
        return file(role.effective(files::containsKey).certificateOption()).map(TlsFile::name);
    }

    /** Returns what the member presents in a role; empty if it has nothing usable. */
    public List<X509Certificate> chain(TlsRole role) {
        return chains.getOrDefault(role.effective(files::containsKey), List.of());
    }

    /** Like {@link #chain}, with the matching key. */
    public Optional<TlsIdentity> identity(TlsRole role) {
        return Optional.ofNullable(identities.get(role.effective(files::containsKey)));
    }

    /** Returns the CAs that etcd loads for a side; empty if it has none that are usable. */
    public List<X509Certificate> cas(TlsSide side) {
        return cas.getOrDefault(side, List.of());
    }

    /**
     * Returns the faults of all files, those that keep etcd from loading one first.
     *
     * @param cipherSuites the member's {@code cipher-suites}
     */
    public List<TlsFault> faults(Instant now, Optional<String> cipherSuites) {
        List<TlsFault> faults = new ArrayList<>(flaws);
        chains.forEach((role, chain) -> {
            ofDates(role, chain, now).ifPresent(faults::add);
            if (role == role.side().serving()) {
                KeyType.mismatch(chain.getFirst(), cipherSuites)
                        .ifPresent(why -> faults.add(fault(
                                TlsFault.Kind.UNSUITED_KEY,
                                role.side(),
                                role.certificateOption(),
                                why,
                                "issue it with such a key, as etcd-issue-certificates.yml does")));
            }
        });
        cas.forEach((side, trusted) -> {
            // Only the peers' CA can be matched to a certificate: who has issued those of the clients is unknown.
            X509Certificate limit =
                    Validity.limitOfCas(trusted, side == TlsSide.PEER ? chain(side.serving()) : List.of(), now);
            if (Validity.hasExpired(limit, now)) {
                faults.add(new TlsFault(
                        TlsFault.Kind.EXPIRED,
                        side,
                        side.caOption(),
                        path(side.caOption()),
                        "the CA in %s expired on %s".formatted(path(side.caOption()), Validity.end(limit)),
                        "run etcd-renew-certificates.yml to replace the CA"));
            }
        });
        faults.sort(Comparator.comparing(TlsFault::kind));
        return faults;
    }

    private Optional<TlsFault> ofDates(TlsRole role, List<X509Certificate> chain, Instant now) {
        X509Certificate leaf = chain.getFirst();
        X509Certificate limit = Validity.limitOfChain(
                chain,
                cas(role.side()).stream()
                        .filter(ca -> !Validity.hasExpired(ca, now))
                        .toList());
        if (Validity.hasExpired(limit, now)) {
            String flaw =
                    (limit.equals(leaf) ? "" : "needs an intermediate CA that ") + "expired on " + Validity.end(limit);
            return Optional.of(
                    fault(TlsFault.Kind.EXPIRED, role.side(), role.certificateOption(), flaw, "issue a new one"));
        } else if (Validity.start(leaf).isAfter(now)) {
            return Optional.of(fault(
                    TlsFault.Kind.NOT_YET_VALID,
                    role.side(),
                    role.certificateOption(),
                    "is not valid before " + Validity.start(leaf),
                    "wait until then, or check the clocks"));
        }
        return Optional.empty();
    }

    /** Returns the faults of one kind, which must not be {@code UNSUITED_KEY}. */
    public List<TlsFault> faults(TlsFault.Kind kind, Instant now) {
        return faults(now, Optional.empty()).stream()
                .filter(fault -> fault.kind() == kind)
                .toList();
    }

    /** Returns, for each usable certificate or CA file, the certificate whose expiry will matter first. */
    public List<ExpiringCertificate> expiries(Instant now) {
        SequencedSet<ExpiringCertificate> expiries = new LinkedHashSet<>();
        chains.forEach((role, chain) -> expiries.add(ExpiringCertificate.of(
                path(role.certificateOption()), Validity.limitOfChain(chain, cas(role.side())), now)));
        cas.forEach((side, trusted) ->
                expiries.add(ExpiringCertificate.of(path(side.caOption()), Validity.nextCaToExpire(trusted), now)));
        return List.copyOf(expiries);
    }
}
