import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PORTO, visit } from './visit.js';

const inChina = () => visit({ city: { country: 'CN' } })('shared/duties.js');
const CODE = '91350100M000100Y43';

test('accepts a credit code only with its check character', async () => {
  const { duties } = await inChina();
  const wrong = ['', '91110108', '91350100M000100Y44', '91350100MO00100Y43', '19350100M000100Y43', '0'.repeat(18)];

  assert.deepEqual([CODE, '91110000802100433B', ...wrong].filter(duties.isRegistrationNumber), [
    CODE,
    '91110000802100433B',
  ]);
});

test('finds the approval number in the credit of a map', async () => {
  const { duties } = await inChina();

  for (const credit of ['天地图 GS(2024)0568号', 'GS京(2022)1061号', '京S（2023）004号'])
    assert.match(credit, duties.mapApproval);
  assert.doesNotMatch('© OpenStreetMap contributors (2026)', duties.mapApproval);
});

test('asks a Chinese store for a valid food licence with a picture', async () => {
  const { missingPapers } = await inChina();
  const seller = { legalName: '甲', registrationNumber: CODE, registrationPhotoId: 'p' };
  const lacks = food => missingPapers({ ...seller, licences: [{ licence: 'food', ...food }] }, '2027-01-02');

  assert.deepEqual(lacks({ photoId: 'p', validUntil: '2027-01-02' }), []);
  assert.deepEqual(lacks({ photoId: 'p', validUntil: '2027-01-01' }), ['foodLicence']);
  assert.deepEqual(lacks({}), ['foodPhoto']);
});

test('asks nothing in a country without a list', async () => {
  const { missingPapers } = await visit({ city: PORTO })('shared/duties.js');

  assert.deepEqual(missingPapers({}, '2027-01-02'), []);
});
