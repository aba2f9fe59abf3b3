package dev.siaga.lab.estate;

import dev.siaga.lab.City;

/** One member of a database: a Pod of a city and the address it has now. */
public record DatabaseMember(City city, String pod, String ip, Kind kind) {
    /** What runs it. CloudNativePG tells by a label which instance leads its city. */
    public enum Kind {
        PATRONI,
        CLOUDNATIVEPG_LEADER,
        CLOUDNATIVEPG_REPLICA
    }

    public DatabaseMember(City city, String pod, String ip) {
        this(city, pod, ip, Kind.PATRONI);
    }

    /** Where PostgreSQL listens. */
    public String address() {
        return ip + ":5432";
    }

    /** Asks Patroni, or else PostgreSQL itself, from outside every city. */
    public MemberStatus status() {
        return kind == Kind.PATRONI ? MemberStatus.ask(ip) : MemberStatus.bySql(this);
    }
}
