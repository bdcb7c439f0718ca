import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KYOTO, PORTO, visit } from './visit.js';

const GERMAN = { numberLocale: 'de-DE' };

async function moneyIn(city, language) {
  const load = visit({ city, language });
  const { toMinor, toMajor } = await load('shared/amounts.js');
  const { formatMoney } = await load('shared/i18n.js');
  return {
    toMajor,
    write: (amount, currency) => formatMoney({ amount, currency }),
    read: (...texts) => texts.map(text => toMinor(text) ?? '?').join(' '),
  };
}

test('writes and reads euros', async () => {
  const { write, read } = await moneyIn(PORTO);

  assert.equal(write(123_450, 'EUR'), '€1,234.50');
  assert.equal(
    read('1,50', '1.5', ' 12 ', ',5', '0.29', '1.234,50', '1,234.50', '1 234', '１２．５'),
    '150 150 1200 50 29 123450 123450 123400 1250',
  );
  assert.equal(read('', '.', '1.500', '-1', '1e3', '1,2,3', '1.234.50', 'abc', '9'.repeat(20)), '? ? ? ? ? ? ? ? ?');
});

test('writes and reads currencies with other minor units', async () => {
  const yen = await moneyIn(KYOTO);
  assert.equal(yen.write(1200, 'JPY'), '¥1,200');
  assert.equal(yen.read('500', '1,500', '500.00', '1.5'), '500 1500 500 ?');

  // Browsers write forints without decimals; ISO 4217, and so the API, counts hundredths.
  const forint = await moneyIn({ currency: 'HUF', currencyDigits: 2, languages: ['en'] });
  assert.match(forint.write(50_000, 'HUF'), /500\.00$/);

  const dinar = await moneyIn({ currency: 'KWD', currencyDigits: 3 });
  assert.equal(dinar.read('1.250'), '1250');
});

test('writes yuan without the facts of a city', async () => {
  for (const language of ['zh-CN', 'en']) assert.equal((await moneyIn({}, language)).write(1200, 'CNY'), '¥12.00');
});

test("fills a field with the reader's decimal mark", async () => {
  assert.equal((await moneyIn({ ...PORTO, ...GERMAN })).toMajor(239), '2,39');
  assert.equal((await moneyIn(PORTO, 'pt')).toMajor(123_450), '1234,50');
  assert.equal((await moneyIn(PORTO, 'en')).toMajor(239), '2.39');
});

test('reads back every amount that it puts into a field', async () => {
  const dinar = { currency: 'KWD', currencyDigits: 3 };
  for (const city of [PORTO, KYOTO, dinar, { ...PORTO, ...GERMAN }, { ...dinar, ...GERMAN }]) {
    const { read, toMajor } = await moneyIn(city);
    for (let amount = 0; amount < 1e12; amount = Math.ceil(amount * 1.07) + 1)
      assert.equal(read(toMajor(amount)), String(amount));
  }
});

test("converts a form's amounts, and names the field that is wrong", async () => {
  const { convertFormValues } = await visit({ city: PORTO })('shared/form-values.js');
  const convert = fee => convertFormValues([{ name: 'fee', label: 'Fee', kind: 'money', min: 50, max: 2500 }], { fee });

  assert.deepEqual(await convert('0,50'), { fee: '50' });
  assert.deepEqual(await convert('25'), { fee: '2500' });
  assert.deepEqual(await convert(''), { fee: '' });
  await assert.rejects(convert('0.49'), /Fee: At least €0\.50/);
  await assert.rejects(convert('25.01'), /Fee: At most €25\.00/);
  await assert.rejects(convert('cheap'), /Fee: Enter an amount such as 12\.00/);
});
