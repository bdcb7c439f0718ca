import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BALTIMORE, PORTO, visit } from './visit.js';

const HOUR = 3_600_000;
const i18n = (city, language) => visit({ city, language })('shared/i18n.js');

test('writes times as the country does', async () => {
  const written = async city => {
    const { formatClock, formatTime, localTime } = await i18n(city);
    const at = '2026-12-24T20:39:00Z';
    return [formatTime(at), localTime(at), ...['00:05', '12:00', '24:00'].map(formatClock)].join('|').normalize('NFKC');
  };

  assert.equal(await written(BALTIMORE), '3:39 PM|15:39|12:05 AM|12:00 PM|12:00 AM');
  assert.equal(await written({ country: 'GB', timeZone: 'Europe/London' }), '20:39|20:39|00:05|12:00|24:00');
  assert.equal(await written(PORTO), '20:39|20:39|00:05|12:00|24:00');
});

test('writes dates as the language does', async () => {
  const written = async (city, language) => {
    const { formatDate, formatDay, formatLongDay } = await i18n(city, language);
    return [formatDay, formatDate, formatLongDay].map(format => format('2027-01-17')).join('|');
  };

  assert.equal(await written({}, 'en'), 'Sun 17 Jan|17 Jan|17 January 2027');
  assert.equal(await written({}, 'zh-CN'), '1 月 17 日 周日|1 月 17 日|2027 年 1 月 17 日');
  assert.equal(await written(BALTIMORE, 'en'), 'Sun, Jan 17|Jan 17|January 17, 2027');
});

test("uses a place's time zone before the city's", async () => {
  const { localDate, localTime, setTimeZone } = await i18n(PORTO);
  const at = '2026-12-31T23:30:00Z';
  assert.deepEqual([localDate(at), localTime(at)], ['2026-12-31', '23:30']);

  setTimeZone('Asia/Kathmandu');

  assert.deepEqual([localDate(at), localTime(at)], ['2027-01-01', '05:15']);
});

test('finds the start of the days on which the clocks change', async () => {
  const { addDays, startOfDay } = await i18n(BALTIMORE);
  const hoursOf = day => (startOfDay(addDays(day, 1)) - startOfDay(day)) / HOUR;

  assert.equal(startOfDay('2027-03-14'), Date.parse('2027-03-14T05:00:00Z'));
  assert.deepEqual(['2027-03-13', '2027-03-14', '2027-11-07'].map(hoursOf), [24, 23, 25]);
});

test('adds days across the end of a year and a leap day', async () => {
  const { addDays } = await i18n(PORTO);

  assert.equal(addDays('2026-12-31', 1), '2027-01-01');
  assert.equal(addDays('2028-03-01', -1), '2028-02-29');
});

test('a special price ends when the store next closes for the day', async () => {
  const { nextClosing } = await visit({ city: PORTO })('store/special/closing.js');
  const days = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];
  const closing = (at, ...openings) => {
    const weekly = days.flatMap(day => openings.map(([opens, closes]) => ({ day, opens, closes })));
    return new Date(nextClosing({ weekly }, Date.parse(`2027-01-${at}:00Z`))).toISOString().slice(8, 16);
  };

  assert.equal(closing('15T10:00', ['15:00', '20:00'], ['08:00', '13:00']), '15T20:00');
  assert.equal(closing('16T21:00', ['08:00', '20:00']), '18T20:00');
  assert.equal(closing('15T01:00', ['18:00', '02:00']), '15T02:00');
  assert.equal(closing('15T10:00', ['00:00', '24:00']), '16T00:00');
  assert.equal(closing('15T10:00'), '16T00:00');
});

test('counts an end at midnight to the day before it', async () => {
  const written = async language => {
    const load = visit({ city: { timeZone: 'Asia/Shanghai', languages: ['zh', 'en'] }, language });
    const { formatEnd } = await load('shared/end-time.js');
    const ends = ['2027-01-03T16:00:00Z', '2027-01-03T16:00:30Z', '2027-01-03T16:01:00Z'];
    return [...ends.map(end => formatEnd(end)), formatEnd(ends[0], () => '')].join('|');
  };

  assert.equal(await written('en'), 'midnight Sun 3 Jan|midnight Sun 3 Jan|Mon 4 Jan 00:01|midnight');
  assert.equal(await written('zh'), '1 月 3 日 周日 24:00|1 月 3 日 周日 24:00|1 月 4 日 周一 00:01|24:00');
});

test("shows a keeper an end at midnight as the day's own", async () => {
  const { relativeEnd, spanText } = await visit({ city: PORTO })('keeper/times.js');
  const end = '2026-01-05T00:00:00Z';

  assert.equal(relativeEnd(end, '2026-01-04'), 'midnight');
  assert.equal(spanText({ start: '2026-01-03T09:00:00Z', end }), 'Sat 3 Jan 09:00 – Sun 4 Jan midnight');
});
