/// The picture that an item's name and category suggest.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as chinese from '../../../www/shared/goods-kinds/chinese.js';
import * as english from '../../../www/shared/goods-kinds/english.js';
import { guesser } from '../../../www/shared/goods-kinds/match.js';
import * as portuguese from '../../../www/shared/goods-kinds/portuguese.js';

const read = path => readFileSync(new URL(`../../../www/shared/${path}`, import.meta.url), 'utf8');

/** @param {Record<string, string>} expected shapes by `name` or `name @ category`; an empty shape is the bag */
function assertShapes(vocabularies, expected, categoryWords = {}) {
  const guess = guesser(vocabularies, categoryWords);
  const shapeOf = text => {
    const [name, category] = text.split('@').map(part => part.trim());
    return guess({ name, category }).split('/')[0];
  };
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map(text => [text, shapeOf(text)])), expected);
}

test('the last noun of a Chinese name decides, but not a flavour, a brand or a gift', () => {
  assertShapes([chinese], {
    牛奶饼干: 'biscuit',
    饼干牛奶250ml: 'carton',
    牛奶糖: 'candy',
    薯片牛奶味: 'bag',
    '香皂 柠檬': 'soap',
    金龙鱼: '',
    '牙膏（送牙刷）': 'tube',
    山东苹果5斤: 'fruit',
    苹果脆脆乐: '',
    面包机: '',
    '小布丁 @ 雪糕': 'ice',
    玩具水壶: 'toys',
  });
});

test('a row of search terms is the kind that it repeats', () => {
  assertShapes([chinese], {
    加厚挂钩免打孔强力粘钩厨房门后挂钩可挂毛巾: 'hook',
    量杯带刻度家用食品级耐高温烘焙蛋糕奶茶: 'mug',
  });
});

test('the last noun of an English name decides', () => {
  assertShapes([english], {
    'Chocolate Milk 1 l': 'carton',
    'Milk Chocolate': 'chocolate',
    'Orange Juice with Mango': 'bottle',
    'Strawberries 250g': 'berry',
    'Cherry Tomatoes, loose': 'tomato',
    'Chocolate chip cookies': 'biscuit',
    'Coffee maker': '',
    'Apple AirTag': '',
    'Salmon for cats': 'paw',
  });
});

test('the first noun of a Portuguese name decides, and English names still count', () => {
  assertShapes([portuguese, english], {
    'Bolachas de Chocolate': 'biscuit',
    'CHOCOLATE DE LEITE 100G': 'chocolate',
    'Pão de Ló': 'cake',
    'Mimosa Leite Meio-Gordo': 'carton',
    'Pasta de dentes': 'tube',
    'Máquina de café': '',
    'Maçãs Gala': 'fruit',
    'Peanut butter': 'jar',
  });
});

test('a category helps only if it names one kind of goods', () => {
  assertShapes([chinese], {
    '好运来 @ 食品 > 饮料': 'bottle',
    '好运来 @ 日用百货': '',
    '水蜜桃 @ 饮料': 'bottle',
    '香蕉 @ 水果': 'banana',
    '鸡肉饼干 @ 宠物': 'paw',
  });
  assertShapes([english], { 'Eggs @ Dairy': 'eggs', 'Catch of the day @ Meat and fish': '' });
});

test('a broad or mixed category has a picture of its own', () => {
  assertShapes([chinese], { '@ 日用百货': 'tissue', '@ 其他': '' });
  assertShapes([english], { '@ Meat and fish': 'meat' });
});

test('a language file adds words for categories', () => {
  assertShapes([english], { '@ Molkereiprodukte': 'carton', 'Quark @ Molkerei': 'carton' }, { carton: ['molkerei'] });
});

test('the sizes of one product have the same colour', () => {
  const guess = guesser([chinese]);
  assert.equal(guess({ name: '晨篱洗衣液' }), guess({ name: '晨篱洗衣液 2kg' }));
});

test('every picture of a vocabulary has one drawing and a known colour, and every drawing is used', () => {
  const symbols = file => [...read(file).matchAll(/<symbol id="(\w+)"/g)].map(match => match[1]);
  const more = symbols('goods-kinds/drawings.svg');
  const all = [...symbols('goods.svg'), ...more];
  const pictures = [chinese, english, portuguese]
    .flatMap(({ food, nonFood }) => Object.keys({ ...food, ...nonFood }))
    .filter(picture => picture !== 'none')
    .map(picture => picture.split('/'));

  for (const [shape, colour = 'pine'] of pictures) {
    assert.equal(all.filter(symbol => symbol === shape).length, 1, shape);
    assert.ok(read('look.css').includes(`.c-${colour} {`), colour);
  }
  assert.deepEqual(
    more.filter(symbol => !pictures.some(([shape]) => shape === symbol)),
    ['blank'],
  );
});

test('no word has two meanings in one language', () => {
  for (const { food, nonFood } of [chinese, english, portuguese]) {
    const words = [...Object.values(food), ...Object.values(nonFood)].join(' ').match(/[^\s~?!#=]+/g);
    assert.deepEqual(
      words.filter((word, at) => words.indexOf(word) !== at),
      [],
    );
  }
});
