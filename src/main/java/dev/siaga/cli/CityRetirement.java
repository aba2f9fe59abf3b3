package dev.siaga.cli;

import java.util.List;

/**
 * Ends Siaga's work in one city that no estate counts any more. Its databases stay as they are.
 *
 * @param site in the operator's namespace
 */
public record CityRetirement(Site site, Waiting waiting) {
    /** The operator goes last, because it removes the fences. */
    public void run() {
        UninstallEstate.deleteAll(UninstallEstate.all(List.of(site)), waiting, this::run);
        new LeftDatabases(site).awaitDisarmed(waiting);
        new UninstallParts(site, site.cluster().namespace())
                .deployments()
                .change(waiting)
                .ifPresent(this::run);
    }

    private void run(Change change) {
        waiting.tell().accept("  " + change.line());
        change.act().run();
    }
}
