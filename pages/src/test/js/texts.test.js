import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withOwnTexts } from '../../../www/shared/own-texts.js';
import { keysFor, pageOf } from '../../../www/city/setup/site/audiences.js';
import { visit } from './visit.js';

const { csvLine } = await visit()('shared/csv.js');

test("an operator's texts replace list items, and have plural forms", () => {
  const own = { 'a.1': 'dwa', n: '{0} rzeczy', 'n@0-few': '{0} sztuki', 'n@0-2': 'para' };

  const texts = withOwnTexts({ a: ['one', 'two'], n: () => 'items' }, own, 'pl');

  assert.equal([...texts.a, ...[2, 3, 5].map(count => texts.n(count))].join(), 'one,dwa,para,3 sztuki,5 rzeczy');
});

test('a spreadsheet cell is quoted only if it has to be', () => {
  assert.equal(csvLine(['a,b', 'say "hi"', 'two\nlines', null, 0]), '"a,b","say ""hi""","two\nlines",,0\r\n');
  assert.equal(csvLine(['1,50', 'a;b'], ';'), '1,50;"a;b"\r\n');
});

test('a spreadsheet cell is never a formula, but may be a negative number', () => {
  assert.equal(csvLine(['=1+1', '@name', 'a;=1+1', '-12.50']), "'=1+1,'@name,a;'=1+1,-12.50\r\n");
});

test('numbers and files follow the country while its language has no texts, and dates stay English', async () => {
  const city = { country: 'DE', currency: 'EUR', languages: ['de', 'en'], untranslatedLanguages: ['de'] };
  const load = visit({ city: { ...city, numberLocale: 'de-DE' }, language: 'en' });
  const { formatMoney, formatDay } = await load('shared/i18n.js');
  const { toCsv } = await load('shared/csv.js');

  assert.equal(formatMoney({ amount: 123_429, currency: 'EUR' }), '1.234,29\u00a0€');
  assert.equal((await load('crew/en.js')).default.aboard(2900), '2.900 kg on board');
  assert.equal(formatDay('2027-01-16'), 'Sat 16 Jan');
  assert.equal(toCsv([['a, b', 52.58, '12.50', 'v1.2']]), '\uFEFFa, b;52,58;12,50;v1.2\r\n');
});

test("a language file has one audience's texts, the most read first, each with its page", () => {
  const checkout = 'web/resident/shop/checkout.pay';
  const sofa = 'web/city/recycling.starterItems.sofa';
  const keys = ['web/shared/problems.gone', 'web/store.open', 'web/city.open', checkout, sofa, 'web/shared/texts.save'];

  assert.deepEqual(keysFor(keys, 'residents'), ['web/shared/texts.save', checkout, 'web/shared/problems.gone']);
  assert.deepEqual(keysFor(keys, 'words'), [sofa]);
  assert.equal(keysFor(keys, '').length, keys.length);
  assert.equal(pageOf(checkout, ['', '/resident', '/resident/shop']), '/resident/shop/ (checkout)');
  assert.equal(pageOf('web.join', ['']), '/');
});

test('a crew reads a translated address in one language, and any other address whole', async () => {
  const { inOneLanguage } = await visit()('shared/stop-report/address.js');

  assert.equal(
    inOneLanguage('松荫花园 1 号楼 301 室 · Room 301, Building 1, Songyin'),
    'Room 301, Building 1, Songyin',
  );
  for (const address of [
    '樟树路 36 号 · Building B, flat 201',
    '樟树路 · ring at the back door',
    'Rua Nova 3 · Porta das traseiras 3',
  ])
    assert.equal(inOneLanguage(address), address);
});

test('separates Chinese from the Latin letters and digits of a name', async () => {
  const { spaced } = await visit()('shared/spaced.js');

  assert.equal(spaced`${'吐司 400 g'}已下架`, '吐司 400 g 已下架');
  assert.equal(spaced`删除${'Ana'}的记录`, '删除 Ana 的记录');
  assert.equal(spaced`${'电钻'}等 ${3} 类`, '电钻等 3 类');
});
