import java.io.FileInputStream;
import java.io.InputStream;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A verifiable producer that writes transactions, which Kafka's own can't. It does what reports.py does for librdkafka.
 */
public final class TransactionalProducer {
    private static volatile boolean stopping;

    private final KafkaProducer<String, String> producer;
    private final String topic;
    private final String prefix;
    private final long rate;
    private final long keys;
    private final long records;
    private final long abortEvery;
    private volatile boolean hasFailedSend;

    private TransactionalProducer(String[] arguments) throws Exception {
        Properties settings = new Properties();
        try (InputStream file = new FileInputStream(arguments[0])) {
            settings.load(file);
        }

        settings.put("bootstrap.servers", arguments[1]);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        topic = arguments[2];
        prefix = arguments[3];
        rate = Long.parseLong(arguments[4]);
        keys = Long.parseLong(arguments[5]);
        records = Long.parseLong(arguments[6]);
        abortEvery = Long.parseLong(arguments[7]);
    }

    /** Takes PROPERTIES BOOTSTRAP TOPIC PREFIX RATE KEYS RECORDS ABORT-EVERY. The last is 0 for never. */
    public static void main(String[] arguments) {
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(main)));
        try {
            new TransactionalProducer(arguments).run();
        } catch (Throwable fatal) {
            fatal.printStackTrace();

            // An ordinary exit would wait for the hook, which waits for this thread.
            Runtime.getRuntime().halt(1);
        }
    }

    private static void stop(Thread main) {
        stopping = true;
        try {
            main.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() throws InterruptedException {
        untilAnswered(producer::initTransactions);
        report("startup_complete", "");
        long began = System.nanoTime();
        long sent = 0;
        while (!stopping) {
            long earlyMillis = sent * 1000 / rate - (System.nanoTime() - began) / 1_000_000;
            if (earlyMillis > 0) {
                Thread.sleep(Math.min(earlyMillis, 100));
                continue;
            }

            if (sent % records == 0) {
                hasFailedSend = false;
                producer.beginTransaction();
            }

            send(sent++);
            if (sent % records == 0) {
                end(sent / records - 1);
            }
        }

        if (sent % records != 0) {
            end(sent / records);
        }

        report("tool_data", ",\"sent\":" + sent);
        producer.close();
    }

    private void send(long number) {
        String value = prefix + "." + number;
        try {
            ProducerRecord<String, String> record = new ProducerRecord<>(topic, Long.toString(number % keys), value);
            producer.send(record, (written, error) -> reportSend(value, written, error));
        } catch (KafkaException | IllegalStateException refused) {
            reportSend(value, null, refused);
        }
    }

    // After the flush, a transaction with a failed send is known never to have been asked to commit.
    private void end(long transaction) {
        producer.flush();
        boolean isToAbort = hasFailedSend || (abortEvery > 0 && (transaction + 1) % abortEvery == 0);
        if (isToAbort || ask(transaction, "commit", producer::commitTransaction) != null) {
            KafkaException fatal = ask(transaction, "abort", producer::abortTransaction);
            if (fatal != null) {
                throw fatal;
            }
        }
    }

    /** Returns null if it was done. */
    private static KafkaException ask(long transaction, String end, Runnable request) {
        String fields = ",\"transaction\":" + transaction + ",\"end\":\"" + end + "\"";
        report("transaction_ending", fields);
        try {
            untilAnswered(request);
            report("transaction_ended", fields);
            return null;
        } catch (KafkaException error) {
            error.printStackTrace();
            report("transaction_ended", fields + exceptionField(error));
            return error;
        }
    }

    // After a timeout, the client allows nothing but the same request again.
    private static void untilAnswered(Runnable request) {
        while (true) {
            try {
                request.run();
                return;
            } catch (TimeoutException unanswered) {
                System.err.println(unanswered);
            }
        }
    }

    private void reportSend(String value, RecordMetadata written, Exception error) {
        String fields = ",\"topic\":\"" + topic + "\",\"value\":\"" + value + "\"";
        if (error == null) {
            report("producer_send_success", fields + ",\"partition\":" + written.partition() + ",\"offset\":" + written.offset());
        } else {
            hasFailedSend = true;
            report("producer_send_error", fields + exceptionField(error));
        }
    }

    private static String exceptionField(Exception error) {
        return ",\"exception\":\"" + error.getClass().getSimpleName() + "\"";
    }

    private static void report(String name, String fields) {
        System.out.println("{\"timestamp\":" + System.currentTimeMillis() + ",\"name\":\"" + name + "\"" + fields + "}");
    }
}
