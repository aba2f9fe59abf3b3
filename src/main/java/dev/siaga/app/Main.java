package dev.siaga.app;

import dev.siaga.adapter.wire.CachedResolver;
import dev.siaga.agent.Agent;
import dev.siaga.cli.KubectlSiaga;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.List;

/** One artefact, three programs: the operator without arguments, the fencing agent, and the kubectl plugin with any other command. */
@QuarkusMain
public final class Main {
    /** Virtual threads are not preempted. With one carrier for each processor, a job that computes would stall the polls. */
    private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";

    private static final String ENOUGH = "16";

    /**
     * Without it the first log record asks the system for the machine's name, also one that no handler wants. In a native
     * executable that fails on a virtual thread, and so does every later use of the class that was logging.
     */
    private static final String HOST_OF_LOGS = "jboss.host.name";

    Main() {}

    public static void main(String... arguments) {
        unlessSet(HOST_OF_LOGS, System.getenv().getOrDefault("HOSTNAME", "siaga"));
        if (arguments.length == 0) {
            unlessSet(CARRIERS, ENOUGH); // read when the first virtual thread is made
            CachedResolver.install();
            Quarkus.run(arguments);
        } else if (arguments[0].equals(Agent.COMMAND)) {
            System.exit(Agent.run(List.of(arguments).subList(1, arguments.length)));
        } else {
            System.exit(KubectlSiaga.run(arguments));
        }
    }

    private static void unlessSet(String property, String value) {
        System.setProperty(property, System.getProperty(property, value));
    }
}
