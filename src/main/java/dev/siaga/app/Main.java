package dev.siaga.app;

import dev.siaga.adapter.wire.CachedResolver;
import dev.siaga.cli.KubectlSiaga;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;

/** One artefact, two programs: the operator without arguments, and the kubectl plugin with a command. */
@QuarkusMain
public final class Main {
    /**
     * The threads that carry all virtual ones. There are no more of them than processors by default, and on a busy machine they would get no more of it than two of the hundred threads
     * that write statuses: renewals and questions to the quorum would come too late.
     */
    private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";

    private static final String ENOUGH = "16";

    /**
     * How often a key store hashes the password that protects its private key: ten thousand times by default, which took a tenth of the operator's start and of its time at rest. Siaga's
     * key stores are only ever in memory, beside their passwords.
     */
    private static final String HASHES = "keystore.pkcs12.keyPbeIterationCount";

    Main() {}

    public static void main(String... arguments) {
        unlessSet(HASHES, "1");
        if (arguments.length == 0) {
            unlessSet(CARRIERS, ENOUGH); // read when the first virtual thread is made
            CachedResolver.install();
            Quarkus.run(arguments);
        } else {
            System.exit(KubectlSiaga.run(arguments));
        }
    }

    private static void unlessSet(String property, String value) {
        System.setProperty(property, System.getProperty(property, value));
    }
}
