// A shared JVM that runs the commands of ../../harness/contract.py for each version of kafka-clients, and
// runs Apache Kafka's command-line tools as if each were a separate process.
//
//     use FOLDER ADDRESSES         Handle later contract commands with the client jars in FOLDER.
//     tool CLASS INPUT ARGUMENT..  Run a tool and return its exit code, stdout and stderr.
//                                  INPUT and both outputs are URL-encoded.

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

import org.apache.kafka.common.utils.Exit;

public class Host {
    private static final class Exited extends Error {
        Exited(int status) {
            super("exit " + status, null, false, false);
        }
    }

    private static final PrintStream OUT = System.out;
    private static final List<Runnable> HOOKS = new ArrayList<>();
    private static volatile Integer status;
    private static Function<String[], String> client;

    private static void exit(int code, String message) {
        if (status == null) status = code; // A tool that catches every exception calls exit again.
        throw new Exited(code);
    }

    private static void main(String name, List<String> arguments) throws Throwable {
        try {
            Class.forName(name).getMethod("main", String[].class).invoke(null,
                    (Object) arguments.toArray(new String[0]));
        } catch (java.lang.reflect.InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static String encoded(ByteArrayOutputStream text) {
        return URLEncoder.encode(text.toString(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static String tool(List<String> words) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        ByteArrayOutputStream complained = new ByteArrayOutputStream();
        System.setIn(new ByteArrayInputStream(
                URLDecoder.decode(words.get(1), StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8)));
        System.setOut(new PrintStream(written, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(complained, true, StandardCharsets.UTF_8));

        status = null;
        try {
            main(words.get(0), words.subList(2, words.size()));
        } catch (Exited ended) {
            // The exit status is already stored.
        } catch (Throwable thrown) {
            thrown.printStackTrace();
            if (status == null) status = 1;
        } finally {
            HOOKS.forEach(Runnable::run); // Some tools finish their work in shutdown hooks.
            HOOKS.clear();
            System.setOut(OUT);
        }

        return (status == null ? 0 : status) + " out:" + encoded(written) + " err:" + encoded(complained);
    }

    /** Loads the client in a class loader that sees only its own jars. */
    @SuppressWarnings("unchecked")
    private static String use(String folder, String brokers) throws Exception {
        File[] jars = new File(folder).listFiles((in, name) -> name.endsWith(".jar"));
        URL[] places = new URL[jars.length + 1];
        places[0] = Host.class.getProtectionDomain().getCodeSource().getLocation();
        for (int index = 0; index < jars.length; ++index) places[index + 1] = jars[index].toURI().toURL();

        ClassLoader loader = new URLClassLoader(places, ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        client = (Function<String[], String>) loader.loadClass("Client").getConstructor(String.class)
                .newInstance(brokers);
        return "";
    }

    private static String handle(String[] words) throws Exception {
        List<String> rest = Arrays.asList(words).subList(1, words.length);
        if (words[0].equals("use")) return "ok " + use(rest.get(0), rest.get(1));
        if (words[0].equals("tool")) return "ok " + tool(rest);
        return client.apply(words);
    }

    public static void main(String[] arguments) throws Exception {
        Exit.setExitProcedure(Host::exit);
        Exit.setHaltProcedure(Host::exit);
        Exit.setShutdownHookAdder((name, hook) -> HOOKS.add(hook));

        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String response;
            try {
                response = handle(line.split(" "));
            } catch (Exception error) {
                response = "failed " + error;
            }
            OUT.println(response.replace('\n', ' '));
        }

        Runtime.getRuntime().halt(0);
    }
}
