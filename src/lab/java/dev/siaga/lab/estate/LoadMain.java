package dev.siaga.lab.estate;

import dev.siaga.lab.client.Pgbench;
import dev.siaga.lab.client.PooledWriter;
import dev.siaga.lab.client.Route;
import dev.siaga.lab.client.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/**
 * The clients of one city under load: pgbench and a JDBC pool. Arguments: those of {@link Writer}, the path of pgbench,
 * its rate, and then either the address of a Service or the file of each city's members.
 */
public final class LoadMain {
    private static final int FIRST_OF_ROUTE = 6;

    private LoadMain() {}

    /** Runs until killed. */
    public static void main(String[] args) throws Exception {
        var where = List.of(args).subList(FIRST_OF_ROUTE, args.length);
        Route route = where.size() == 1
                ? () -> Optional.of(where.getFirst())
                : new PrimaryRoute(where.stream().map(Path::of).toList());
        var pool = new PooledWriter(Writer.of(args));
        Thread.ofPlatform().start(new FutureTask<Void>(() -> {
            new Pgbench(Path.of(args[4])).run(route, Integer.parseInt(args[5]));
            return null;
        }));
        pool.run(route);
    }
}
