// npm install kafkajs
// kafkachaos up -- node --test zone-loss.test.js
const assert = require('node:assert');
const { test } = require('node:test');
const { Kafka, logLevel } = require('kafkajs');

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const kafka = new Kafka({ brokers, requestTimeout: 5000, logLevel: logLevel.NOTHING });

async function post(path, body) {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(`${process.env.KAFKACHAOS_URL}/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.text());
}

test('every record survives the loss of a zone', { timeout: 180000 }, async (t) => {
  const topic = `orders-${Date.now()}`;
  const consumer = kafka.consumer({ groupId: topic });
  let producer = kafka.producer({ retry: { retries: 1 } });
  t.after(() => Promise.all([post('reset', {}), producer.disconnect(), consumer.disconnect()]));
  for (let number = 0; number < 100; number++) {
    if (number === 50) await post('steps', { 'power-off': { 'zone-of': { 'leader-of': `${topic}/0` } } });
    const record = { topic, acks: -1, messages: [{ partition: 0, value: `${number}` }] };
    // kafkajs keeps asking a silent broker, even for metadata, so only a new producer finds the next leader.
    while (!t.signal.aborted && !(await producer.connect().then(() => producer.send(record)).catch(() => null))) {
      await producer.disconnect();
      producer = kafka.producer({ retry: { retries: 1 } });
    }
  }
  await post('reset', {});

  const values = new Set();
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise((done) => consumer.run({ eachMessage: async ({ message }) => values.add(`${message.value}`).has('99') && done() }));
  assert.strictEqual(values.size, 100);
});
