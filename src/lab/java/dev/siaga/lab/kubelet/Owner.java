package dev.siaga.lab.kubelet;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** To whom the files of a Pod's volumes belong: the Pod's user, and its fsGroup, which may then read them too. */
record Owner(long user, long group, boolean shared) {
    private static final int GROUP_MAY_READ = 0440;
    private static final int SHARED_FILE = 0660;
    private static final int SHARED_FOLDER = 02770;

    static Owner of(Pod pod, Account account) {
        var group = Optional.ofNullable(pod.getSpec().getSecurityContext()).map(PodSecurityContext::getFsGroup);
        return new Owner(account.user(), group.orElse(account.group()), group.isPresent());
    }

    void own(Path path, int mode) throws IOException {
        set(path, "unix:uid", (int) user);
        set(path, "unix:gid", (int) group);
        if (!Files.isSymbolicLink(path)) {
            set(path, "unix:mode", shared && Files.isRegularFile(path) ? mode | GROUP_MAY_READ : mode);
        }
    }

    /**
     * What a kubelet does to a claimed volume whenever a Pod with an fsGroup starts: the group gets all files, and may
     * write them.
     *
     * @param onRootMismatch nothing changes if the volume's root already looks so
     */
    void share(Path volume, boolean onRootMismatch) throws IOException {
        boolean matches =
                get(volume, "unix:gid") == group && (get(volume, "unix:mode") & SHARED_FOLDER) == SHARED_FOLDER;
        if (!shared || onRootMismatch && matches) {
            return;
        }
        try (var files = Files.walk(volume)) {
            for (Path file : files.filter(path -> !Files.isSymbolicLink(path)).toList()) {
                int more = Files.isDirectory(file) ? SHARED_FOLDER : SHARED_FILE;
                set(file, "unix:gid", (int) group);
                set(file, "unix:mode", get(file, "unix:mode") & 07777 | more);
            }
        }
    }

    private static int get(Path path, String attribute) throws IOException {
        return (int) Files.getAttribute(path, attribute, LinkOption.NOFOLLOW_LINKS);
    }

    private static void set(Path path, String attribute, int value) throws IOException {
        Files.setAttribute(path, attribute, value, LinkOption.NOFOLLOW_LINKS);
    }
}
