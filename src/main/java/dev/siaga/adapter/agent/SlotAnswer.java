package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.slots.SlotReport;
import dev.siaga.rules.failover.slots.SlotSettings;

/** Reads an agent's report of its replication slots. */
public final class SlotAnswer {
    private SlotAnswer() {}

    public static SlotReport parse(Fields answer) {
        return new SlotReport(
                AgentStatus.required(answer, "version"),
                answer.flag("primary"),
                answer.number("timeline").orElse(0),
                lsn(answer, "position"),
                settings(answer),
                answer.list(
                        "logical",
                        slot -> new SlotReport.Logical(
                                text(slot, "name"),
                                text(slot, "database"),
                                slot.flag("failover"),
                                slot.flag("synced"),
                                !slot.flag("invalid"),
                                lsn(slot, "confirmed"))),
                answer.list(
                        "streams",
                        stream -> new SlotReport.Standby(
                                text(stream, "member"), text(stream, "slot"), lsn(stream, "flushed"))));
    }

    /** A list that Siaga hasn't set isn't its to judge. What it can't read, it sets again. */
    private static SlotSettings settings(Fields answer) {
        String mode = text(answer, "mode");
        String waitsFor = text(answer, "waitsFor");
        try {
            return SlotSettings.parse(
                    mode.equals(SlotSettings.Mode.SERVE.name()) && !waitsFor.isEmpty() ? mode + "," + waitsFor : mode);
        } catch (IllegalArgumentException _) {
            return SlotSettings.of(SlotSettings.Mode.NONE);
        }
    }

    private static String text(Fields of, String name) {
        return of.text(name).orElse("");
    }

    private static Lsn lsn(Fields of, String name) {
        return new Lsn(Math.max(0, of.number(name).orElse(0)));
    }
}
