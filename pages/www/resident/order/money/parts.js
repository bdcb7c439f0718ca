/// The parts of an order's page that are loaded after it is shown.
export { changes } from './changes.js';
export { outcome } from './outcome.js';
export { endReason, returningPart } from './reason.js';
export { markRead } from '../../changes/feed.js';
