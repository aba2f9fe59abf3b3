package dev.siaga.adapter.patroni;

import java.util.Optional;
import java.util.OptionalInt;

/** Where a standby cluster streams from. One that only reads an archive has no address. */
public record StandbyCluster(Optional<String> host, OptionalInt port, Optional<String> primarySlotName) {}
