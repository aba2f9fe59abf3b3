package dev.siaga.app;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.Turnstile;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the real framework, since only the text of its turns tells whose they are. */
@EnableKubernetesMockClient(crud = true, https = false)
class FrameworkThreadsTest {
    private static final int THREADS = 4;
    private static final int PLACES = 2;
    private static final int MANY = 10;

    KubernetesClient client;

    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger hanging = new AtomicInteger();
    private final AtomicInteger others = new AtomicInteger();
    private final AtomicBoolean crowded = new AtomicBoolean();
    private final KindThreads threads =
            new KindThreads(Map.of("hanging", new Turnstile(PLACES, Duration.ofHours(1))), THREADS, crowded::get);
    private Operator operator;

    @Ignore // or Quarkus would add it to the operator of other tests
    @ControllerConfiguration(name = "hanging")
    private final class Hanging implements Reconciler<ConfigMap> {
        @Override
        public UpdateControl<ConfigMap> reconcile(ConfigMap map, Context<ConfigMap> context)
                throws InterruptedException {
            hanging.incrementAndGet();
            released.await();
            return UpdateControl.noUpdate();
        }
    }

    @Ignore // or Quarkus would add it to the operator of other tests
    @ControllerConfiguration(name = "hanging-not")
    private final class Other implements Reconciler<Secret> {
        @Override
        public UpdateControl<Secret> reconcile(Secret secret, Context<Secret> context) {
            others.incrementAndGet();
            return UpdateControl.noUpdate();
        }
    }

    @BeforeEach
    void start() {
        operator = new Operator(configuration -> configuration.withKubernetesClient(client));
        FrameworkThreads.give(operator.getConfigurationService(), threads);
        operator.register(new Hanging());
        operator.register(new Other());
        operator.start();
    }

    @AfterEach
    void stop() {
        released.countDown();
        operator.stop();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_kind_whose_turns_all_hang_holds_up_no_other_and_in_a_crowd_only_a_few_begin(boolean crowd) {
        crowded.set(crowd);
        int begun = crowd ? PLACES : THREADS;
        for (int i = 0; i < MANY; i++) {
            client.resource(new ConfigMapBuilder()
                            .withMetadata(named("map-" + i))
                            .build())
                    .create();
        }
        await().until(() -> hanging.get() >= begun);

        client.resource(new SecretBuilder().withMetadata(named("other")).build())
                .create();

        await().until(() -> others.get() == 1);
        assertEquals(begun, hanging.get());
        released.countDown();
        await().until(() -> hanging.get() == MANY);
    }

    @Test
    void the_threads_end_with_the_framework_also_in_a_turn_that_hangs() throws InterruptedException {
        client.resource(new ConfigMapBuilder().withMetadata(named("map")).build())
                .create();
        await().until(() -> hanging.get() == 1);

        operator.stop();

        assertTrue(threads.isShutdown());
        assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
    }

    @Test
    void the_timer_keeps_a_thread_that_sleeps_until_something_is_due() {
        var timer = (ScheduledThreadPoolExecutor)
                operator.getConfigurationService().getExecutorServiceManager().scheduledExecutorService();

        assertEquals(1, timer.getCorePoolSize());
    }

    private static ObjectMeta named(String name) {
        return new ObjectMetaBuilder().withNamespace("shop").withName(name).build();
    }
}
