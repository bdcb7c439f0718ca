import assert from 'node:assert/strict';
import { test } from 'node:test';
import { visit } from './visit.js';

/** Opens a page whose API answers with `server.status`. `pass` moves the clock, and runs each interval once. */
function openPage(context) {
  const server = { status: 503 };
  const intervals = [];
  let time = 0;
  context.mock.method(globalThis.performance, 'now', () => time);
  const load = visit({
    fetch: async () => Response.json({}, { status: server.status, headers: { 'Retry-After': '2' } }),
  });
  Object.defineProperty(globalThis, 'setInterval', { value: run => intervals.push(run), configurable: true });
  function pass(ms) {
    time += ms;
    for (const run of intervals) run();
  }
  return { server, load, pass };
}

test('polled data is retried early after a quick failure, but not after a timeout', async context => {
  const { load, pass } = openPage(context);
  const { UnavailableError, sleep } = await load('shared/api.js');
  const { polled, startPolling } = await load('shared/polling.js');
  let attempts = 0;
  const source = polled(async () => {
    if (++attempts === 2) pass(8000);
    throw new UnavailableError(1000);
  }, 300);
  startPolling();

  for (let round = 0; round < 3; round++) {
    source();
    await sleep(0);
    pass(4000);
  }

  assert.equal(attempts, 2);
});

test('the connection is lost while a retried read gets 503', async context => {
  const { server, load, pass } = openPage(context);
  const { requestJson } = await load('shared/api.js');
  const { connection, hasRecentAnswer } = await load('shared/connection.js');
  async function isUpAfter(ms, status, path = '/v1/bookings') {
    pass(ms);
    server.status = status;
    await requestJson('GET', path).catch(() => {});
    return connection.isUp;
  }

  assert.equal(await isUpAfter(0, 503), true);
  for (let poll = 0; poll < 12; poll++) assert.equal(await isUpAfter(5000, 503), false);
  assert.equal(connection.isBusy, true);
  assert.equal(hasRecentAnswer(), false);
  assert.equal(await isUpAfter(0, 200, '/v1/orders'), false);
  assert.equal(hasRecentAnswer(), true);
  assert.equal(await isUpAfter(5000, 200), true);

  // Neither a rate limit nor a rare background check means an outage.
  for (let poll = 0; poll < 2; poll++) assert.equal(await isUpAfter(2000, 429), true);
  for (let poll = 0; poll < 2; poll++) assert.equal(await isUpAfter(10_000, 503), true);

  // The page has stopped reading that path.
  assert.equal(await isUpAfter(2000, 503), false);
  pass(9000);
  assert.equal(connection.isUp, true);
});

test('a busy server is not called a lost connection', async context => {
  const { load } = openPage(context);
  const { UnavailableError, requestJson } = await load('shared/api.js');
  const { commonTexts, errorMessage } = await load('shared/i18n.js');

  assert.equal(await requestJson('POST', '/v1/quotes').catch(errorMessage), commonTexts.busy);
  assert.equal(errorMessage(new UnavailableError()), commonTexts.problems.unavailable);
});
