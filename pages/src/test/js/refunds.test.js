import assert from 'node:assert/strict';
import { test } from 'node:test';
import { visit } from './visit.js';

test("a refund tells a voucher's sponsor from the order's platform", async () => {
  const { shareLabel } = await visit()('shared/refund/parties.js');
  const label = (party, amount, options = {}) => shareLabel({ party, amount: { amount, currency: 'CNY' } }, options);

  assert.equal(label('platform:bank', -200), 'Sponsor');
  assert.equal(label('platform:bank', -200, { partyName: () => 'Lake Bank' }), 'Lake Bank (Sponsor)');
  assert.equal(label('platform:app', -200, { platformId: 'app' }), 'Platform');
  assert.equal(label('platform:app', 200), 'Platform');
  assert.equal(label('city', -200), 'City');
});
