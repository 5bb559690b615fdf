import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Asks the KafkaConfig and LogConfig on the class path. It shares no code with what writes the product's tables.
 * Each line of input is "broker" or "topic", a name and a value, with tabs between them. It is printed again behind
 * "accepted", "unknown" or "refused". Then come the values at this release's own bounds, each behind "bound".
 * With the argument "files", each line of input is a whole file with tabs between its lines, and gets one answer.
 */
public class SettingOracle {
    private static final String LOG_CONFIG = "org.apache.kafka.storage.internals.log.LogConfig";
    private static boolean isKRaft;

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("files")) {
            judgeFiles();
            return;
        }

        isKRaft = arguments[0].equals("kraft");
        var definitions = Map.of("broker", definitionOf("broker"), "topic", definitionOf("topic"));
        for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            String[] parts = line.split("\t", -1);
            String refusal = refusalOf(parts[0], parts[1], parts[2]);
            String answer = definitions.get(parts[0]).names().contains(parts[1]) ? "accepted" : "unknown";
            System.out.println(refusal == null ? answer + "\t" + line : "refused\t" + line + "\t" + refusal);
        }

        for (String owner : List.of("broker", "topic")) {
            for (var key : new TreeMap<>(definitions.get(owner).configKeys()).values()) {
                for (String value : candidatesOf(key)) {
                    if (refusalOf(owner, key.name, value) == null) {
                        System.out.println(String.join("\t", "bound", owner, key.name, value));
                    }
                }
            }
        }
    }

    private static void judgeFiles() throws Exception {
        for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            var file = new Properties();
            file.load(new java.io.StringReader(line.replace('\t', '\n')));
            try {
                brokerConfigOf(file);
                System.out.println("file\taccepted");
            } catch (InvocationTargetException refused) {
                System.out.println("file\t" + String.valueOf(refused.getCause()).replaceAll("\\s+", " "));
            }
        }
    }

    private static Set<String> candidatesOf(ConfigDef.ConfigKey key) {
        var values = new LinkedHashSet<String>();
        var words = new ArrayList<String>();
        if (key.validator != null && key.validator.toString().contains("[")) {
            words.addAll(List.of(key.validator.toString().replaceAll(".*\\[|\\].*", "").split(", ?")));
        }

        words.remove("...");
        if (key.hasDefault() && key.defaultValue != null) {
            words.add(ConfigDef.convertToString(key.defaultValue, key.type));
        }

        values.addAll(words);
        values.addAll(switch (key.type) {
            case BOOLEAN -> List.of("true", "false");
            case SHORT -> List.of("-32768", "-1", "0", "1", "32767");
            case INT -> List.of("-2147483648", "-1", "0", "1", "2147483647");
            case LONG -> List.of("-9223372036854775808", "-1", "0", "1", "9223372036854775807");
            case DOUBLE -> List.of("-1", "0", "1", "1000000");
            case LIST -> List.of("", "x", "x,,y", words.isEmpty() ? "x,x" : words.get(0) + "," + words.get(0));
            default -> List.of("", "x");
        });
        return values;
    }

    private static ConfigDef definitionOf(String owner) throws Exception {
        var definition = org.apache.kafka.common.config.AbstractConfig.class.getDeclaredField("definition");
        definition.setAccessible(true);
        return (ConfigDef) definition.get(configOf(owner, new Properties()));
    }

    private static String refusalOf(String owner, String name, String value) throws Exception {
        var settings = new Properties();
        settings.put(name, value);
        try {
            configOf(owner, settings);
            return null;
        } catch (InvocationTargetException refused) {
            return String.valueOf(refused.getCause()).replaceAll("\\s+", " ");
        }
    }

    private static Object configOf(String owner, Properties settings) throws Exception {
        if (owner.equals("topic")) {
            return logConfigOf(settings);
        }

        var file = new Properties();
        file.putAll(isKRaft
            ? Map.of("process.roles", "broker", "node.id", "1", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "9@localhost:9093")
            : Map.of("zookeeper.connect", "localhost:2181", "broker.id", "1"));
        file.putAll(settings);
        return brokerConfigOf(file);
    }

    private static Object brokerConfigOf(Properties file) throws Exception {
        var type = Class.forName("kafka.server.KafkaConfig");
        var config = type.getMethod("fromProps", Properties.class, boolean.class).invoke(null, file, false);

        // A broker makes its topics' defaults right after it has read its file.
        try {
            logConfigOf((Map<?, ?>) type.getMethod("extractLogConfigMap").invoke(config));
        } catch (NoSuchMethodException older) {
            var extract = Class.forName("kafka.log.LogConfig").getMethod("extractLogConfigMap", type);
            logConfigOf((Map<?, ?>) extract.invoke(null, config));
        }

        return config;
    }

    private static Object logConfigOf(Map<?, ?> settings) throws Exception {
        try {
            return Class.forName(LOG_CONFIG).getConstructor(Map.class).newInstance(settings);
        } catch (ClassNotFoundException older) {
            return Class.forName("kafka.log.LogConfig").getMethod("fromProps", Map.class, Properties.class)
                .invoke(null, settings, new Properties());
        }
    }
}
