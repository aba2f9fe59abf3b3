package dev.siaga.engine;

import dev.siaga.estate.EstateView;
import dev.siaga.estate.LocalCity;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;

/** Finds the engine that runs an estate's database. */
@Singleton
public class Engines {
    private final Engine patroni;
    private final Engine cloudNativePg;

    public Engines(@Identifier("patroni") Engine patroni, @Identifier("cloudnativepg") Engine cloudNativePg) {
        this.patroni = patroni;
        this.cloudNativePg = cloudNativePg;
    }

    public Engine of(LocalCity city) {
        return city.cloudNativePg() ? cloudNativePg : patroni;
    }

    public Engine of(EstateView estate) {
        return of(estate.local());
    }
}
