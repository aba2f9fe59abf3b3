package dev.siaga.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.cli.Site;
import dev.siaga.estate.EstateKey;
import java.util.List;

/**
 * Lets the operator change only its own admission bindings. RBAC knows no prefixes, so each estate gets a ClusterRole with
 * its binding's name.
 */
public final class BindingRights {
    private static final String SHARED_BINDING = "siaga-permit-watch";

    private BindingRights() {}

    /** An installation with kustomize or Helm lists its estates itself. */
    public static void grant(Site site, EstateKey estate, Session session) {
        if (Installation.storedIn(site.cluster()).isPresent()) {
            new Applier(session, false).apply(site, of(List.of(estate)));
        }
    }

    /** The first rule of {@code siaga-cluster} is that for the bindings. */
    static void narrow(ObjectNode role) {
        role.withObject("/rules/0").putArray("resourceNames").add(SHARED_BINDING);
    }

    /** For the estates that a city has already. One that has none may be new, and gets those of the others. */
    static List<ObjectNode> of(Site site, List<Site> all) {
        List<EstateKey> own = Site.estates(List.of(site));
        return of(own.isEmpty() ? Site.estates(all) : own);
    }

    private static List<ObjectNode> of(List<EstateKey> estates) {
        List<ObjectNode> shipped = ShippedManifests.documents("config/rbac/cluster-role.yaml");
        return estates.stream().flatMap(estate -> of(estate, shipped).stream()).toList();
    }

    private static List<ObjectNode> of(EstateKey estate, List<ObjectNode> shipped) {
        String name = estate.bindingName();
        ObjectNode role =
                SiteManifests.named(shipped, "ClusterRole", "siaga-cluster").deepCopy();
        ObjectNode rule = role.withObject("/rules/0");
        rule.putArray("resourceNames").add(name);
        role.putArray("rules").add(rule);
        ObjectNode binding = SiteManifests.named(shipped, "ClusterRoleBinding", "siaga-cluster")
                .deepCopy();
        binding.withObject("/roleRef").put("name", name);
        List<ObjectNode> both = List.of(role, binding);
        both.forEach(
                object -> SiteManifests.ours(object).withObject("/metadata").put("name", name));
        return both;
    }
}
