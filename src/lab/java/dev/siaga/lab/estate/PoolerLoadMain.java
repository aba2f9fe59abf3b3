package dev.siaga.lab.estate;

import dev.siaga.lab.client.Pgbench;
import dev.siaga.lab.client.PooledWriter;
import dev.siaga.lab.client.Route;
import dev.siaga.lab.client.Writer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** pgbench and a JDBC pool behind PgBouncer. Arguments: those of {@link Writer}, the path of pgbench, and the pooler's address. */
public final class PoolerLoadMain {
    private PoolerLoadMain() {}

    /** Runs until killed. */
    public static void main(String[] args) throws Exception {
        var writer = Writer.of(args);
        var pool = new PooledWriter(writer);
        Route route = () -> Optional.of(args[5]);
        Thread.ofPlatform().start(new FutureTask<Void>(() -> {
            new Pgbench(Path.of(args[4])).runThroughPooler(route, writer.rowsPerSecond());
            return null;
        }));
        pool.runThroughPooler(route);
    }
}
