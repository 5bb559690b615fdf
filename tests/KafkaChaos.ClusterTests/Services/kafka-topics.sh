#!/bin/bash
# The look-alike of Apache's image has no scripts, so this one stands in for Apache's.
exec java -cp "/opt/kafka/libs/*" org.apache.kafka.tools.TopicCommand "$@"
