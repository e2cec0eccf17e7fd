package dev.rappel.modules.etcd.health;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.CertificateExpiryCheck;
import java.util.List;

/** Finds certificates of a host's member that have expired, or soon will. */
public final class CertificateExpiryModule
        implements ReadOnlyModule<CertificateExpiryArguments, CertificateExpiryModule.State> {
    /** One description per expired or expiring certificate. */
    public record State(List<String> ending) {
        public State {
            ending = List.copyOf(ending);
        }
    }

    @Override
    public ModuleSpec<CertificateExpiryArguments> spec() {
        return HealthSpecs.CERTIFICATES;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<CertificateExpiryArguments> call) {
        CertificateExpiryArguments args = call.args();
        return new ObservationMethod.Direct<>(
                host -> new State(CertificateExpiryCheck.expiring(host, args.access(), args.within())));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<CertificateExpiryArguments> call) {
        return new Change.None<>();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<CertificateExpiryArguments> call) {
        return new ResultBuilder()
                .put("ending", String.join("; ", state.ending))
                .fields();
    }
}
