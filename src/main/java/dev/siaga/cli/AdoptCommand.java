package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.cli.install.BindingRights;
import dev.siaga.cli.install.KeyFolder;
import dev.siaga.cli.install.Members;
import dev.siaga.cli.install.QuorumUsers;
import dev.siaga.cli.install.Session;
import dev.siaga.estate.EstateKey;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "adopt",
        description = {
            "Let Siaga manage a database that runs in every city: its rights, Patroni's settings, the fencing agent, the manifests of init, and doctor.",
            "It does only what is missing, so you can run it again. It ends in the dry run, unless you add --activate. With --to it only writes the manifests, for GitOps.",
            "Exit code 0: doctor finds no fault. 1: it does, or a step has failed."
        })
final class AdoptCommand extends ClusterCommand implements Callable<Integer> {
    @Mixin
    private EstateOptions options;

    @Mixin
    private Consent consent;

    @Mixin
    private SessionOptions sessionOptions;

    @Option(
            names = "--activate",
            description = "End the dry run if doctor finds no fault, and wait until the primary has its permit.")
    private boolean activate;

    @Option(
            names = "--change-cities",
            description =
                    "Give a managed estate just the named cities: edit spec.cities and the CityClusters, and wait until the change is in force.")
    private boolean changeCities;

    @Override
    public Integer call() {
        Optional<Path> file = options.file();
        if (file.isPresent() && activate) {
            throw new Problem("--to only writes the manifests: leave out --activate, and remove dryRun in Git");
        }
        if (file.isPresent() && changeCities) {
            throw new Problem("--to only writes the manifests: leave out --change-cities, and edit spec.cities in Git");
        }
        Waiting waiting = sessionOptions.open(output()).waiting();
        CityContexts places = CityContexts.read(connection()::each, connection().named(), options);
        return connection().together(places.byCity().values(), clusters -> {
            List<Site> sites = IntStream.range(0, clusters.size())
                    .mapToObj(i -> new Site(places.cities().get(i), clusters.get(i)))
                    .toList();
            AdoptRefusals.ofNamespaces(sites);
            StoredEstate stored = stored(sites);
            InitDraft.Draft draft = new InitDraft(options, places, connection()::each).draft();
            return file.isPresent()
                    ? write(file.get(), sites, draft, stored)
                    : adopt(sites, places, draft, stored, waiting);
        });
    }

    private int adopt(
            List<Site> sites, CityContexts places, InitDraft.Draft draft, StoredEstate stored, Waiting waiting) {
        var objects = DraftedObjects.parse(draft.manifests());
        var refusals = new AdoptRefusals(sites, draft, objects, stored, changeCities);
        refusals.check();
        draft.warnings().forEach(output()::warn);
        Optional<CitiesEdit> edit =
                changeCities ? Optional.of(new CitiesEdit(sites, places, stored, objects, waiting)) : Optional.empty();
        var plan = new AdoptPlan(
                sites, draft, objects, edit.map(CitiesEdit::result).orElse(stored), options, waiting);
        // The primary city keeps a slot for a new city only once its policy names it.
        List<Change> changes = Stream.concat(
                        edit.stream().flatMap(one -> one.changes().stream()), plan.changes().stream())
                .toList();
        List<Change> afterwards = changeCities ? plan.leftovers() : List.of();
        plan.tryManifests();
        if (changeCities) {
            output().say("The cities of %s become %s. The earlier ones count until all agree."
                    .formatted(options.estate(), String.join(", ", places.cities())));
        } else if (stored.managed()) {
            stored.difference(objects).forEach(output()::say);
            output().say("No FailoverPolicy and no CityCluster that exists is changed.");
        } else {
            output().say("Found the database in every city. %s is primary. %s"
                    .formatted(plan.sites().getFirst().city(), draft.profile().choice()));
        }
        refusals.unstored()
                .forEach(drafted -> drafted.doubts()
                        .forEach(line -> output().warn(
                                        "check the %s: %s".formatted(DraftedObjects.title(drafted.object()), line))));
        if (consent.dryRun()) {
            show(Stream.concat(changes.stream(), afterwards.stream()).toList());
            return 0;
        }
        confirm(changes, stored, plan.sites().getFirst());
        grant(sites, stored);
        run(changes);
        var activation = new Activation(plan.sites(), options.estate(), options.operators(), waiting);
        activation.awaitReports();
        if (changeCities) {
            activation.awaitCities();
            output().say("The cities of %s are now %s."
                    .formatted(options.estate(), String.join(", ", places.cities())));
            run(afterwards);
        }
        return conclude(activation, !changes.isEmpty());
    }

    private void run(List<Change> changes) {
        for (Change change : changes) {
            output().say(change.line());
            change.act().run();
        }
    }

    /** Gives the cities their rights to this estate at the quorum, and to its admission binding. It is safe to repeat. */
    private void grant(List<Site> sites, StoredEstate stored) {
        var estate = new EstateKey(sites.getFirst().cluster().namespace(), options.estate());
        Session session = sessionOptions.open(output());
        List<Site> systems = sites.stream()
                .map(site -> new Site(site.city(), site.cluster().in(options.operators())))
                .toList();
        try {
            new QuorumUsers(Members.of(systems.stream().map(Site::cluster).toList()), session)
                    .add(systems, estate.namespace() + "/" + estate.policy());
        } catch (KeyFolder.Missing e) {
            // Whoever ends the dry run needn't have the key. If the rights are missing, doctor says so.
            if (!stored.managed()) {
                throw e;
            }
            output().warn("the estate's rights at the quorum stay as they are, because " + e.getMessage());
        }
        systems.forEach(site -> BindingRights.grant(site, estate, session));
    }

    private int write(Path file, List<Site> sites, InitDraft.Draft draft, StoredEstate stored) {
        draft.warnings().forEach(output()::warn);
        if (stored.managed()) {
            stored.difference(DraftedObjects.parse(draft.manifests())).forEach(output()::say);
            output().warn(StoredEstate.REPLACED);
        }
        if (consent.dryRun()) {
            output().say(
                            "Nothing was changed. Without --dry-run, adopt grants the estate's rights at the quorum, and writes "
                                    + file + ".");
            return 0;
        }
        grant(sites, stored);
        EstateOptions.write(file, draft.manifests());
        output().say("wrote %s: read it, then kubectl apply -f it in every city".formatted(file));
        return 0;
    }

    private void show(List<Change> changes) {
        output().say("Nothing was changed. Without --dry-run, adopt does this:");
        output().say("  grant the estate's rights at the quorum, if they are missing");
        changes.forEach(change -> output().say("  " + change.line()));
        output().say(activate ? "  run doctor, and end the dry run if it finds no fault" : "  run doctor");
    }

    private void confirm(List<Change> changes, StoredEstate stored, Site primary) {
        List<Change> restarts = changes.stream().filter(Change::restarts).toList();
        if (restarts.isEmpty()) {
            return;
        }
        output().say("The database restarts, one city after the other:");
        restarts.forEach(change -> output().say("  " + change.line()));
        if (restarts.stream().anyMatch(change -> change.site().equals(primary))) {
            output().say("When the primary restarts, its sessions end, and writes stop for some seconds."
                    + (stored.dryRun()
                            ? ""
                            : " If that lasts longer than databaseDownAfter, another city takes over."));
        }
        consent.require(options.estate(), output());
    }

    private int conclude(Activation estate, boolean changed) {
        Examination examination = estate.examine(changed || activate);
        output().lines(examination.shortLines());
        if (examination.firstFault().isPresent()) {
            throw new Problem("doctor finds a fault%s: fix each one, and run the same command again"
                    .formatted(estate.inDryRun() ? ", so the dry run goes on" : ""));
        }
        if (activate) {
            output().say("Siaga protects %s. All %d cities agree: %s."
                    .formatted(options.estate(), estate.sites().size(), estate.activate()));
        } else if (estate.inDryRun()) {
            output().say(
                            "%s is in the dry run, in which Siaga changes nothing. To end it, run the same command with --activate."
                                    .formatted(options.estate()));
        }
        return 0;
    }

    private StoredEstate stored(List<Site> sites) {
        Map<String, List<JsonNode>> byCity = new LinkedHashMap<>();
        sites.forEach(site -> byCity.put(site.city(), StoredEstate.manifestsIn(site.cluster())));
        return new StoredEstate(options.estate(), byCity);
    }
}
