package dev.siaga.adapter.wire;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.core.Context;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.stream.Stream;

/**
 * Has the JVM answer every lookup from the {@link DnsCache}. Vert.x resolves names on its event loops with the JVM's
 * blocking resolver. Without this, one name that DNS doesn't answer stops all requests that share its event loop.
 */
@RegisterForReflection
public final class CachedResolver extends InetAddressResolverProvider {
    /** Only the operator needs it. The plugin and other programs with this class path keep the JVM's resolver. */
    private static volatile boolean wanted;

    private static volatile boolean installed;

    /** Call it before the first lookup of the process. */
    public static void install() {
        // The JVM's own cache would keep an old address, or a failure, after the DnsCache has a new answer.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        wanted = true;
        try {
            // The JVM loads its resolver at the first lookup.
            var _ = InetAddress.getByName("localhost");
        } catch (UnknownHostException _) {
            // It is loaded all the same.
        }
    }

    @Override
    public String name() {
        return "siaga";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver system = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                if (!wanted) {
                    return system.lookupByName(host, policy);
                }
                if (!installed) {
                    DnsCache.SYSTEM.use(
                            name -> system.lookupByName(name, policy).toArray(InetAddress[]::new));
                    installed = true;
                }
                return DnsCache.SYSTEM.required(host).stream();
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                if (wanted && Context.isOnEventLoopThread()) {
                    throw new UnknownHostException("an event loop makes no reverse lookup");
                }
                return system.lookupByAddress(address);
            }
        };
    }
}
