package io.riparium.connect.extension;

import io.riparium.access.BrowserPolicy;
import java.util.Map;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfig;

/**
 * Adds access control, translation and the /riparium resources to the REST API of a {@link RipariumWorker}
 * (KIP-285).
 */
public final class RipariumExtension implements ConnectRestExtension {
    @Override
    public void register(ConnectRestExtensionContext context) {
        Worker worker = RipariumWorker.services().worker();
        WorkerConfig config = worker.config();
        Translator translator = new Translator(TranslationRules.load(), new LiveWorkerEnvironment(worker));
        BrowserPolicy browsers = new BrowserPolicy(config.getString("rest.advertised.host.name"),
                Translation.split(config.getString("access.control.allow.origin")));

        context.configurable().register(new AccessFilter(browsers));
        if (!translator.isStrict()) {
            context.configurable().register(new PluginPathFilter(translator));
        }
        context.configurable()
                .register(new TranslationFilter(translator, RipariumWorker.services().configs()));
        context.configurable()
                .register(new RipariumResource(worker, RipariumWorker.services().tasks(), translator));
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
