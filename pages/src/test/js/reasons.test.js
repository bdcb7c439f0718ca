import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as yaml from 'js-yaml';
import { NOT_SHOWN, TABLES } from './reason-texts.js';
import { visit } from './visit.js';

const ROOT = new URL('../../../../', import.meta.url);
const REASON_NAME = /(Reason|Why|Cause|\.(reasons?|reasonCode|why|cause|refusal))$/;

const read = path => readFileSync(new URL(path, ROOT), 'utf8');
const filesIn = (folder, suffix) => readdirSync(new URL(folder, ROOT)).filter(name => name.endsWith(suffix));
const load = visit();

/** The codes by schema or field. An open list of codes is in its description. */
const codes = new Map();

function collect(name, schema) {
  if (schema.type === 'string' || schema.enum) {
    const listed = schema.enum ?? [...(schema.description ?? '').matchAll(/`([a-z_]+)`/g)].map(([, code]) => code);
    if ((REASON_NAME.test(name) || name in TABLES) && (schema.enum || listed.length > 1))
      codes.set(name, [...(codes.get(name) ?? []), ...listed]);
  }
  for (const [field, inner] of Object.entries({ ...schema.properties, ...schema.$defs }))
    collect(`${name}.${field}`, inner);
  for (const inner of [schema.items, schema.allOf, schema.oneOf].flat()) if (inner) collect(name, inner);
}

for (const file of filesIn('contracts/openapi/', '.yaml'))
  for (const [name, schema] of Object.entries(yaml.load(read(`contracts/openapi/${file}`)).components?.schemas ?? {}))
    collect(name, schema);
for (const file of filesIn('contracts/events/', '.schema.json'))
  collect(file.replace(/\.v\d+\..*/, ''), JSON.parse(read(`contracts/events/${file}`)));

/** Returns a test of whether the table has a text under a key, without the fallback to English. */
async function textsOf(table, language) {
  if (table.startsWith('message:')) {
    const messages = read(`webhook-service/src/main/resources/notifications/${language}.properties`);
    return key => messages.includes(`\n${table.slice('message:'.length)}.${key}.body=`);
  }
  const [folder, ...path] = table.split('.');
  const texts = path.reduce((outer, key) => outer?.[key], (await load(`${folder}/${language}.js`)).default);
  return key => Boolean(texts?.[key]);
}

test('reason-texts.js lists exactly the reason codes of the contracts', () => {
  assert.deepEqual([...Object.keys(TABLES), ...Object.keys(NOT_SHOWN)].sort(), [...codes.keys()].sort());
});

for (const language of filesIn('pages/www/shared/texts/', '.js').map(file => file.replace('.js', '')))
  test(`every reason code has a text in ${language}`, async () => {
    const missing = [];
    for (const [name, entries] of Object.entries(TABLES))
      for (const [table, ...rules] of entries.map(entry => entry.split(' '))) {
        const has = await textsOf(table, language);
        const keys = Object.fromEntries(rules.map(rule => rule.split('=')));
        for (const code of codes.get(name) ?? [])
          if (!rules.includes(`-${code}`) && !has(keys[code] ?? code)) missing.push(`${table}: ${code} of ${name}`);
      }

    assert.deepEqual(missing, []);
  });
