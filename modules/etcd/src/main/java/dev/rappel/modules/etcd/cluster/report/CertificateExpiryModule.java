package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import java.util.List;

/** Finds certificates of a host's member that have expired, or soon will. */
public final class CertificateExpiryModule implements ReadOnlyModule<CertificateExpiryArguments, List<String>> {

    @Override
    public ModuleSpec<CertificateExpiryArguments> spec() {
        return HealthSpecs.CERTIFICATES;
    }

    @Override
    public ObservationMethod<List<String>> observe(ModuleCall<CertificateExpiryArguments> call) {
        CertificateExpiryArguments args = call.args();
        return new ObservationMethod.Direct<>(
                host -> CertificateExpiryCheck.expiring(host, args.access(), args.within()));
    }

    @Override
    public Value.MapValue result(List<String> ending, ModuleCall<CertificateExpiryArguments> call) {
        return new ResultBuilder().put("ending", String.join("; ", ending)).fields();
    }
}
