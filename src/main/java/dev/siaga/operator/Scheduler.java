package dev.siaga.operator;

import dev.siaga.operator.WorkQueue.Priority;
import java.time.Duration;
import java.util.concurrent.ExecutorService;

/** Runs the operator's periodic tasks and jobs. The simulation has one of its own, which runs them in simulated time. */
public interface Scheduler {
    /** Submits the task once in each period, unless it still waits or runs. A task that throws runs again all the same. */
    void every(String name, Duration period, Priority priority, Runnable task);

    /** The same outside the {@link WorkQueue}. It is only for what a renewal depends on: a late one stops a healthy primary. */
    void onOwnThread(String name, Duration period, Runnable task);

    /** Returns at once. It replaces a job of the same owner and subject that waits, and follows one that runs. */
    void submit(Priority priority, Object owner, Object subject, Runnable job);

    /** For a caller that asks again anyway: nothing is added while such a job waits or runs. */
    void submitIfIdle(Priority priority, Object owner, Object subject, Runnable job);

    /** For requests that are sent side by side, and for work that mostly waits. The caller limits how many there are. */
    ExecutorService threads();

    /** False if no periodic task runs, as in most tests. */
    boolean runsTasks();
}
