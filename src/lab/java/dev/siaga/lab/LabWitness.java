package dev.siaga.lab;

/** A machine that runs a plain etcd and nothing else. */
final class LabWitness implements AutoCloseable {
    private final City place;
    private final Network network;
    private final Quorum quorum;
    private final CityProcesses processes;

    LabWitness(City place, Folder run, Network network, Quorum quorum) {
        this.place = place;
        this.network = network;
        this.quorum = quorum;
        this.processes = new CityProcesses(place, run.folder("logs"));
    }

    boolean is(String name) {
        return place.name().equals(name);
    }

    void powerOn() {
        if (!processes.isOn()) {
            network.plugIn(place);
            processes.powerOn();
            processes.start(quorum.member(place));
        }
    }

    void powerCut() {
        network.unplug(place);
        processes.powerOff();
        network.clear(place);
    }

    @Override
    public void close() {
        processes.powerOff();
    }
}
