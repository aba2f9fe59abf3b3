package dev.siaga.operator;

/** A call has to wait for something that is under way. That is no failure: whoever made it repeats it. */
public final class NotYet extends RuntimeException {
    public NotYet(String why) {
        super(why, null, false, false);
    }
}
