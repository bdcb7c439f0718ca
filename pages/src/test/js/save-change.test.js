/// An edit of an old copy keeps what was saved since.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { visit } from './visit.js';

const { merged } = await visit()('shared/save-change.js');

const deposit = { amount: 2000, currency: 'EUR' };
const rates = [{ days: ['saturday'] }];

test('a new rate keeps a deposit that was saved meanwhile', () => {
  assert.deepEqual(merged(undefined, { rates }, { deposit }), { rates, deposit });
  assert.deepEqual(merged({ deposit }, { deposit, rates }, {}), { rates, deposit: undefined });
});

test('two changes of one field or list are a conflict, unless they agree', () => {
  assert.throws(() => merged({ rates: [] }, { rates }, { rates: [{ group: 'members' }] }), { code: 'stale' });
  assert.throws(() => merged({ rates }, undefined, { rates, deposit }), { code: 'stale' });
  assert.deepEqual(merged({ rates: [] }, { rates }, { rates }), { rates });
});
