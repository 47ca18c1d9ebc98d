import com.amazonaws.services.lambda.runtime.Context;
import java.util.Map;

/** The handler of function_runtimes_test.py. The event names what it does. */
public class App {
    public Object handle(String event, Context context) throws Exception {
        context.getLogger().log("handling " + event);
        if (event.equals("exit")) System.exit(0);
        if (event.equals("hang")) Thread.sleep(600_000);

        return switch (event) {
            case "return" -> Map.of("name", context.getFunctionName(), "text", "chào");
            case "return an error" -> Map.of("errorType", "None");
            case "pid" -> ProcessHandle.current().pid();
            case "fail without a reason" -> throw new Exception();
            case "print success and fail" -> {
                new ProcessBuilder("echo", "{\"status\":\"ok\"}").inheritIO().start().waitFor();
                throw new Exception("not stored");
            }
            case "return too much" -> "x".repeat(7_000_000);
            default -> null;
        };
    }
}
