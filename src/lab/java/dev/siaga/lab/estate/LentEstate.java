package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.FailoverPolicySpec;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import dev.siaga.lab.service.CityServices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Classes that run one after the other share an estate, whose start takes a minute. One that wants another kind of
 * estate gets its own, and so does the next one after a failure: nobody knows what that left behind. Siaga's replicas
 * and settings don't make another kind.
 */
final class LentEstate implements AutoCloseable {
    private record Kind(Layout layout, String maker, boolean served) {}

    private record Manifests(Map<City, FailoverPolicySpec> policies, List<CityClusters.Held> cities) {
        static Manifests of(RunningEstate estate) {
            return new Manifests(estate.policies().specs(), new CityClusters(estate.lab()).specs());
        }

        void applyTo(RunningEstate estate) {
            estate.policies().restore(policies);
            new CityClusters(estate.lab()).restore(cities);
        }
    }

    private record Up(Kind kind, Layout layout, RunningEstate estate, Manifests asDeployed) {
        Up with(Layout next) {
            return new Up(kind, next, estate, asDeployed);
        }
    }

    private interface Start {
        RunningEstate in(Path folder) throws IOException;
    }

    private Optional<Up> up = Optional.empty();
    private Optional<Judges> judges = Optional.empty();
    private boolean whole;
    private volatile Progress borrower = _ -> {};

    /**
     * With judges and writers of its own, until the next class has the estate. Their logs, and those of a new estate,
     * are in the folder of that name.
     */
    RunningEstate lend(String name, Layout layout, Maker maker, Progress progress) throws IOException {
        return lend(
                name,
                layout,
                new Kind(layout.anySiaga(), maker.name(), false),
                progress,
                folder -> RunningEstate.start(folder, layout, maker, this::say));
    }

    /** The same, whose cities also serve customers; what is declared or promised of that is the class's business. */
    ServedEstate lendServed(String name, Progress progress) throws IOException {
        var layout = Layout.THREE.withOperators(1);
        var running = lend(
                name,
                layout,
                new Kind(layout.anySiaga(), Maker.MANIFESTS.name(), true),
                progress,
                folder -> ServedEstate.start(folder, layout, this::say).running());
        return new ServedEstate(running, new CityServices(running.lab()));
    }

    private RunningEstate lend(String name, Layout layout, Kind wanted, Progress progress, Start start)
            throws IOException {
        var folder = Tools.repository().resolve(Path.of("target", "lab", name));
        var last = up.filter(one -> whole && one.kind().equals(wanted));
        whole = false;
        borrower = progress;
        judges.ifPresent(Judges::close);
        var lent = last.isPresent() ? again(last.get(), layout, folder) : anew(wanted, layout, start, folder);
        judges = Optional.of(lent.judges());
        whole = true;
        return lent;
    }

    /** By the clock of the class that has the estate now, as all its other lines. */
    private void say(String line) {
        borrower.say(line);
    }

    private RunningEstate anew(Kind kind, Layout layout, Start start, Path folder) throws IOException {
        close();
        var estate = start.in(folder);
        up = Optional.of(new Up(kind, layout, estate, Manifests.of(estate)));
        return estate;
    }

    private RunningEstate again(Up last, Layout layout, Path folder) throws IOException {
        say("it goes on with the estate of the class before it");
        var lab = last.estate().lab();
        last.estate().undoFaults();
        lab.everyCity().forEach(last.estate()::endOutages);
        if (!last.layout().equals(layout)) {
            OperatorInstall.fit(lab, layout);
            up = Optional.of(last.with(layout));
        }
        last.asDeployed().applyTo(last.estate());
        var incidents = new Incidents(lab);
        incidents.promiseNothing();
        incidents.forgetAll();
        return last.estate().underLoad(folder);
    }

    @Override
    public void close() {
        judges.ifPresent(Judges::close);
        up.map(Up::estate).ifPresent(RunningEstate::close);
        up = Optional.empty();
    }

    /** Hands it to a class that wants it before all its tests. */
    static final class Lender implements ParameterResolver, TestWatcher {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext scenario) {
            return parameter.getParameter().getType().equals(LentEstate.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext scenario) {
            return lent(scenario);
        }

        @Override
        public void testFailed(ExtensionContext scenario, Throwable failure) {
            lent(scenario).whole = false;
        }

        private static LentEstate lent(ExtensionContext scenario) {
            return scenario.getRoot()
                    .getStore(Namespace.create(LentEstate.class))
                    .computeIfAbsent(LentEstate.class, _ -> new LentEstate(), LentEstate.class);
        }
    }
}
