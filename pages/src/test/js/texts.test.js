import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withOwnTexts } from '../../../www/shared/own-texts.js';
import { csvLine } from '../../../www/shared/csv.js';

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
