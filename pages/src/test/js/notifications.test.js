import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';

const ORIGIN = 'https://yike.example.org';
const WORKER = readFileSync(new URL('../../../www/shared/notifications/worker.js', import.meta.url), 'utf8');

/** Runs the worker's script with a push message and then a tap, and returns what it asked the browser to do. */
async function pushAndTap(path, openPath) {
  const [did, waits, listeners] = [[], [], {}];
  const short = url => url.replace(ORIGIN, '');
  let shown;
  const open = {
    url: ORIGIN + openPath,
    focus: async () => did.push(`focus ${openPath}`),
    navigate: async next => did.push(`navigate ${short(next)}`),
  };
  runInNewContext(WORKER, {
    URL,
    addEventListener: (type, listener) => (listeners[type] = listener),
    registration: {
      scope: `${ORIGIN}/${path.split('/')[1]}/`,
      showNotification(title, options) {
        shown = options;
        did.push(`show ${title}: ${options.body}`);
      },
    },
    clients: { matchAll: async () => [open], openWindow: async url => did.push(`open ${short(url)}`) },
  });
  const waitUntil = promise => waits.push(promise);
  listeners.push({ data: { json: () => ({ title: 'Title', body: 'Body', path, tag: '1' }) }, waitUntil });
  listeners.notificationclick({ notification: { data: shown.data, close() {} }, waitUntil });
  await Promise.all(waits);
  return did.join(', ');
}

test('a tap opens the page of the notification without reloading an open one', async () => {
  assert.equal(
    await pushAndTap('/store/?store=1#/', '/store/#/stock'),
    'show Title: Body, focus /store/#/stock, navigate /store/#/',
  );
  assert.equal(await pushAndTap('/store/?store=1#/', '/store/?store=2'), 'show Title: Body, open /store/?store=1#/');
  assert.equal(
    await pushAndTap('/resident/order/?id=1', '/resident/order/'),
    'show Title: Body, open /resident/order/?id=1',
  );
});
