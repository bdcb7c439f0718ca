/// The sources of stuck items: where each service lists them, and the operator's actions on each.
import { SOURCES as deliveries } from './deliveries.js';
import { SOURCES as messages } from './messages.js';
import { SOURCES as money } from './money.js';
import { SOURCES as orders } from './orders.js';
import { SOURCES as privacy } from './privacy.js';
import { SOURCES as recycling } from './recycling.js';
import { SOURCES as stores } from './stores.js';

export const SOURCES = [...deliveries, ...orders, ...recycling, ...money, ...stores, ...messages, ...privacy];
