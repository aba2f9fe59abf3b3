package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The disk of all of a city's databases is full. What is freed is taken at once, as by the log of a busy neighbour. */
final class FullDisk implements AutoCloseable {
    private final ScheduledExecutorService filler = Executors.newSingleThreadScheduledExecutor();
    private final FaultScenario scenario;
    private final City city;

    /** In the city that is primary. */
    FullDisk(FaultScenario scenario) {
        this.scenario = scenario;
        this.city = scenario.old();
        var _ = filler.scheduleWithFixedDelay(
                () -> scenario.lab().fillDisk(city.name()), 0, 500, TimeUnit.MILLISECONDS);
    }

    void awaitCityGivesUp() {
        RunningEstate running = scenario.running();
        running.until("the city to give up", FaultScenario.PATIENCE, () -> {
            // A crash frees some room, and PostgreSQL may be back before the neighbour has taken it.
            running.estate()
                    .primary()
                    .filter(leader -> leader.city().equals(city))
                    .ifPresent(this::useUpLog);
            return scenario.announces(city, "DatabaseDown");
        });
    }

    /** Begins new log files. When there is no room for one, PostgreSQL ends. */
    private void useUpLog(DatabaseMember leader) {
        scenario.faultBegins();
        try {
            for (int files = 0; files < 20; files++) {
                Superuser.ask(leader, "SELECT pg_switch_wal() FROM pg_create_restore_point('full')");
            }
        } catch (SQLException _) {
            // it has ended
        }
    }

    @Override
    public void close() {
        filler.close();
        scenario.lab().freeDisk(city.name());
    }
}
