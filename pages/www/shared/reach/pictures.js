/// The pictures of the rulebook's categories of outlets.
import { illustration } from '../goods.js';

/** @type {Record<string, string>} the shape and colour by category */
const PICTURES = {
  convenience_store: 'shopfront red',
  supermarket: 'trolley leaf',
  vegetable_market: 'stall pine',
  fresh_food: 'greens leaf',
  breakfast: 'bun orange',
  laundry: 'washer sky',
  hairdresser: 'scissors plum',
  print_photo: 'printer navy',
  housekeeping: 'pump rose',
  repair: 'toolbox red',
  pharmacy: 'medicine navy',
  parcel_point: 'parcel sky',
  recycling_point: 'bin pine',
  car_wash: 'car sky',
  dark_store: 'warehouse navy',
  elderly_care: 'wheelchair pine',
  restaurant: 'lunch red',
  bakery: 'bread orange',
  bookshop: 'paper navy',
  tea_coffee: 'cup cocoa',
  doctor: 'medicine red',
  school: 'book gold',
  park: 'parasol leaf',
  transit_stop: 'car navy',
  library: 'book plum',
  shared_rooms: 'room sky',
};

/**
 * A category's picture. One without its own gets a shop front.
 * @param {string} [code]
 */
export function categoryPicture(code = '') {
  const [shape = 'shopfront', colour = 'pine'] = PICTURES[code]?.split(' ') ?? [];
  return illustration(shape, colour);
}
