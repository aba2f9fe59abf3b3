package dev.siaga.lab.estate;

import dev.siaga.lab.client.Pgbench;
import dev.siaga.lab.client.PooledWriter;
import dev.siaga.lab.client.Route;
import dev.siaga.lab.client.Writer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** pgbench and a JDBC pool behind PgBouncer. Arguments: those of {@link Writer}, the path of pgbench, its rate, and the pooler's address. */
public final class PoolerLoadMain {
    private PoolerLoadMain() {}

    /** Runs until killed. */
    public static void main(String[] args) throws Exception {
        var pool = new PooledWriter(Writer.of(args));
        Route route = () -> Optional.of(args[6]);
        Thread.ofPlatform().start(new FutureTask<Void>(() -> {
            new Pgbench(Path.of(args[4])).runThroughPooler(route, Integer.parseInt(args[5]));
            return null;
        }));
        pool.runThroughPooler(route);
    }
}
