// npm install kafkajs
// kafkachaos up -- node --test zone-loss.test.js
const assert = require('node:assert');
const { test } = require('node:test');
const { Kafka, logLevel } = require('kafkajs');

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const kafka = new Kafka({ brokers, requestTimeout: 5000, retry: { retries: 20, maxRetryTime: 1000 }, logLevel: logLevel.NOTHING });

async function post(path, body) {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(`${process.env.KAFKACHAOS_URL}/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.text());
}

test('every record survives the loss of a zone', { timeout: 180000 }, async (t) => {
  const topic = `orders-${Date.now()}`;
  // After a timeout, kafkajs asks the silent leader again until its metadata expires, by default for 5 minutes.
  const producer = kafka.producer({ metadataMaxAge: 3000 });
  const consumer = kafka.consumer({ groupId: topic });
  t.after(() => Promise.all([post('reset', {}), producer.disconnect(), consumer.disconnect()]));
  await producer.connect();
  for (let number = 0; number < 100; number++) {
    if (number === 50) await post('steps', { 'power-off': { 'zone-of': { 'leader-of': `${topic}/0` } } });
    await producer.send({ topic, acks: -1, messages: [{ partition: 0, value: `${number}` }] });
  }
  await post('reset', {});

  const values = new Set();
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise((done) => consumer.run({ eachMessage: async ({ message }) => values.add(`${message.value}`).has('99') && done() }));
  assert.strictEqual(values.size, 100);
});
