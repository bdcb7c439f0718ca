/// A store's picture. Stores have no photo, so it follows the trade in the store's name, or else is a shopfront.
import { illustration } from '../../../shared/goods.js';

/** @type {[RegExp, string, string][]} */
const TRADES = [
  [/面包|烘焙|糕点|bakery|padaria|pastelaria/i, 'croissant', 'orange'],
  [/菜店|菜场|生鲜|greengrocer/i, 'greens', 'leaf'],
  [/水果|\bfruit|frutaria/i, 'fruit', 'orange'],
  [/肉[店铺]|butcher|\btalho/i, 'meat', 'rose'],
  [/药[店房]|pharmacy|farmácia/i, 'medicine', 'navy'],
  [/食堂|canteen|cantina/i, 'lunch', 'red'],
];
const COLOURS = ['pine', 'red', 'sky', 'gold', 'plum'];

/** @param {import('../../../types.js').Seller} seller */
export function storePicture({ name, secondName = '', storeId, unattended }) {
  if (unattended) return illustration('locker', 'sky');
  const ownColour = COLOURS[storeId.charCodeAt(storeId.length - 1) % COLOURS.length];
  const [, shape = 'shopfront', colour = ownColour ?? 'pine'] =
    TRADES.find(([words]) => words.test(`${name} ${secondName}`)) ?? [];
  return illustration(shape, colour);
}
