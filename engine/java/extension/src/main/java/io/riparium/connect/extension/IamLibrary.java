package io.riparium.connect.extension;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.connect.runtime.isolation.LoaderSwap;
import org.apache.kafka.connect.runtime.isolation.PluginClassLoader;
import org.apache.kafka.connect.runtime.isolation.Plugins;

/**
 * Keeps aws-msk-iam-auth and its AWS SDK in a class loader that no plugin can see. The class path has only a
 * bridge for each class that a Kafka client's configuration can name. Any thread. Source: decision 0127.
 */
public final class IamLibrary {
    /** The base of a bridge to the library's callback handler of the same name. */
    public abstract static class CallbackHandler implements AuthenticateCallbackHandler {
        private final AuthenticateCallbackHandler handler =
                newInstance(getClass(), AuthenticateCallbackHandler.class);

        @Override
        public void configure(Map<String, ?> configs, String mechanism,
                List<AppConfigurationEntry> jaasEntries) {
            try (LoaderSwap swap = enter()) {
                handler.configure(configs, mechanism, jaasEntries);
            }
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            try (LoaderSwap swap = enter()) {
                handler.handle(callbacks);
            }
        }

        @Override
        public void close() {
            try (LoaderSwap swap = enter()) {
                handler.close();
            }
        }
    }

    private static final URL[] JARS =
            Stream.of(System.getProperty("riparium.iam.class.path").split(File.pathSeparator))
                    .map(IamLibrary::urlOf).toArray(URL[]::new);
    private static final ClassLoader LOADER =
            new PluginClassLoader(JARS[0], JARS, IamLibrary.class.getClassLoader()) {
                /**
                 * The library finds its SASL client by the hash code of the callback handler's class loader,
                 * which is the parent.
                 */
                @Override
                public int hashCode() {
                    return getParent().hashCode();
                }
            };

    private IamLibrary() {}

    /** Creates an object of the library's class that has the same name as {@code bridge}. */
    public static <T> T newInstance(Class<?> bridge, Class<T> type) {
        try (LoaderSwap swap = enter()) {
            return type.cast(LOADER.loadClass(bridge.getName()).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new KafkaException(
                    "Cannot load " + bridge.getName() + ". Install the component 'connect' again.", e);
        }
    }

    /**
     * The SDK looks for HTTP clients and interceptors in the context class loader, which is usually that of a
     * plugin.
     */
    private static LoaderSwap enter() {
        return new LoaderSwap(Plugins.compareAndSwapLoaders(LOADER));
    }

    private static URL urlOf(String jar) {
        try {
            return new File(jar).toURI().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
