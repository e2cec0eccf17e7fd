package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.resolve.CallResolution;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the live objects behind ledger entries. Calls and members are a cache: {@link RecordedChange} looks up again what
 * a kill has lost. The started processes are known only here, so a resumed run watches those that it finds. Thread-safe.
 */
public final class ChangeHandles {
    private record MemberKey(long entry, Interruption.Member member) {}

    private final Map<Long, CallResolution.Ready<?, ?>> calls = new ConcurrentHashMap<>();
    private final Map<MemberKey, AffectedMember> members = new ConcurrentHashMap<>();
    private final Map<Long, StartedProcess> processes = new ConcurrentHashMap<>();

    public void put(Entry entry, CallResolution.Ready<?, ?> call) {
        calls.put(entry.id(), call);
    }

    Optional<CallResolution.Ready<?, ?>> call(Entry entry) {
        return Optional.ofNullable(calls.get(entry.id()));
    }

    public void put(Entry entry, AffectedMember member) {
        members.put(new MemberKey(entry.id(), member.identity()), member);
    }

    Optional<AffectedMember> member(Entry entry, Interruption interruption) {
        return Optional.ofNullable(members.get(new MemberKey(entry.id(), interruption.member())));
    }

    public void expect(Entry entry, Optional<StartedProcess> process) {
        processes.compute(entry.id(), (_, _) -> process.orElse(null));
    }

    public Optional<StartedProcess> process(Entry entry) {
        return Optional.ofNullable(processes.get(entry.id()));
    }
}
