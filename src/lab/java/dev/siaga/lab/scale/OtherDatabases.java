package dev.siaga.lab.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;

/** The streaming addresses of all estates in the other cities. They show only that PostgreSQL listens there. */
final class OtherDatabases implements AutoCloseable {
    static final String ADDRESSES = "10.202.0.0/15";

    private static final String BANDUNG = "10.202.";
    private static final String SURABAYA = "10.203.";
    private static final int PORT = 5432;
    private static final int BACKLOG = 4096;
    private static final int REQUEST_BYTES = 8;
    private static final int HOSTS = 250;

    private final ServerSocket server;
    private volatile boolean bandungLost;

    private OtherDatabases(ServerSocket server) {
        this.server = server;
    }

    static OtherDatabases start() throws IOException {
        var databases = new OtherDatabases(new ServerSocket(PORT, BACKLOG));
        Thread.startVirtualThread(databases::listen);
        return databases;
    }

    static String inBandung(ScaleEstate estate) {
        return BANDUNG + host(estate);
    }

    static String inSurabaya(ScaleEstate estate) {
        return SURABAYA + host(estate);
    }

    private static String host(ScaleEstate estate) {
        return estate.number() / HOSTS + "." + (estate.number() % HOSTS + 1);
    }

    /** Who asks there waits in vain from now on. */
    void loseBandung() {
        bandungLost = true;
    }

    private void listen() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.startVirtualThread(() -> answer(socket));
            }
        } catch (IOException _) {
            // The benchmark has ended.
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            if (bandungLost && socket.getLocalAddress().getHostAddress().startsWith(BANDUNG)) {
                socket.getInputStream().readAllBytes();
            } else {
                socket.getInputStream().skipNBytes(REQUEST_BYTES);
                socket.getOutputStream().write('N');
            }
        } catch (IOException _) {
            // The operator has given up.
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
