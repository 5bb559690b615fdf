#!/bin/bash
# The image of a run has no scripts, so this one stands in for Apache's.
exec java -cp "/opt/kafka/libs/*" org.apache.kafka.tools.TopicCommand "$@"
