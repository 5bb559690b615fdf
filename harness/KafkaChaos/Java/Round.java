import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One round of everyday work. JavaWork.cs orders it with a line of input, and reads a line for each answer. */
final class Round {
    // These say that a release, its image or its settings don't offer something. Any other error is not understood.
    private static final Pattern REFUSAL = Pattern.compile(
        "(Unsupported(Version|CompressionType|ForMessageFormat)|PolicyViolation|SecurityDisabled|TopicDeletionDisabled"
        + "|\\w+Authorization|Record(Batch)?TooLarge|InvalidSessionTimeout|GroupMaxSizeReached"
        + "|EphemeralOnLocalSession)Exception"
        + "|(NoSuchMethod|NoClassDefFound|UnsatisfiedLink)Error");

    // The polls of many parts would slow a busy cluster further, so each pause is longer than the last.
    private static final int FIRST_PAUSE_MILLISECONDS = 25;
    private static final int LONGEST_PAUSE_MILLISECONDS = 500;

    private final Map<String, String> order = new HashMap<>();

    interface Action {
        void run() throws Exception;
    }

    interface Job {
        void run(Part part) throws Exception;
    }

    private Round(String line) {
        for (String field : line.split("\t")) {
            String[] pair = field.split("=", 2);
            order.put(pair[0], pair[1]);
        }
    }

    /** Does a round for each line of the input. No client outlives its round. */
    static void serve(Consumer<Round> work) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            work.accept(new Round(line));
            System.out.println("done");
        }
    }

    String text(String name) {
        return order.get(name);
    }

    List<String> list(String name) {
        return text(name).isEmpty() ? Collections.<String>emptyList() : Arrays.asList(text(name).split(","));
    }

    int number() {
        return Integer.parseInt(text("number"));
    }

    boolean isFirst() {
        return number() == 1;
    }

    int timeoutMilliseconds() {
        return Integer.parseInt(text("timeout"));
    }

    /** Begins a part on a thread of its own. */
    Thread begin(String name, String via, Job job) {
        Thread thread = new Thread(() -> run(name, via, job));
        thread.start();
        return thread;
    }

    void run(String name, String via, Job job) {
        Part part = new Part(name, via);
        try {
            job.run(part);
        } catch (Exception | LinkageError error) {
            part.fail(name, error);
        }
    }

    static void finish(List<Thread> parts) throws InterruptedException {
        for (Thread part : parts) {
            part.join();
        }
    }

    /** Requests that belong together. Each method tells whether its request got an answer. */
    final class Part {
        private final String name;
        private final String via;

        private Part(String name, String via) {
            this.name = name;
            this.via = via;
        }

        boolean ask(String request, Callable<Object> question) {
            try {
                print(request, "Answered", String.valueOf(question.call()));
                return true;
            } catch (Exception | LinkageError error) {
                fail(request, error);
                return false;
            }
        }

        boolean order(String request, Action action) {
            return ask(request, () -> {
                action.run();
                return "accepted";
            });
        }

        /** The error is the answer, unless it is a timeout or a refusal. Its message differs between releases. */
        boolean expectError(String request, Action mistake) {
            try {
                mistake.run();
                print(request, "Answered", "accepted");
                return true;
            } catch (Exception | LinkageError error) {
                List<Throwable> causes = causesOf(error);
                if (!outcomeOf(causes).equals("Failed")) {
                    fail(request, error);
                    return false;
                }

                print(request, "Answered", nameOf(causes.get(causes.size() - 1)));
                return true;
            }
        }

        /** Asks until a change has reached the node that answers. */
        boolean await(String request, Object expected, Callable<Object> question) {
            return ask(request, () -> {
                long deadline = System.nanoTime() + timeoutMilliseconds() * 1_000_000L;
                int pause = FIRST_PAUSE_MILLISECONDS;
                for (Object seen = question.call(); !expected.equals(seen); seen = question.call()) {
                    if (System.nanoTime() > deadline) {
                        throw new TimeoutException("it stayed at " + seen);
                    }

                    Thread.sleep(pause);
                    pause = Math.min(pause * 3 / 2, LONGEST_PAUSE_MILLISECONDS);
                }

                return expected;
            });
        }

        void skip(String reason) {
            print(name, "Skipped", reason);
        }

        private void fail(String request, Throwable error) {
            error.printStackTrace();
            List<Throwable> causes = causesOf(error);
            Throwable innermost = causes.get(causes.size() - 1);
            String reason = innermost instanceof LinkageError ? "this client lacks it" : innermost.getMessage();
            print(request, outcomeOf(causes), nameOf(innermost) + ": " + reason);
        }

        private List<Throwable> causesOf(Throwable error) {
            List<Throwable> causes = new ArrayList<>();
            for (Throwable cause = error; cause != null; cause = cause.getCause()) {
                causes.add(cause);
            }

            return causes;
        }

        private String outcomeOf(List<Throwable> causes) {
            return causes.stream().anyMatch(cause -> REFUSAL.matcher(nameOf(cause)).matches()) ? "Refused"
                : causes.stream().anyMatch(cause -> nameOf(cause).equals("TimeoutException")) ? "TimedOut"
                : "Failed";
        }

        private String nameOf(Throwable error) {
            return error.getClass().getSimpleName();
        }

        private void print(String request, String outcome, String text) {
            System.out.println(String.join("\t", "answer", name, request, outcome, via, text.replaceAll("\\s+", " ")));
        }
    }
}
