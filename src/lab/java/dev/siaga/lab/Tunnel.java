package dev.siaga.lab;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** One end of a network device whose other end is this program: it reads each packet that is sent there, and writes those that arrive. */
final class Tunnel {
    /** Before each packet. It says how the packet is to be cut into segments, and goes with it unchanged. */
    static final int HEADER_BYTES = 10;

    private static final int READ_AND_WRITE = 2;
    private static final long SET_INTERFACE = 0x400454caL;
    /** Packets of IP behind that header. */
    private static final short WITH_HEADER = 0x5001;

    private static final long SET_OFFLOAD = 0x400454d0L;
    /** No checksums, and TCP in packets of up to 64 KiB: segment by segment, a burst of WAL would cost a whole processor. */
    private static final MemorySegment WHOLE_PACKETS = MemorySegment.ofAddress(0x3);

    private static final int LONGEST_NAME = 15;
    private static final int REQUEST_BYTES = 40;
    private static final int FLAGS_AT = 16;
    private static final int LONGEST_PACKET = HEADER_BYTES + 65_536;

    private static final MethodHandle OPEN = function("open", 2, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle IOCTL = function("ioctl", 2, JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
    private static final MethodHandle READ = function("read", -1, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle WRITE = function("write", -1, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private final int file;
    private final MemorySegment packet = Arena.ofAuto().allocate(LONGEST_PACKET);

    private Tunnel(int file) {
        this.file = file;
    }

    @SuppressWarnings("restricted") // the signatures above are those of the C library
    private static MethodHandle function(String name, int fixed, MemoryLayout result, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        var options = fixed < 0 ? new Linker.Option[0] : new Linker.Option[] {Linker.Option.firstVariadicArg(fixed)};
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments), options);
    }

    /** Makes a device of this name in the network of this program. It goes with the program. */
    static Tunnel open(String name) {
        if (name.length() > LONGEST_NAME) {
            throw new IllegalArgumentException("too long for a device: " + name);
        }
        try (var memory = Arena.ofConfined()) {
            var file = (int) OPEN.invokeExact(memory.allocateFrom("/dev/net/tun"), READ_AND_WRITE);
            var request = memory.allocate(REQUEST_BYTES);
            request.setString(0, name);
            request.set(JAVA_SHORT, FLAGS_AT, WITH_HEADER);
            if (file < 0
                    || (int) IOCTL.invokeExact(file, SET_INTERFACE, request) < 0
                    || (int) IOCTL.invokeExact(file, SET_OFFLOAD, WHOLE_PACKETS) < 0) {
                throw new IllegalStateException("no tunnel " + name + ": /dev/net/tun refused it");
            }
            return new Tunnel(file);
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits for the next packet; an empty one when the device is gone. Only one thread may read. */
    byte[] read() {
        try {
            var length = (long) READ.invokeExact(file, packet, (long) LONGEST_PACKET);
            return length <= 0 ? new byte[0] : packet.asSlice(0, length).toArray(JAVA_BYTE);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** One that the device doesn't take is lost, as on any line. */
    void write(byte[] sent) {
        try (var memory = Arena.ofConfined()) {
            var bytes = memory.allocateFrom(JAVA_BYTE, sent);
            var _ = (long) WRITE.invokeExact(file, bytes, (long) sent.length);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
