package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One of the estates that are measured against each other: how it is put under load, moved by hand and waited for. */
sealed interface BenchContender {
    /** A returning city may have to be cloned anew on a busy machine. */
    Duration TO_SETTLE = Duration.ofMinutes(8);

    /** In each city. */
    int ROWS_PER_SECOND = 25;

    String name();

    Databases databases();

    /** A glob for the beginning of the names of its Pods. */
    String pods();

    /** Whether commits wait for another city. */
    boolean commitsWait();

    /** How a client in a city finds the primary, as the last arguments of {@link LoadMain}. */
    List<String> route(City city);

    /** Puts PgBouncer in front of it in every city, unless it is there. */
    LabPooler pooler();

    /** Makes it ready to be measured, once it is whole. */
    default void begin() {}

    /** Starts write probes and writers, whose logs are in a folder. */
    Judges underLoad(Path folder) throws IOException;

    /** Asks for a planned move of the primary, the way its users do. */
    void switchOver(City to) throws IOException, InterruptedException;

    /** Undoes every fault of the cities and waits until the estate is whole. Returns the city that is primary. */
    City settle();

    /**
     * One Patroni cluster in each city, and Siaga.
     *
     * @param commitsWait whether commits wait for other cities
     */
    record Siaga(RunningEstate running, boolean commitsWait) implements BenchContender {
        @Override
        public String name() {
            return commitsWait ? "synchronous" : "siaga";
        }

        @Override
        public void begin() {
            running.commitsWait(commitsWait);
        }

        @Override
        public Databases databases() {
            return running.estate();
        }

        @Override
        public String pods() {
            return "{orders-db,siaga}";
        }

        @Override
        public List<String> route(City city) {
            return List.of(running.estate().writeAddress(city).orElseThrow());
        }

        @Override
        public LabPooler pooler() {
            return LabPooler.sample(running);
        }

        @Override
        public Judges underLoad(Path folder) throws IOException {
            var judges = running.underLoad(folder, ROWS_PER_SECOND).judges();
            judges.commitsWait(commitsWait);
            return judges;
        }

        @Override
        public void switchOver(City to) {
            running.policies().askToMove(to, "bench-" + System.currentTimeMillis());
        }

        @Override
        public City settle() {
            running.undoFaults();
            running.until("the estate to be whole", TO_SETTLE, () -> {
                Thread.sleep(Duration.ofSeconds(1)); // each question costs a Patroni CPU time
                return running.settled().isPresent();
            });
            return running.awaitSettled();
        }
    }

    /**
     * One Patroni cluster over all cities.
     *
     * @param commitsWait whether Patroni's synchronous mode is on
     */
    record Stretched(StretchedEstate estate, boolean commitsWait) implements BenchContender {
        @Override
        public void begin() {
            estate.commitsWait(commitsWait);
        }

        @Override
        public String name() {
            return "stretched";
        }

        @Override
        public Databases databases() {
            return estate;
        }

        @Override
        public String pods() {
            return "stretched";
        }

        @Override
        public List<String> route(City city) {
            return estate.memberFiles();
        }

        @Override
        public LabPooler pooler() {
            return estate.pooler();
        }

        @Override
        public Judges underLoad(Path folder) throws IOException {
            var judges = estate.underLoad(folder);
            judges.commitsWait(commitsWait);
            return judges;
        }

        @Override
        public void switchOver(City to) throws IOException, InterruptedException {
            estate.switchOver(to);
        }

        @Override
        public City settle() {
            var lab = estate.lab();
            lab.restoreAll();
            estate.awaitStreaming(TO_SETTLE);
            lab.quorum().makeWhole();
            return estate.awaitPrimary().city();
        }
    }
}
