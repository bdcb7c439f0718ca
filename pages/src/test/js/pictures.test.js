/// Every illustration that the pages or the demo can name has a drawing.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const read = path => readFileSync(new URL(path, import.meta.url), 'utf8');
const DEMO = '../../../../demo/src/main/resources/io/yike/demo/city/';
const shapes = /goods\\\/\(([\w|]+)\)/.exec(read('../../../www/shared/goods.js'))[1].split('|');

test('every shape has a drawing', () => {
  const sprite = read('../../../www/shared/goods.svg');
  assert.deepEqual(
    shapes.filter(shape => !sprite.includes(`<symbol id="${shape}"`)),
    [],
  );
});

test('the guessed pictures and those of the demo are known shapes', () => {
  const files = ['../../../www/shared/resource-picture.js', `${DEMO}district/catalogue.tsv`, `${DEMO}amenities.tsv`];
  const named = files.flatMap(file => [...read(file).matchAll(/['\t]([a-z]+)\/[a-z]+['\t]/g)].map(match => match[1]));
  const shops = read('../../../../demo/src/main/java/io/yike/demo/city/load/IndependentShops.java');
  named.push(...[...shops.matchAll(/,([a-z]+)\/[a-z]+,/g)].map(match => match[1]));
  assert.ok(named.length > 200);
  assert.deepEqual(
    named.filter(shape => !shapes.includes(shape)),
    [],
  );
});
