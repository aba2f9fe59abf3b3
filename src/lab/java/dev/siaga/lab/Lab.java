package dev.siaga.lab;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Real cities on one machine, joined by a quorum, and every fault that may befall them. Lives in a sandbox
 * ({@code tools/sandbox/run}) and leaves nothing outside its run folder. A fault that is already there changes nothing.
 */
public final class Lab implements AutoCloseable {
    private final Folder run;
    private final Progress progress;
    private final Tools tools;
    private final Network network;
    private final Quorum quorum;
    private final Layout layout;
    private final Map<City, LabCity> cities = new LinkedHashMap<>();
    private final Optional<LabWitness> witness;
    private ControlSocket control;
    private Optional<ObjectStore> objectStore = Optional.empty();

    private Lab(Path runFolder, Path images, Layout layout, Progress progress) {
        this.layout = layout;
        run = RunFolder.fresh(runFolder);
        this.progress = progress;
        tools = Tools.installed();
        network = Network.create(layout.places());
        quorum = Quorum.create(layout.places(), layout.byPlugin(), tools, run);
        witness = layout.witness()
                .filter(_ -> !layout.byPlugin())
                .map(place -> new LabWitness(place, run, network, quorum));
        (layout.byPlugin() ? layout.places() : everyCity())
                .forEach(city -> cities.put(
                        city, new LabCity(city, run, network, quorum, tools, images.toAbsolutePath(), layout)));
        layout.disks().forEach((city, size) -> {
            if (size.equals(Layout.STALLABLE)) {
                cities.get(city).makeDiskStallable();
            } else {
                cities.get(city).limitDisk(size);
            }
        });
    }

    /**
     * Brings three cities up, in parallel, until each can run Pods and the quorum answers.
     *
     * @param runFolder takes data, kubeconfigs and {@code logs/}; what an earlier lab left there is removed
     * @param images the store with which each Node starts, from {@code LabImages}
     */
    public static Lab start(Path runFolder, Path images, Progress progress) {
        return start(runFolder, images, Layout.THREE, progress);
    }

    /** The same, with the cities of a layout. */
    public static Lab start(Path runFolder, Path images, Layout layout, Progress progress) {
        if ("false".equals(System.getProperty("siaga.lab"))) {
            throw new IllegalStateException(
                    "tag the test \"lab\": several cities need processors of their own (pom.xml)");
        }
        progress.say("logs are in " + runFolder.toAbsolutePath().resolve("logs"));
        var lab = new Lab(runFolder, images, layout, progress);
        try {
            lab.witness.ifPresent(LabWitness::powerOn);
            lab.inEveryCity(city -> city.powerOn(progress));
            if (!layout.byPlugin()) {
                lab.quorum.awaitHealthy(layout.places());
            }
            lab.control = ControlSocket.open(lab.run.path(), new Verbs(lab)::execute);
            progress.say(layout.cities().size()
                    + (layout.byPlugin() ? " cities are up" : " cities and their quorum are up"));
            return lab;
        } catch (RuntimeException e) {
            progress.say("the lab didn't start; logs are in " + lab.logs());
            lab.close();
            throw e;
        }
    }

    /** Does what a line of {@link LabMain#verbs} says, and tells that it is done, or why not. */
    public String execute(String line) {
        return new Verbs(this).execute(line);
    }

    private void inEveryCity(Consumer<LabCity> act) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var acts = cities.values().stream()
                    .map(city -> CompletableFuture.runAsync(() -> act.accept(city), threads))
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(acts).join();
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    public LabCity city(String name) {
        return Optional.ofNullable(cities.get(City.named(name)))
                .orElseThrow(
                        () -> new IllegalArgumentException(name + " is not in this lab; there are " + everyCity()));
    }

    public List<LabCity> cities() {
        return everyCity().stream().map(cities::get).toList();
    }

    /** Which cities there are, the one that begins as primary first. */
    public List<City> everyCity() {
        return layout.cities();
    }

    /** Those of them whose power is on. */
    public List<City> powered() {
        return everyCity().stream().filter(city -> city(city.name()).hasPower()).toList();
    }

    /** The others, nearest first. */
    public List<City> others(City city) {
        return city.nearest(everyCity());
    }

    public Layout layout() {
        return layout;
    }

    /** What decides which city is primary. */
    public LabQuorum quorum() {
        return new LabQuorum(quorum, cities, layout.quorumUsers());
    }

    /** It starts when it is first asked for. */
    public synchronized ObjectStore objectStore() {
        if (objectStore.isEmpty()) {
            objectStore =
                    Optional.of(ObjectStore.start(run.folder("object-store"), logs().resolve("object-store.log")));
        }
        return objectStore.get();
    }

    public Path runFolder() {
        return run.path();
    }

    /** Where a kustomization of one city is made. */
    public Path overlayFolder(City city, String name) {
        return run.folder(city.name()).folder("manifests").file(name);
    }

    public Path logs() {
        return run.file("logs");
    }

    /** What the operators of all cities have logged so far that holds a text. */
    public List<String> linesOfSiaga(String text) {
        return lines("*-operator.log", text);
    }

    /** The same of a Pod's Patroni. */
    public List<String> linesOfPatroni(String pod, String text) {
        return lines("*-" + pod + "-patroni.log", text);
    }

    private List<String> lines(String files, String text) {
        return Command.attempt(List.of("grep", "-rhF", "--include=" + files, "--", text, logs().toString()))
                .output()
                .lines()
                .toList();
    }

    public Tools tools() {
        return tools;
    }

    /** Applies files, or folders with a {@code kustomization.yaml}, as an administrator of the city. */
    public void applyManifests(String city, Path... manifests) {
        for (var manifest : manifests) {
            Manifests.apply(tools.kubectl(), city(city).kubeconfig(), manifest);
        }
    }

    /** For whatever an administrator of a city would type. */
    public Kubectl kubectl(String city) {
        return new Kubectl(tools.kubectl(), city(city).kubeconfig());
    }

    public void killProcess(String city, String process) {
        city(city).signal(process, Signal.KILL);
    }

    public void stopProcess(String city, String process) {
        city(city).signal(process, Signal.STOP);
    }

    public void continueProcess(String city, String process) {
        city(city).signal(process, Signal.CONT);
    }

    /** Starts again what was killed. */
    public void startProcess(String city, String process) {
        city(city).start(process);
    }

    /** Kills every process of a Pod at once; its kubelet starts it again. */
    public void killPod(String city, String namespace, String pod) {
        city(city).signalPod(namespace, pod, Signal.KILL, Optional.empty());
    }

    /** Freezes every process of a Pod. */
    public void stopPod(String city, String namespace, String pod) {
        city(city).signalPod(namespace, pod, Signal.STOP, Optional.empty());
    }

    public void continuePod(String city, String namespace, String pod) {
        city(city).signalPod(namespace, pod, Signal.CONT, Optional.empty());
    }

    /** Freezes the processes of one program in a Pod, such as {@code patroni}, while the others run on. */
    public void stopProgram(String city, String namespace, String pod, String program) {
        city(city).signalPod(namespace, pod, Signal.STOP, Optional.of(program));
    }

    /**
     * Runs a line of shell inside a Pod's only container, as root and with the container's environment, and answers what it printed. A line
     * that fails throws an {@link IllegalStateException} with what it printed.
     */
    public String runInPod(String city, String namespace, String pod, String line) {
        return city(city).runInPod(namespace, pod, line);
    }

    /** Every process of the city dies at once and its network falls silent: Pods, control plane, quorum member, Nodes. */
    public void powerCut(String city) {
        witness.filter(found -> found.is(city))
                .ifPresentOrElse(LabWitness::powerCut, () -> city(city).powerCut());
    }

    /** Whether a city, or a witness that is a Kubernetes cluster, runs. */
    public boolean hasPower(City place) {
        return cities.containsKey(place) && cities.get(place).hasPower();
    }

    /** Power returns: everything starts again on the data it had. */
    public void restore(String city) {
        witness.filter(found -> found.is(city))
                .ifPresentOrElse(LabWitness::powerOn, () -> city(city).powerOn(progress));
    }

    /** Every link works again, and every city has DNS and power. */
    public void restoreAll() {
        healAll();
        layout.witness().filter(place -> !hasPower(place)).ifPresent(place -> restore(place.name()));
        for (City city : everyCity()) {
            city(city.name()).dnsDown(false);
            if (!city(city.name()).hasPower()) {
                restore(city.name());
            }
        }
    }

    public void cut(String one, String other) {
        network.cut(City.named(one), City.named(other));
    }

    /** Nothing that {@code from} sends reaches {@code to}; the other direction stays open. */
    public void cutOneWay(String from, String to) {
        network.cutOneWay(City.named(from), City.named(to));
    }

    public void cutOff(String city) {
        network.cutOff(City.named(city));
    }

    public void heal(String one, String other) {
        network.heal(City.named(one), City.named(other));
    }

    /** Every link between cities works again. A city without power stays silent. */
    public void healAll() {
        network.healAll();
    }

    boolean isCut(City from, City to) {
        return network.isCut(from, to);
    }

    /** The death of a part of one city, yet to begin. */
    public Outage outage(City city, Part part) {
        return outage(city, part, "orders");
    }

    /** The same for an estate in another namespace. */
    public Outage outage(City city, Part part, String namespace) {
        return new Outage(city(city.name()), part, namespace);
    }

    /** Siaga's operator in one city. */
    public Operator operator(String city) {
        return new Operator(city(city));
    }

    /** Leaves no room on the disk of a city that has one of its own; repeated, it takes what was freed since. */
    public void fillDisk(String city) {
        city(city).fillDisk();
    }

    /** The disk of all volumes of a city whose layout says {@link Layout#STALLABLE}. */
    public StallableDisk disk(String city) {
        return city(city).stallableDisk();
    }

    /** Undoes {@link #fillDisk}. */
    public void freeDisk(String city) {
        city(city).freeDisk();
    }

    public void stopApiServer(String city) {
        killProcess(city, ControlPlane.API_SERVER);
    }

    public void startApiServer(String city) {
        city(city).startApiServer();
    }

    @Override
    public void close() {
        if (control != null) {
            control.close();
        }
        inEveryCity(LabCity::close);
        witness.ifPresent(LabWitness::close);
        objectStore.ifPresent(ObjectStore::close);
        network.remove();
    }
}
