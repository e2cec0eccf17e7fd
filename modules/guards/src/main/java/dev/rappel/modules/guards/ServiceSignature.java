package dev.rappel.modules.guards;

import java.util.List;

/** The keys of a guard file that are needed before a server has been found. */
record ServiceSignature(String service, String process, String library, List<String> units, boolean rewritesConfig) {

    static ServiceSignature of(GuardDocument file) {
        return new ServiceSignature(
                file.service(), file.process(), file.library(), file.units(), file.handoverRewritesConfig());
    }
}
