package dev.siaga.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Makes the ways between cities longer, with nothing of the kernel's but a tunnel: what a city sends another one goes through {@link DelayMain}, which
 * holds each packet for half the time that a question and its answer are to take. Ends with {@link #close}, or when every link is healed.
 */
public final class Distance implements AutoCloseable {
    /** A network never waits for a processor. Behind the cities' programs, a round trip would take a second on a busy machine. */
    private static final int FIRST_OF_ALL = -20;

    private final List<City> cities;
    private final Process delay;

    private Distance(List<City> cities, Process delay) {
        this.cities = List.copyOf(cities);
        this.delay = delay;
    }

    /** From now on a question from city to city takes so much longer to be answered. */
    public static Distance between(List<City> cities, Duration thereAndBack) {
        var java = new ArrayList<>(JavaProgram.withoutQuarkus(DelayMain.class.getName(), "256m"));
        java.add(1, "--enable-native-access=ALL-UNNAMED");
        var command = new ArrayList<>(List.of("setsid"));
        command.addAll(Niceness.words(FIRST_OF_ALL));
        command.addAll(java);
        command.add(Long.toString(thereAndBack.toNanos() / 2));
        cities.forEach(city -> command.add(city.name()));
        try {
            var distance = new Distance(
                    cities,
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start());
            distance.awaitAnswer();
            distance.eachWay((from, _) -> "dev " + DelayMain.DEVICE + " src " + from.gatewayIp());
            return distance;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Nothing leaves this city any more. Call it before a power cut: the tunnel would tell peers of each process that dies. */
    public void unplug(City city) {
        try {
            delay.outputWriter().append(city.name()).append('\n').flush();
            awaitAnswer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitAnswer() throws IOException {
        if (delay.inputReader().readLine() == null) {
            throw new IOException("the program that delays the packets has ended");
        }
    }

    private void eachWay(BiFunction<City, City, String> way) {
        for (City from : cities) {
            cities.stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> Command.line("ip -n %s route replace %s %s"
                            .formatted(from.routerNamespace(), to.network(), way.apply(from, to))));
        }
    }

    @Override
    public void close() {
        eachWay((from, to) -> "via " + to.wanIp() + " src " + from.gatewayIp());
        delay.destroyForcibly().onExit().join(); // its devices go with it
    }
}
