ARG PYTHON_IMAGE=python:3.12-slim
FROM ${PYTHON_IMAGE}
RUN pip install --no-cache-dir --disable-pip-version-check confluent-kafka pg8000
COPY billing.py /
CMD ["python", "-u", "/billing.py"]
