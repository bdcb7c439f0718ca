import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newDevice, visit } from './visit.js';

const step = (about, name, more) => ({ about, name, title: name, path: `/${about}/${name}`, body: {}, ...more });
const refusal = (status, code) => () => Response.json({ code }, { status });
const lost = () => Promise.reject(new TypeError('Failed to fetch'));

/** Opens a courier's outbox. `answers` has the responses by path that are not a success, and `sent` each attempt. */
async function openOutbox({ device = newDevice(), user = 'wu', serverAheadMs = 0 } = {}) {
  const server = { isDown: false, answers: {}, sent: [] };
  const fetch = async (path, { headers, body }) => {
    const date = { Date: new Date(Date.now() + serverAheadMs).toUTCString() };
    if (path === '/session') return Response.json({ parties: [`courier:${user}`], roles: [] }, { headers: date });
    if (server.isDown) return lost();
    server.sent.push({ path, key: headers['Idempotency-Key'], body: body instanceof Blob ? body : JSON.parse(body) });
    return server.answers[path]?.() ?? Response.json({}, { headers: date });
  };
  const load = visit({ device, fetch });
  await (await load('shared/api.js')).loadSession();
  const module = await load('shared/outbox.js');
  await module.openOutbox(user);
  return {
    ...module,
    server,
    paths: () => server.sent.map(({ path }) => path),
    queued: () => module.outbox.actions.map(({ name, wrong }) => (wrong ? `${name} ${wrong}` : name)),
  };
}

async function queueOffline(box, ...actions) {
  box.server.isDown = true;
  for (const action of actions) await box.enqueue(action);
  box.server.isDown = false;
}

test('sends stored actions in order after a reload, and only once', async () => {
  const device = newDevice();
  await queueOffline(await openOutbox({ device }), step('a', 'arrive'), step('b', 'arrive'), step('a', 'finish'));

  const box = await openOutbox({ device });
  await Promise.all([box.flushOutbox(), box.flushOutbox()]);

  assert.deepEqual(box.paths(), ['/a/arrive', '/b/arrive', '/a/finish']);
  assert.deepEqual((await openOutbox({ device })).queued(), []);
});

test('retries with the same idempotency key when the response is lost', async () => {
  const box = await openOutbox();
  box.server.answers['/a/arrive'] = lost;
  await box.enqueue(step('a', 'arrive'));

  box.server.answers = {};
  await box.enqueue(step('a', 'finish'));

  const [first, retry, next] = box.server.sent.map(({ key }) => key);
  assert.deepEqual(box.paths(), ['/a/arrive', '/a/arrive', '/a/finish']);
  assert.equal(retry, first);
  assert.notEqual(next, first);
});

test('queues a double tap once', async () => {
  const box = await openOutbox();

  await Promise.all([box.enqueue(step('a', 'arrive')), box.enqueue(step('a', 'arrive'))]);

  assert.deepEqual(box.paths(), ['/a/arrive']);
});

test("keeps another user's actions until that user logs in", async () => {
  const device = newDevice();
  await queueOffline(await openOutbox({ device }), step('a', 'arrive'));

  const other = await openOutbox({ device, user: 'li' });
  await other.flushOutbox();

  assert.deepEqual(other.paths(), []);
  assert.deepEqual((await openOutbox({ device })).queued(), ['arrive']);
});

test('a refused action blocks the later ones of its target until it is redone', async () => {
  const box = await openOutbox();
  box.server.answers['/a/pick-up'] = refusal(422, 'wrong_code');
  await queueOffline(box, step('a', 'pick-up'), step('a', 'finish'), step('b', 'arrive'));

  await box.flushOutbox();
  assert.deepEqual(box.paths(), ['/a/pick-up', '/b/arrive']);
  assert.deepEqual(box.queued(), ['pick-up wrong_code', 'finish']);

  box.server.answers = {};
  await box.enqueue(step('a', 'pick-up'));
  assert.deepEqual(box.paths().slice(2), ['/a/pick-up', '/a/finish']);
  assert.notEqual(box.server.sent[2].key, box.server.sent[0].key);
});

test('a refused action blocks every target if the app asks for that', async () => {
  const box = await openOutbox();
  box.outbox.blocksAll = true;
  box.server.answers['/a/finish'] = refusal(409, 'wrong_state');

  await box.enqueue(step('a', 'finish'));
  await box.enqueue(step('b', 'arrive'));

  assert.deepEqual(box.paths(), ['/a/finish']);
});

test('another action on the target discards the blocked ones', async () => {
  const box = await openOutbox();
  box.server.answers['/a/pick-up'] = refusal(422, 'wrong_code');
  await queueOffline(box, step('a', 'pick-up'), step('a', 'finish'));
  await box.flushOutbox();

  await box.enqueue(step('a', 'withdraw'));

  assert.deepEqual(box.paths(), ['/a/pick-up', '/a/withdraw']);
  assert.deepEqual(box.queued(), []);
});

test('keeps an action when the login is lost', async () => {
  const box = await openOutbox();
  box.server.answers['/a/arrive'] = refusal(401, 'unauthenticated');

  await box.enqueue(step('a', 'arrive'));

  assert.deepEqual(box.queued(), ['arrive']);
});

test('waits as long as Retry-After says', async () => {
  const box = await openOutbox();
  box.server.answers['/a/arrive'] = () => new Response('', { status: 503, headers: { 'Retry-After': '600' } });

  await box.enqueue(step('a', 'arrive'));
  await box.flushOutbox();

  assert.deepEqual(box.paths(), ['/a/arrive']);
  assert.deepEqual(box.queued(), ['arrive']);
});

test('holds an action back while it can be undone, and undoes the later ones with it', async () => {
  const box = await openOutbox();
  await box.enqueue(step('a', 'arrive'), 600_000);
  await box.enqueue(step('a', 'finish'));
  assert.deepEqual(box.queued(), ['arrive', 'finish']);

  await box.undoAction('a', 'arrive');
  await box.flushOutbox();

  assert.deepEqual([box.queued(), box.paths()], [[], []]);
});

test("sends the time of the tap by the server's clock", async context => {
  let deviceTime = Date.parse('2026-11-23T10:00:00Z');
  context.mock.method(Date, 'now', () => deviceTime);
  const box = await openOutbox({ serverAheadMs: 300_000 });
  await box.enqueue(step('a', 'arrive', { isTimed: true }), 5000);

  deviceTime += 1_200_000;
  await box.flushOutbox();

  assert.deepEqual(box.server.sent[0].body, { happenedAt: '2026-11-23T10:05:00.000Z' });
});

test('uploads a photo once, although its action is retried', async () => {
  const box = await openOutbox();
  box.server.answers = { '/a/photos': () => Response.json({ photoId: 'p1' }), '/a/fail': lost };
  await box.enqueue(step('a', 'fail', { photo: new Blob(['image']), photoPath: '/a/photos' }));

  box.server.answers = {};
  await box.flushOutbox();

  assert.deepEqual(box.paths(), ['/a/photos', '/a/fail', '/a/fail']);
  assert.deepEqual(box.server.sent.at(-1).body, { photoId: 'p1' });
});
