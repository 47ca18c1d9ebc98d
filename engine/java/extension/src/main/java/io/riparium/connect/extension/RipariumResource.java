package io.riparium.connect.extension;

import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.utils.ThreadUtils;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/** The REST resources that Riparium's window and command line use in addition to Connect's own. */
@Singleton
@Path("/riparium")
@Produces(MediaType.APPLICATION_JSON)
public final class RipariumResource implements Feature {
    record PreviewRequest(Map<String, String> config, String topic, List<Preview.Input> records) {}

    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_PREVIEWS = 4;
    private static final int TIMEOUT_SECONDS = 25;

    private final Worker worker;
    private final TaskMonitor tasks;
    private final Translator translator;
    /** Plugin code can hang, so it must not run on the threads of the REST server. */
    private final ExecutorService previews =
            new ThreadPoolExecutor(0, MAX_PREVIEWS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(),
                    ThreadUtils.createThreadFactory("riparium-preview-%d", true));

    RipariumResource(Worker worker, TaskMonitor tasks, Translator translator) {
        this.worker = worker;
        this.tasks = tasks;
        this.translator = translator;
    }

    /** Jersey warns about a registered instance that is only a resource. */
    @Override
    public boolean configure(FeatureContext context) {
        return true;
    }

    @GET
    @Path("/tasks")
    public List<TaskMonitor.TaskReport> tasks() {
        return tasks.reports();
    }

    @POST
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    public List<List<Preview.Stage>> preview(PreviewRequest request) throws InterruptedException {
        if (request == null || request.config() == null || request.topic() == null
                || request.records() == null
                || request.records().size() > MAX_RECORDS) {
            throw new BadRequestException(
                    "A preview needs config, topic and at most " + MAX_RECORDS + " records.");
        }

        FutureTask<List<List<Preview.Stage>>> result = new FutureTask<>(() -> run(request));
        try {
            previews.execute(result);
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (RejectedExecutionException e) {
            throw new ConnectRestException(429,
                    "Too many previews are running. Try again later, or restart the worker.");
        } catch (TimeoutException e) {
            result.cancel(true);
            throw new BadRequestException(
                    "The preview timed out. Check the transforms and that the schema registry is reachable.");
        } catch (ExecutionException e) {
            throw new BadRequestException(Preview.describe(e.getCause()));
        }
    }

    private List<List<Preview.Stage>> run(PreviewRequest request) {
        Map<String, String> config =
                worker.configTransformer().transform(translator.translate(request.config()).config());
        try (PreviewPlugins plugins =
                new PreviewPlugins(worker.getPlugins(), worker.config().originalsStrings(), config)) {
            Preview<?> preview = Preview.create(plugins);
            return request.records().stream().map(record -> preview.run(request.topic(), record)).toList();
        }
    }
}
