#!/bin/sh
exec java -Xmx128m -cp "/opt/kafka/libs/*" org.apache.kafka.tools.consumer.ConsoleConsumer \
  --bootstrap-server queue:19092 --topic parcels --group viewer "$@"
