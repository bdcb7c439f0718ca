/// The lists of tools and rooms that a keeper imports.
import { city } from '../../shared/city.js';
import { formatMoney } from '../../shared/i18n.js';
import { refresh } from '../facility.js';
import { texts } from './texts.js';

/** @param {string} amount in minor units */
const money = amount => formatMoney({ amount: Number(amount), currency: city.currency });

const formats = { hourPrice: money, dayPrice: money, bookingPrice: money, weekendPrice: money, deposit: money };

/** @type {Record<'items' | 'room', import('./sheet.js').List>} */
export const LISTS = {
  items: { name: 'tools', columns: texts.toolColumns, importText: texts.importTools, reload: refresh, formats },
  room: { name: 'rooms', columns: texts.roomColumns, importText: texts.importRooms, reload: refresh, formats },
};
