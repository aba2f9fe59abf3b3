package dev.siaga.page;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Another local port that leads to the page, as {@code kubectl port-forward} makes one. */
final class PortForward implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    PortForward(int to) throws IOException {
        threads.execute(() -> accept(to));
    }

    int port() {
        return listening.getLocalPort();
    }

    private void accept(int to) {
        try {
            while (!listening.isClosed()) {
                Socket browser = listening.accept();
                var page = new Socket(InetAddress.getLoopbackAddress(), to);
                threads.execute(() -> copy(browser, page));
                threads.execute(() -> copy(page, browser));
            }
        } catch (IOException _) {
            // It was closed.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side hung up.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        threads.shutdownNow();
    }
}
