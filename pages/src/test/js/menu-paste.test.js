import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readMenu } from '../../../www/store/menu/paste.js';

const WEEK = ['11', '12', '13', '14', '15', '16', '17'].map(day => `2027-01-${day}`);

const read = text =>
  readMenu(text.replaceAll('|', '\t'), WEEK).parts.map(
    ({ day, meal, text }) => `${day?.slice(8) ?? '?'} ${meal ?? '-'} ${text}`,
  );

test('splits weekdays across at the headings of meals', () => {
  const menu =
    '食堂菜单||\r\n早餐||\r\n类别| 星期一|星期二\r\n粥|白粥|南瓜粥\r\n午餐||\r\n类别|星期一|星期二\r\n荤|排骨|牛肉\r\n|带鱼|\r\n汤|蛋汤|"紫菜汤\n（少盐）"';
  const parts = [
    '11 breakfast 粥：白粥',
    '12 breakfast 粥：南瓜粥',
    '11 lunch 荤：排骨、带鱼\n汤：蛋汤',
    '12 lunch 荤：牛肉\n汤：紫菜汤\n（少盐）',
  ];

  assert.deepEqual(read(menu), parts);
  assert.deepEqual(read(menu.replaceAll('|', ',')), parts);
});

test('reads merged cells, and dates above their weekdays', () => {
  assert.deepEqual(
    read('||1月12日|1月13日\n||周二|周三\n午 餐|荤|鱼|鸡\n|素|青菜|豆腐\n晚餐（17:00-18:00）|面|拌面|'),
    ['12 lunch 荤：鱼\n素：青菜', '12 dinner 面：拌面', '13 lunch 荤：鸡\n素：豆腐'],
  );
});

test('reads days down, with meals across, in a column or between them', () => {
  const parts = ['11 lunch Fish', '11 dinner Soup', '12 lunch Rice', '12 dinner Pie'];

  assert.deepEqual(read('|Lunch|Dinner\nMon 11 Jan|Fish|Soup\nTuesday, January 12|Rice|Pie'), parts);
  assert.deepEqual(read('11/01/2027|Lunch|Fish\n11/01/2027|Dinner|Soup\n2027-01-12|Lunch|Rice\n|Dinner|Pie'), parts);
  assert.deepEqual(
    read('Almoço|\nSegunda-feira|Fish\nTerça|Rice\nJantar|\n2.ª feira|Soup\n3ª|Pie').sort(),
    [...parts].sort(),
  );
});

test('reads lines as people type them', () => {
  assert.deepEqual(read('本周菜单\n周一：红烧肉、青菜\n紫菜汤\n1月12日 周二 午餐：带鱼\n晚餐 面条'), [
    '11 - 红烧肉、青菜\n紫菜汤',
    '12 lunch 带鱼',
    '12 dinner 面条',
  ]);
  assert.deepEqual(read('Monday: fish, rice\nTuesday: pie, peas'), ['11 - fish, rice', '12 - pie, peas']);
});

test('uses only the dates of the chosen week, and says if there are none', () => {
  assert.deepEqual(read('Mon 1/4|Mon 1/11\nFish|Rice'), ['? - Fish', '11 - Rice']);
  assert.equal(readMenu('Mon 1/4\tTue 1/5\nFish\tRice', WEEK).hasOtherDates, true);
});

test('leaves several weeks, numbered days and prices for the clerk to place', () => {
  assert.deepEqual(read('Mon|Tue\nA|B\nMon|Tue\nC|D'), ['? - A', '? - B', '? - C', '? - D']);
  assert.deepEqual(read('1,1,Pasta\n1,2,Rice'), ['? - 1\n1\nPasta', '? - 1\n2\nRice']);
  assert.deepEqual(read('Fish|Sunday roast\n3.5|4.5'), ['? - Fish\nSunday roast', '? - 3.5\n4.5']);
  assert.deepEqual(read(' \n'), []);
});

test('loses no dish beside a date column, a remark or an unknown heading', () => {
  assert.deepEqual(read('菜谱||\n日期|星期|大荤\n1月11日|周一|红烧肉\n1月12日|周二|鱼\n备注||'), [
    '11 - 大荤：红烧肉',
    '12 - 大荤：鱼',
  ]);
  assert.deepEqual(read('周一|鱼\n周三(腊八)|粥\n周六、周日|面'), ['11 - 鱼', '13 - 粥', '? - 面']);
  assert.deepEqual(read('周一|周二\n午餐|鱼|鸡'), ['11 lunch 鱼', '12 lunch 鸡']);
  assert.deepEqual(read('Mon|Tue\n4|5\nA|B\n11|12\nC|D'), ['? - A', '? - B', '? - C', '? - D']);
});

test('tells a meal from a dish whose name begins alike', () => {
  assert.deepEqual(read('周一：午餐肉炒饭\n周二：午餐：鱼；晚餐：粥'), [
    '11 - 午餐肉炒饭',
    '12 lunch 鱼',
    '12 dinner 粥',
  ]);
  assert.deepEqual(read('Monday\nDinner roll\nTuesday\nTea cake'), ['11 - Dinner roll', '12 - Tea cake']);
});

test('guesses no day from a weekday in the middle of its rows', () => {
  const days = menu => read(menu).map(part => part.split(' ')[0]);

  assert.deepEqual(days('星期|菜\n|鱼\n周一|肉\n|汤\n|鸡\n周二|虾\n|粥'), Array(7).fill('?'));
  assert.deepEqual(days('|菜\n周一|鱼\n|肉\n周二|鸡\n|虾'), ['11', '12']);
});

test('puts no line on the day above it', () => {
  assert.deepEqual(read('周一（鱼、菜）\n周二红烧肉\n周三、周四：鸡\n周五，虾\n周六周日休息'), [
    '11 - （鱼、菜）',
    '12 - 红烧肉',
    '? - 鸡',
    '15 - 虾',
    '? - 周六周日休息',
  ]);
  assert.deepEqual(read('Monday: fish\nTuesday, pie\nWed & Thu: soup'), ['11 - fish', '12 - pie', '? - soup']);
  assert.deepEqual(read('周一 午餐：肉 晚餐：粥\n周二 午餐：鱼'), ['11 lunch 肉', '11 dinner 粥', '12 lunch 鱼']);
});

test('leaves a remark, and a cell that may span all days, for the clerk to place', () => {
  assert.deepEqual(read('|周一|周二|周三|周四\n荤|鱼|鸡|虾|肉\n汤|蛋汤|||\n备注：鱼有刺请慢用||||').slice(4), [
    '? - 蛋汤',
    '? - 备注：鱼有刺请慢用',
  ]);
  assert.deepEqual(read('星期|菜\n周一|鱼\n周二|鸡\n每日例汤免费|').slice(2), ['? - 每日例汤免费']);
});
