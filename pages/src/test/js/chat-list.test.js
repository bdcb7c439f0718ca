import assert from 'node:assert/strict';
import { test } from 'node:test';
import { entriesOf, suggestedName } from '../../../www/shared/organising/chat-list.js';

test('finds the numbered entries below the heading', () => {
  const list =
    '#接龙\n周六取货\n例 1-101 张 鸡蛋1盒\n\n1. 12-606 林 鸡蛋2盒\r\n２、３－１０１ 王\n还要大米\n3.8-103 刘\n4 5-204 赵\n⑤ 孙叔\n6. ';

  assert.deepEqual(entriesOf(list), ['12-606 林 鸡蛋2盒', '3-101 王 还要大米', '8-103 刘', '5-204 赵', '孙叔']);
});

test('takes each line of a list without numbers', () => {
  assert.deepEqual(entriesOf('12-606 Lin\n\n7 Mill Road, Ann'), ['12-606 Lin', '7 Mill Road, Ann']);
});

test('suggests what comes before the goods as the name', () => {
  const items = ['农家土鸡蛋 30 枚', '赣南脐橙', 'Navel oranges', 'Farm eggs'];
  const names = {
    '12-606 林阿姨 鸡蛋2盒': '12-606 林阿姨',
    '12-606林阿姨鸡蛋2盒': '12-606林阿姨',
    '12-606 林 橙子2箱 鸡蛋1': '12-606 林',
    '王 3-101,两箱橙子': '王 3-101',
    '3-101 王 2 鸡蛋': '3-101 王',
    'Max, flat 12: 2 x eggs': 'Max, flat 12',
    'Ann 4B 2 oranges': 'Ann 4B',
    '8号楼 103 刘姐': '8号楼 103 刘姐',
    '张老师 3栋135 橙子1': '张老师 3栋135',
    '李四包子铺 鸡蛋1': '李四包子铺',
    '周 13812345678 6-202 鸡蛋1': '周 6-202',
  };

  for (const [entry, name] of Object.entries(names)) assert.equal(suggestedName(entry, items), name, entry);
});

test('takes neither a price list nor a weight for an entry', () => {
  assert.deepEqual(entriesOf('1. 鸡蛋 32元\n2. 橙子 ¥9.9\n1. 林 鸡蛋1\n2.5斤橙子\n2. 王 鸡蛋2'), [
    '林 鸡蛋1 2.5斤橙子',
    '王 鸡蛋2',
  ]);
});
