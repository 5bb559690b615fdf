services:
  shipping:
    command: python -u /stock-retries.py
    volumes: ["./stock-retries.py:/stock-retries.py:ro"]
