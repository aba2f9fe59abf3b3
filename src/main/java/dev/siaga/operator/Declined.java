package dev.siaga.operator;

/** A step that Siaga doesn't take until a human has changed something. The message says what, and is told as it is. */
public final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Declined(String why) {
        super(why);
    }
}
