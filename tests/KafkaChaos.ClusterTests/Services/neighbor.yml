# On top of compose.yml: a consumer of the same input that commits first, and stops committing when a broker is lost.
services:
  audit:
    image: kafkachaos/services:bookworm
    command: python -u /planted.py
    stop_signal: SIGKILL
    environment: { QUEUE: "queue:19092", GROUP: audit, WRITES: "", BUG: commits-stop, COMMIT_SECONDS: 0.1 }
    volumes: ["./planted.py:/planted.py:ro"]
