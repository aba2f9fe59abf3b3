package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Where a city's database is, and where other cities stream from. Nothing in it differs from city to city: all cities hold all manifests. */
@ValidationRule(
        value = "!has(self.services) || self.services.all(s, self.services.exists_one(t, t.name == s.name))",
        message = "services names a service twice: give each a name of its own")
@ValidationRule(
        value = "!has(self.nearest) || self.nearest.all(c, self.nearest.exists_one(d, d == c))",
        message = "nearest names a city twice: list each city once, nearest first")
@ValidationRule(
        value = "has(self.patroni) != has(self.cloudNativePG)",
        message = "set exactly one of patroni and cloudNativePG: it says what runs the city's database")
@ValidationRule(
        value = "has(self.patroni) == has(oldSelf.patroni)",
        message =
                "a city can't change between patroni and cloudNativePG: delete the FailoverPolicy and its CityClusters, and apply new ones")
@ValidationRule(
        value = "!has(self.cloudNativePG) || !has(self.streaming.slot)",
        message =
                "CloudNativePG keeps no replication slots between clusters: remove streaming.slot, and raise wal_keep_size or use a WAL archive")
public record CityClusterSpec(
        @JsonPropertyDescription("The city's Patroni cluster. Set this or cloudNativePG.")
        Patroni patroni,

        @JsonPropertyDescription("The city's Cluster of CloudNativePG. Set this or patroni, the same in every city.")
        CloudNativePg cloudNativePG,

        @Required
        @JsonPropertyDescription(
                "The address from which the other cities stream this city's database when it is primary.")
        Streaming streaming,

        @Size(max = 6)
        @JsonPropertyDescription(
                "The other cities in the order in which this city's users are sent to them, nearest first. Each must be a city of the FailoverPolicy.")
        List<@Size(max = 32) String> nearest,

        @Size(min = 1, max = 8)
        @JsonPropertyDescription(
                "The services of the city, each with a main and perhaps a backup. Siaga keeps a Service <policy>-<name> for each that routes to the instances that work. Name the same ones in every city.")
        List<CityService> services,

        @JsonPropertyDescription("Where the other cities send their users when their own services are down.")
        Gateway gateway,

        @JsonPropertyDescription(
                "How many requests the city can take. Left out: nobody checks before users are sent there.")
        CityCapacity capacity,

        @JsonPropertyDescription(
                "How it is known when the city was last backed up. Left out: nobody watches its backups.")
        CityBackups backups,

        @JsonPropertyDescription("The city's reporting database. Left out: it has none that is watched.")
        CityReporting reporting,

        @JsonPropertyDescription(
                "This city's addresses for the public names of the FailoverPolicy, if they differ from those that the other cities use.")
        CityPublicAddresses publicAddresses,

        @JsonPropertyDescription("How it is known what the city costs. Left out: nobody reckons it.")
        CityCosts costs,

        @Size(min = 1, max = 4)
        @JsonPropertyDescription(
                "The city's PgBouncers. Siaga pauses their databases whose host is the Service <policy>-rw during a switchover, and reconnects them when the primary changes. Left out: it does neither.")
        List<CityPooler> poolers) {

    /** A host name or an IP address, and nothing beside it: one colon alone stands before a port. */
    static final String HOST = "'^([A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f.:]*)$'";

    /** The way into a city's services from the other cities: a load balancer or an ingress in front of the Services {@code <policy>-<name>-local}. */
    @ValidationRule(
            value = "self.address.matches(" + CityClusterSpec.HOST + ")",
            message =
                    "gateway.address must be a host name or an IP address: write a port that differs as gatewayPort of the service")
    public record Gateway(
            @Required
            @Size(min = 2, max = 253)
            @JsonPropertyDescription("Host name or IP address of the gateway, reachable from every other city.")
            String address) {}

    /** A Cluster of CloudNativePG whose instances run Siaga's fencing agent. */
    public record CloudNativePg(
            @Required
            @Size(min = 1, max = 50)
            @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
            @JsonPropertyDescription(
                    "Name of the Cluster in the same namespace. Synchronous replication needs another name in each city. It can't be changed while Siaga manages the estate.")
            String cluster) {}

    /** How Siaga finds and talks to the Patroni members of the city. */
    @ValidationRule(
            value = "!has(self.caSecret) || self.scheme == 'https'",
            message = "caSecret is set but scheme is http: set scheme: https, or remove caSecret")
    public record Patroni(
            @Required
            @Size(min = 1, max = 63)
            @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
            @JsonPropertyDescription(
                    "Patroni's scope: the name of the cluster, the same in every city. It can't be changed while Siaga manages the estate.")
            String scope,

            @Default("cluster-name")
            @Size(min = 1, max = 63)
            @JsonPropertyDescription(
                    "The label that Patroni puts on its Pods and on its lock and configuration objects, with the scope as value (Patroni's kubernetes.scope_label). It can't be changed while Siaga manages the estate.")
            String scopeLabel,

            @Default("8008")
            @Min(1)
            @Max(65535)
            @JsonPropertyDescription("Port of Patroni's REST interface on each member.")
            Integer port,

            @Default("http")
            @Pattern("^https?$")
            @JsonPropertyDescription("http or https: how Patroni's REST interface is reached.")
            String scheme,

            @Size(min = 1, max = 253)
            @JsonPropertyDescription(
                    "Name of a Secret in the same namespace with the keys username and password of Patroni's REST interface. Leave it out only where Patroni asks for none.")
            String credentialsSecret,

            @Size(min = 1, max = 253)
            @JsonPropertyDescription(
                    "Name of a Secret in the same namespace whose key ca.crt holds the certificate authority of Patroni's REST interface. Where Patroni asks for a client certificate (verify_client), the keys tls.crt and tls.key beside it hold Siaga's.")
            String caSecret,

            @Size(min = 1, max = 253)
            @JsonPropertyDescription(
                    "It has no effect, because the fencing agent reads PostgreSQL's settings and runs the checkpoint. Remove it, its Secret and that role.")
            String postgresSecret,

            @Default("[\"data\", \"pgdata\"]")
            @Size(min = 1, max = 8)
            @JsonPropertyDescription(
                    "The volumeClaimTemplates of the members' StatefulSet that hold the database. Siaga deletes their PVCs to clone the city again, if its WAL has diverged and can't be rewound, or if it needs WAL that the primary has removed. It never deletes another PVC.")
            List<@Size(min = 1, max = 63) @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$") String> dataClaims,

            @Pattern("^(None|Zalando|Percona|Crunchy|StackGres)$")
            @JsonPropertyDescription(
                    "Whose operator made the Patroni cluster: None, Zalando, Percona, Crunchy or StackGres. Left out: Siaga recognises it by the labels of its Pods.")
            String maker) {}

    /** The stable address of the city's primary database, reachable from every other city, such as a LoadBalancer Service. */
    @ValidationRule(
            value = "self.host.matches(" + CityClusterSpec.HOST + ")",
            message =
                    "streaming.host must be a host name or an IP address: write the port as streaming.port, and one address, no list, such as that of a load balancer")
    @ValidationRule(
            value = "!has(self.readHost) || self.readHost.matches(" + CityClusterSpec.HOST + ")",
            message =
                    "streaming.readHost must be a host name or an IP address: write the port as streaming.port, it is the same for both")
    public record Streaming(
            @Required
            @Size(min = 1, max = 253)
            @Pattern("^[A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?$")
            @JsonPropertyDescription(
                    "Host name or IP address at which every other city reaches this city's primary. Siaga resolves a name again regularly.")
            String host,

            @Default("5432") @Min(1) @Max(65535) @JsonPropertyDescription("Port of PostgreSQL at that address.")
            Integer port,

            @Size(min = 2, max = 253)
            @JsonPropertyDescription(
                    "Host name or IP address at which every other city reaches this city's readable members, at the same port. Readers of a city whose own members lag or are gone are sent there before they are sent to the primary. Left out: nobody reads here from elsewhere.")
            String readHost,

            @Size(min = 1, max = 63)
            @Pattern("^[a-z0-9_]+$")
            @JsonPropertyDescription(
                    "The permanent physical replication slot that each other city's Patroni keeps for this city while it is primary, so that no WAL is removed before this city has it. Siaga declares it there.")
            String slot,

            @Min(1)
            @Max(1000000)
            @JsonPropertyDescription(
                    "How many megabits per second of WAL the city's network link may carry in each direction. A standby city receives the WAL once, and the primary city sends it to each of the others. Left out: the link isn't checked.")
            Integer linkMegabitsPerSecond) {}
}
